package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Till;
import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.ovs.Live;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers whose start is unusual, and machines on which deterministic mode cannot start. */
@Tag("long")
@Live(programs = {"cc", "python3", "socat", "unshare"})
final class ServerStartTest {

  private static final String ECHO =
      """
      import ctypes, itertools, os, socket, struct, time
      port = socket.socket(type=socket.SOCK_DGRAM)
      BEGINNING
      port.bind(("", int(os.environ["SERVICE_PORT"])))
      while True:
          port.sendto(*port.recvfrom(100))
      """;

  /** The filter has one instruction, which allows every call. */
  private static final String CONFINE =
      """
      allow = ctypes.c_uint64(0x7FFF0000 << 32 | 6)
      assert ctypes.CDLL(None).prctl(22, 2, struct.pack("HP", 1, ctypes.addressof(allow))) == 0
      """;

  private static final String CLIENT =
      "echo hi | socat -t 20 - udp:$SERVICE_ADDRESS:$SERVICE_PORT,readbytes=3 | grep hi";

  @TempDir private Path folder = Path.of("");

  private String server = "";

  @BeforeEach
  void requests() throws IOException {
    Till.assumeRealServers();
    Files.write(folder.resolve("requests"), List.of("one", "two"));
  }

  private void beginWith(String python) throws IOException {
    server =
        "exec python3 "
            + Files.writeString(folder.resolve("server.py"), ECHO.replace("BEGINNING", python));
  }

  private Object[] run(String... more) {
    return Stream.concat(
            Stream.of(
                "run",
                "wan-three",
                "--duration=50ms",
                "--server",
                server,
                "--requests=" + folder.resolve("requests"),
                "--out=" + folder.resolve("run")),
            Stream.of(more))
        .toArray();
  }

  private Object[] qualify(String... more) {
    return Stream.concat(
            Stream.of(
                "qualify",
                "--deterministic",
                "--port=7000",
                "--budget=20min",
                "--server",
                server,
                "--client",
                CLIENT),
            Stream.of(more))
        .toArray();
  }

  private static String ending(int exitCode, Object... words) {
    Invocation call = Invocation.of(words);
    assertThat(call.exitCode()).as(call.out() + call.err()).isEqualTo(exitCode);
    return call.out() + call.err();
  }

  @Test
  void aStartThatComputesIsRefusedWithItsLimitAndTheOption() throws IOException {
    beginWith("for _ in itertools.count(): time.time()");

    assertThat(ending(ExitCode.BAD_INPUT, run("--start-timeout=2s")))
        .contains(" 2 s", "--start-timeout")
        .doesNotContain("without end");
  }

  @Test
  void aRaisedLimitLetsASlowServerStartAndIsSavedWithTheRun() throws IOException {
    beginWith("time.sleep(130)");

    assertThat(ending(ExitCode.BAD_INPUT, run())).contains("--start-timeout");
    ending(ExitCode.FINE, run("--start-timeout=3min"));
    ending(ExitCode.FINE, "replay", folder.resolve("run"), "--server", server);
  }

  @Test
  void aServerWithAFilterStartsWithTheOptionThatItsRefusalNames() throws IOException {
    beginWith(CONFINE);

    assertThat(ending(ExitCode.BAD_INPUT, run())).contains("--ignore-seccomp");
    assertThat(ending(ExitCode.VIOLATION, qualify())).contains("--ignore-seccomp");
    ending(ExitCode.FINE, qualify("--ignore-seccomp"));
    ending(ExitCode.FINE, run("--ignore-seccomp"));
    ending(ExitCode.FINE, "replay", folder.resolve("run"), "--server", server);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "port.setsockopt(socket.IPPROTO_IP, socket.IP_TTL, 255)",
        "assert os.sysconf('SC_PHYS_PAGES') * os.sysconf('SC_PAGESIZE') != 8 << 30"
      })
  void aServerOfTheSecondRevisionStartsWithTheOptionThatItsFailureNames(String need)
      throws IOException {
    beginWith(need);

    assertThat(ending(ExitCode.BAD_INPUT, run())).contains("--revision 2");
    assertThat(ending(ExitCode.VIOLATION, qualify())).contains("--revision 2");
    ending(ExitCode.FINE, qualify("--revision=2"));
    ending(ExitCode.FINE, run("--revision=2"));
    ending(ExitCode.FINE, "replay", folder.resolve("run"), "--server", server);
    assertThat(ending(ExitCode.BAD_INPUT, run("--revision=1"))).contains("from 2 to");
  }

  @Test
  void aServerHasItsScriptsUmaskAndStack() throws IOException, InterruptedException {
    beginWith(
        "import resource; assert (os.umask(0), resource.getrlimit(resource.RLIMIT_STACK)[0]) == (0o77, 64 << 20)");
    List<String> command =
        new ArrayList<>(List.of("sh", "-ec", "umask 077; ulimit -s 65536; exec \"$@\"", "script"));
    command.addAll(Invocation.javaCommand(List.of(), run()));

    Invocation call = Invocation.of(Path.of("/"), command);

    assertThat(call.exitCode()).as(call.err()).isEqualTo(ExitCode.FINE);
  }

  @Test
  void aRunSaysThatAServersFileInTmpIsPrivate() throws IOException {
    Path unnamed = Files.createTempDirectory(Path.of("/tmp"), "unnamed");
    beginWith("open('%s/seen', 'a')".formatted(unnamed));
    try {
      assertThat(ending(ExitCode.FINE, run())).contains("only the server sees", unnamed.toString());
    } finally {
      Files.delete(unnamed);
    }
  }

  @Test
  void aPinnedServerThatDoesWithoutARefusedCallQualifies() throws IOException {
    beginWith("ctypes.CDLL(None).syscall(425, 0, 0)");
    server =
        server.replace(
            "exec", "exec taskset -c " + (Runtime.getRuntime().availableProcessors() - 1));

    assertThat(ending(ExitCode.FINE, qualify())).contains("note      refused io_uring_setup");
  }

  @Test
  void noServerStartsIfTheLibraryIsOnANoexecMount() throws IOException, InterruptedException {
    server = "touch started";
    String script =
        "mkdir mount; mount -n -t tmpfs -o noexec none mount; cp \"$0\" mount/library; exec \"$@\"";
    List<String> command =
        new ArrayList<>(
            List.of("unshare", "--mount", "sh", "-ec", script, PreloadedLibrary.find().toString()));
    command.addAll(
        Invocation.javaCommand(
            List.of("-D" + PreloadedLibrary.PROPERTY + "=mount/library"), run()));

    Invocation call = Invocation.of(folder, command);

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err()).hasLineCount(1).contains("cannot load the library", "noexec");
    assertThat(folder.resolve("started")).doesNotExist();
  }
}
