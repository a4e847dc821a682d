package io.quorate.control.etcd;

import io.quorate.trunk.config.Address;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreContract;
import io.quorate.store.transfer.EtcdGateway;
import java.util.List;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import io.quorate.store.LocalCluster;

/** Three members of Quorate's store, over the network. */
final class OwnStoreContractTest extends ControlStoreContract {

  private LocalCluster cluster;
  private final List<Address> addresses = LocalCluster.freeAddresses(3);

  @BeforeAll
  void start(@TempDir Path folder) {
    cluster =
        new LocalCluster(
            folder, member -> member.withListen(addresses.get(member.node().orElseThrow().trunk().id() - 1)));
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
