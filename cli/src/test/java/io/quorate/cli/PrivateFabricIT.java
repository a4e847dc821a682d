package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.topology.RunUser;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Other users read nothing of a fabric or of a run, whatever the umask. */
@Live(openVSwitch = true, programs = "python3")
@Tag("long")
final class PrivateFabricIT {
  private static final int NOBODY = 65_534;
  private static final int CALLER = 54_320;
  private static final int COLLEAGUE = 54_321;

  /** The group of both. */
  private static final int STAFF = 54_000;

  private static final String SECRET = "card-4711";

  /** Keeps each request in its folder and in its log, as the user nobody. */
  private static final String SERVER =
      """
      import os, socket
      os.setgroups([]); os.setgid(65534); os.setuid(65534)
      port = socket.socket(type=socket.SOCK_DGRAM)
      port.bind(("", int(os.environ["SERVICE_PORT"])))
      while True:
          note, client = port.recvfrom(999)
          with open(os.environ["SERVER_DIR"] + "/note", "wb") as out:
              out.write(note)
          print(note, flush=True)
          port.sendto(b"ok", client)
      """;

  private final TypedFabric fabric = new TypedFabric();

  PrivateFabricIT() throws IOException {}

  @AfterEach
  void leaveNothing() throws IOException {
    fabric.close();
  }

  private Invocation live(String setUp, Object... words) throws Exception {
    List<String> command = fabric.command(words);
    command.set(command.indexOf("-c") + 1, setUp + "; exec \"$@\"");
    return Invocation.of(fabric.root, command);
  }

  private boolean canRead(int user, int group, Path file) throws Exception {
    assertThat(file).isRegularFile();
    List<String> command = new ArrayList<>(List.of("setpriv", "--clear-groups"));
    command.addAll(List.of("--reuid=" + user, "--regid=" + group, "head", "-c0", "" + file));
    return Invocation.of(fabric.root, command).exitCode() == 0;
  }

  @Test
  void onlyAServerItselfReachesItsFiles() throws Exception {
    Path script = Files.writeString(fabric.root.resolve("server.py"), SERVER);
    Path data = fabric.root.resolve("data");
    Invocation up =
        live(
            "umask 0",
            fabric.up(
                "--data",
                data,
                "--no-deterministic",
                "--server",
                "exec /usr/bin/python3 " + script));
    assertThat(up.exitCode()).as(up.err()).isZero();
    try (DatagramSocket socket = TypedFabric.send(fabric.client(), SECRET)) {
      socket.receive(new DatagramPacket(new byte[2], 2));
    }

    for (String name : List.of("logs/server-h1.log", "servers/h1.files/note")) {
      Path file = fabric.runDirectory.resolve(name);
      Patience.until("h1 has not written " + name, () -> file.toFile().length() > 0);
      assertThat(file).content().contains(SECRET);
      assertThat(canRead(NOBODY, NOBODY, file)).as(name).isFalse();
      assertThat(canRead(COLLEAGUE, STAFF, file)).as(name).isFalse();
    }
    assertThat(RunUser.of(fabric.runDirectory).user()).isNotEqualTo(NOBODY);
    assertThat(data.resolve("logs/switch-S1.log")).content().doesNotContain("stays root");
  }

  @Test
  void theResultsOfARunBelongToTheCallerOfSudoAlone() throws Exception {
    Path run = fabric.root.resolve("runs/first");
    Path capture = fabric.root.resolve("links.pcapng");
    Path faults =
        Files.writeString(
            fabric.root.resolve("late.yaml"), "faults: [{at: 9s, pause: S1, for: 1s}]");

    Invocation ran =
        live(
            "umask 027; export SUDO_UID=%s SUDO_GID=%s".formatted(CALLER, STAFF),
            "run",
            fabric.file,
            "--workload",
            "kv:think=100ms",
            "--duration",
            "1s",
            "--faults",
            faults,
            "--out",
            run,
            "--capture",
            capture);

    assertThat(ran.exitCode()).as("a fault never began: " + ran.out() + ran.err()).isEqualTo(3);
    assertThat(ran.out()).contains("linearizable", "1 of 1 fault");
    for (Path each : List.of(run.resolve("history.edn"), run.resolve("summary.txt"), capture)) {
      assertThat(canRead(CALLER, STAFF, each)).as("%s", each).isTrue();
      assertThat(canRead(COLLEAGUE, STAFF, each)).as("%s", each).isFalse();
    }
  }
}
