package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.OutsideTmp;
import io.quorate.fixture.Patience;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code quorate qualify} on real servers; {@code QualificationTest} has its reasoning. */
@Live(programs = {"memcached", "python3", "unshare", "cc"})
final class QualifyVerbTest {

  private static final String PLAIN = "--no-deterministic";
  private static final String MEMCACHED = "exec memcached -u nobody -U $SERVICE_PORT -p 0 -t 1";

  /** Sends each argument with memcached's header, and waits for a reply. */
  private static final String CLIENT =
      """
      python3 -c 'import os, socket, sys
      own = socket.socket(type=socket.SOCK_DGRAM)
      for number, text in enumerate(sys.argv[1:]):
          request = bytes([0, number, 0, 0, 0, 1, 0, 0]) + (text + "|").replace("|", "\\r\\n").encode()
          own.sendto(request, (os.environ["SERVICE_ADDRESS"], int(os.environ["SERVICE_PORT"])))
          own.recv(9999)' \
      """;

  @TempDir private Path temp = Path.of("");

  private static Object[] words(String server, String client, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                "qualify",
                "--port=7000",
                "--budget=20min",
                "--server",
                server,
                "--client",
                client));
    words.addAll(List.of(more));
    return words.toArray();
  }

  private static String qualify(int exitCode, String server, String requests, String... more) {
    Invocation call = Invocation.of(words(server, CLIENT + requests, more));
    assertThat(call.exitCode()).as(call.out() + call.err()).isEqualTo(exitCode);
    return call.out() + call.err();
  }

  /** A server in Python that sends {@code reply} from the socket {@code by}. */
  private static String python(String reply, String by) {
    return """
    exec python3 -c 'import os, socket
    own, other = socket.socket(type=socket.SOCK_DGRAM), socket.socket(type=socket.SOCK_DGRAM)
    own.bind((os.environ["HOST_ADDRESS"], int(os.environ["SERVICE_PORT"])))
    while True:
        request, sender = own.recvfrom(999)
        %s.sendto(%s, sender)'
    """
        .formatted(by, reply);
  }

  @Test
  void memcachedWithAnExpiryTimeNeedsTheModeOfLiveUp() {
    String requests = "'set a 0 20 1|x' 'get a'";

    assertThat(qualify(ExitCode.FINE, MEMCACHED, requests)).contains("in deterministic mode");
    assertThat(qualify(ExitCode.VIOLATION, MEMCACHED, requests, PLAIN))
        .contains("get a", "cause     the clock", "helps     deterministic mode");
  }

  @Test
  void aServerThatDoesNotStartIsBadInput() {
    assertThat(qualify(ExitCode.BAD_INPUT, "echo no such key; exit 7", "a", "--deterministic"))
        .isEqualTo("quorate: --server: the server exited with 7: no such key\n");
  }

  @Tag("long")
  @Test
  void memcachedWithoutAnExpiryTimeIsFine() {
    assertThat(qualify(ExitCode.FINE, MEMCACHED, "'set a 0 0 1|x' 'get a'", PLAIN))
        .contains("recorded  2 requests", "a day later");
  }

  @Tag("long")
  @Test
  void randomnessAnotherPortAndTheHostsAddressAreNamed() {
    assertThat(qualify(ExitCode.VIOLATION, python("os.urandom(8)", "own"), "a", PLAIN))
        .contains("cause     randomness", "helps");
    assertThat(qualify(ExitCode.VIOLATION, python("request", "other"), "a", PLAIN))
        .contains("cause     its addressing", "helps");
    assertThat(
            qualify(
                ExitCode.VIOLATION, python("os.environb[b\"HOST_ADDRESS\"]", "own"), "a", PLAIN))
        .contains("cause     the host's address")
        .doesNotContain("helps");
  }

  @Tag("long")
  @Test
  void noCopyOfTheServerWritesOutsideItsFolder(@TempDir(factory = OutsideTmp.class) Path shared) {
    Path starts = shared.resolve("starts");
    String server =
        "echo >>%s; export N=$(cat %s | wc -l); ".formatted(starts, starts)
            + python("os.environb[b\"N\"]", "own");

    assertThat(qualify(ExitCode.FINE, server, "a", PLAIN)).contains("can be replicated");
    assertThat(qualify(ExitCode.FINE, server, "a")).contains("refused a write to " + starts);
    assertThat(starts).doesNotExist();
  }

  @Tag("long")
  @Test
  void anInterruptionLeavesNoProcessAndNoFile() throws IOException, InterruptedException {
    Path begun = temp.resolve("begun");
    Path folders = Files.createDirectory(temp.resolve("folders"));
    List<String> options = new ArrayList<>(Invocation.BRIEF);
    options.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-Djava.io.tmpdir=" + folders));
    Process qualify =
        new ProcessBuilder(
                Invocation.javaCommand(options, words(MEMCACHED, "touch " + begun + "; sleep 999")))
            .inheritIO()
            .start();
    Patience.until("the client has not begun", () -> Files.exists(begun) || !qualify.isAlive());
    List<ProcessHandle> started = qualify.descendants().toList();
    assertThat(folders).isNotEmptyDirectory();

    qualify.destroy();

    assertThat(qualify.waitFor()).isEqualTo(143);
    assertThat(started).isNotEmpty().noneMatch(ProcessHandle::isAlive);
    assertThat(folders).isEmptyDirectory();
  }
}
