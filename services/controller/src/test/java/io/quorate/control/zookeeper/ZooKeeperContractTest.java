package io.quorate.control.zookeeper;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreContract;
import io.quorate.control.store.ServerProcess;
import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Debian's ZooKeeper. */
@Tag("long")
@Tag("real")
final class ZooKeeperContractTest extends ControlStoreContract {

  private final String address = ReservedPorts.takeAddress();
  private @Nullable ServerProcess server;
  private Path password;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    password = Files.writeString(folder.resolve("password"), "for tests\n");
    Path settings =
        Files.writeString(
            folder.resolve("zoo.cfg"),
            """
            tickTime=1000
            dataDir=%s
            clientPortAddress=127.0.0.1
            clientPort=%s
            admin.enableServer=false
            """
                .formatted(folder, address.split(":", 2)[1]));
    server =
        new ServerProcess(
            folder,
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                ServerProcess.require("/usr/share/java/zookeeper.jar", "libzookeeper-java"),
                "org.apache.zookeeper.server.ZooKeeperServerMain",
                settings.toString()));
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(server).ifPresent(ServerProcess::close);
  }

  @Test
  void aReadNamesACommitThatSomebodyHasDeleted() throws Exception {
    ZooKeeperSession session = new ZooKeeperSession(address, null);
    try (ControlStore store = new ZooKeeperStore(session, "/damaged")) {
      store.commit(new ControlStore.Commit(1, Map.of("a/1", "{}"))).get();
      store.commit(new ControlStore.Commit(2, Map.of("a/2", "{}"))).get();
      session.client().delete("/damaged/commits/1", -1);
      assertThatThrownBy(store.read()::get).hasMessageContaining("/damaged/commits/1 is missing");
    }
  }

  @Override
  protected ControlStore connect(String name) {
    return configured(
        new ZooKeeperKind(),
        "{endpoints: ['%s'], prefix: /%s, user: control, password-file: '%s'}"
            .formatted(address, name, password));
  }

  @Override
  protected void restartServer() {
    Objects.requireNonNull(server).killAndRestart();
  }

  @Override
  protected int commitsUntilCompacted() {
    return 1_010;
  }
}
