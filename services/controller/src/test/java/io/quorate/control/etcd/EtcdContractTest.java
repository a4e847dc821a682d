package io.quorate.control.etcd;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreContract;
import io.quorate.control.store.ServerProcess;
import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import io.quorate.store.transfer.EtcdGateway;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Debian's etcd, with its default limits. */
@Tag("long")
@Tag("real")
final class EtcdContractTest extends ControlStoreContract {

  private final String address = ReservedPorts.takeAddress();
  private @Nullable ServerProcess server;

  @BeforeAll
  void start(@TempDir Path folder) {
    String peers = "http://" + ReservedPorts.takeAddress();
    server =
        new ServerProcess(
            folder,
            List.of(
                Programs.require("etcd", "etcd-server"),
                "--data-dir=" + folder.resolve("data"),
                "--listen-client-urls=http://" + address,
                "--advertise-client-urls=http://" + address,
                "--listen-peer-urls=" + peers,
                "--initial-advertise-peer-urls=" + peers,
                "--initial-cluster=default=" + peers));
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(server).ifPresent(ServerProcess::close);
  }

  @Override
  protected ControlStore connect(String name) {
    return new EtcdStore(
        new RemoteEtcd(List.of(address), new EtcdGateway.Tls(null, null, null), null),
        new EtcdLayout("/" + name + "/"),
        50);
  }

  @Override
  protected void restartServer() {
    Objects.requireNonNull(server).killAndRestart();
  }

  @Override
  protected int commitsUntilCompacted() {
    return 100;
  }
}
