package io.quorate.control.etcd;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreContract;
import io.quorate.store.LocalCluster;
import io.quorate.store.transfer.EtcdGateway;
import io.quorate.trunk.config.Address;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Three members of Quorate's store, over the network. */
@Tag("real")
final class OwnStoreContractTest extends ControlStoreContract {

  private LocalCluster cluster;
  private final List<Address> addresses = LocalCluster.freeAddresses(3);

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster =
        new LocalCluster(
            folder,
            member ->
                member.withListen(addresses.get(member.node().orElseThrow().trunk().id() - 1)));
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  @Override
  protected ControlStore connect(String name) {
    List<String> endpoints = addresses.stream().map(Address::toString).toList();
    return new EtcdStore(
        new RemoteEtcd(endpoints, new EtcdGateway.Tls(null, null, null), null),
        new EtcdLayout("/" + name + "/"),
        50);
  }

  /** The clients use the first member, and must find the others. */
  @Override
  protected void restartServer() {
    cluster.close(1);
  }

  @Override
  protected int commitsUntilCompacted() {
    return 100;
  }
}
