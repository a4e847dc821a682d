package io.quorate.control.redis;

import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStoreContract;
import io.quorate.control.store.ServerProcess;
import io.quorate.fixture.Programs;
import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Debian's Redis. */
@Tag("long")
@Tag("real")
final class RedisContractTest extends ControlStoreContract {

  private final String address = ReservedPorts.takeAddress();
  private @Nullable ServerProcess server;
  private Path password;

  @BeforeAll
  void start(@TempDir Path folder) throws IOException {
    password = Files.writeString(folder.resolve("password"), "for tests\r\n");
    server =
        new ServerProcess(
            folder,
            List.of(
                Programs.require("redis-server", "redis-server"),
                "--bind",
                "127.0.0.1",
                "--port",
                address.split(":", 2)[1],
                "--dir",
                folder.toString(),
                "--requirepass",
                "for tests",
                "--appendonly",
                "yes",
                "--appendfsync",
                "always"));
  }

  @AfterAll
  void stop() {
    Optional.ofNullable(server).ifPresent(ServerProcess::close);
  }

  @Override
  protected ControlStore connect(String name) {
    return configured(
        new RedisKind(),
        "{endpoints: ['%s'], prefix: '%s:', password-file: '%s'}"
            .formatted(address, name, password));
  }

  @Override
  protected void restartServer() {
    Objects.requireNonNull(server).killAndRestart();
  }

  @Override
  protected int commitsUntilCompacted() {
    return 1_001;
  }
}
