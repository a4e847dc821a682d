package io.quorate.ovs.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.Capabilities.Capability;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Privileges, given up in processes of their own. */
@Live(programs = "setpriv")
final class CapabilitiesTest {

  private static final int USER = 54_321;
  private static final int GROUP = 54_322;

  @Test
  void noThreadHoldsAnythingAndThePortGoesOnWorking(@TempDir Path folder)
      throws IOException, InterruptedException {
    Path mine = Files.writeString(folder.resolve("mine"), "root's");
    try (Wire wire = new Wire(1, 1_500);
        RawPort right = wire.right(0, PortKind.FFM, PortOptions.defaults())) {
      byte[] answer = Ways.frame(0x7a02, 90, 2);
      Process probe = start(wire, folder, mine);
      Ways.Kept kept = new Ways.Kept();
      while (kept.frames.isEmpty() && probe.isAlive()) {
        right.receive(50_000_000, kept);
      }
      right.send(answer, answer.length);
      right.flush();
      String said = output(probe);
      assertThat(kept.frames).as(said).containsExactly(Ways.frame(0x7a01, 80, 1));
      assertThat(said)
          .contains("before Held[threads=")
          .containsPattern("after Held\\[threads=\\d\\d+, capabilities=0, root=false, noNew.*true")
          .contains("unsent 0")
          .contains("received 1")
          .contains("refused no permission to open a raw port on a0; run as root (sudo) or with")
          .contains("not written");
      assertThat(Files.readString(mine)).isEqualTo("root's");
    }
  }

  @Test
  void rootUsesFilesWithNoMoreRightsThanAnotherUserHas(@TempDir Path folder) throws IOException {
    Path mine = Files.writeString(folder.resolve("mine"), "root's");
    Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxrwxrwx"));
    Path link = folder.resolve("link");

    Capabilities.withFilesOf(
        USER,
        GROUP,
        () -> {
          assertThatThrownBy(() -> Files.writeString(mine, "gone"))
              .isInstanceOf(AccessDeniedException.class);
          assertThatCode(() -> Files.createSymbolicLink(link, mine)).doesNotThrowAnyException();
        });

    assertThat(Files.getAttribute(link, "unix:uid", LinkOption.NOFOLLOW_LINKS)).isEqualTo(USER);
    assertThat(Files.writeString(mine, "root's again")).hasContent("root's again");
  }

  /** The probe's classes, where an ordinary user may read them. */
  private static Process start(Wire wire, Path folder, Path file) throws IOException {
    Path classes = Files.createDirectories(folder.resolve("classes/io/quorate/ovs/port"));
    for (String part : List.of("classes", "test-classes")) {
      Path from = Path.of("target", part, "io/quorate/ovs/port");
      try (var files = Files.list(from)) {
        for (Path each : files.toList()) {
          Files.copy(
              each, classes.resolve(each.getFileName()), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    for (Path open : List.of(folder, folder.resolve("classes"))) {
      open.toFile().setExecutable(true, false);
      open.toFile().setReadable(true, false);
    }
    List<String> command =
        List.of(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "--enable-native-access=ALL-UNNAMED",
            "-cp",
            folder.resolve("classes").toString(),
            PrivilegeProbe.class.getName(),
            Integer.toString(USER),
            Integer.toString(GROUP),
            file.toString());
    return NetworkNamespace.callIn(
        NetworkNamespace.named(wire.leftNamespace()),
        () -> {
          try {
            return new ProcessBuilder(command).redirectErrorStream(true).start();
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private static String output(Process process) throws IOException, InterruptedException {
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor(Patience.LIMIT)).isTrue();
    return said;
  }

  @Test
  void aLauncherLeavesExactlyWhatIsKept() {
    List<String> command =
        new ArrayList<>(Capabilities.launcher(List.of(Capability.NET_RAW), USER, GROUP));
    command.addAll(List.of("cat", "/proc/self/status"));
    String netRaw = String.format("%016x", 1L << 13);
    assertThat(Wire.run(command).lines())
        .contains(
            "Uid:\t54321\t54321\t54321\t54321",
            "Gid:\t54322\t54322\t54322\t54322",
            "CapPrm:\t" + netRaw,
            "CapEff:\t" + netRaw,
            "CapBnd:\t" + netRaw,
            "CapAmb:\t" + netRaw,
            "NoNewPrivs:\t1");
  }

  @Test
  void thisProcessIsSeenAsItIs() {
    Capabilities.Held held = Capabilities.held();
    assertThat(held.threads()).isGreaterThan(5);
    assertThat(held.capabilities()).isNotZero();
    assertThatThrownBy(() -> Capabilities.becomeUser(0, 0))
        .isInstanceOf(PortException.class)
        .hasMessage("user 0:0 is root or in root's group; name an ordinary user");
  }
}
