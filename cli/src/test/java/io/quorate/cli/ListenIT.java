package io.quorate.cli;

import io.quorate.fixture.Programs;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ordinary programs reach a fabric of one machine, also when systemd runs the fabric. */
@Tag("long")
final class ListenIT extends BesideMininet {
  @ParameterizedTest
  @ValueSource(strings = {"tcp", "udp_in_deterministic_mode", "udp"})
  void outsideClientsAreServed(String name) throws IOException, InterruptedException {
    var _ = Programs.require("redis-server", "redis-server");
    python(CASES.resolve("test_listen.py"), "Listen.test_" + name);
  }

  @Test
  void theInstalledPackageKeepsItsDataUnderSystemd() throws IOException, InterruptedException {
    var _ = Programs.require("redis-server", "redis-server");
    var _ = Programs.require("systemd-nspawn", "systemd-container");
    python(CASES.resolve("test_systemd.py"));
  }
}
