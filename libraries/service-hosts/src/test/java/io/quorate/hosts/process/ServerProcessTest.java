package io.quorate.hosts.process;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.Patience;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The parameter of each test says whether the server may have namespaces. */
@Tag("real")
final class ServerProcessTest {

  private static final Step START =
      Step.start(0, 0, DrawnSteps.START_NS, DrawnSteps.SEED, TwinProgram.PORT, Revision.NEWEST);

  /** A daemon that has left its parent, its session and its process group. */
  private static final String DAEMON = "(setsid sleep 9999 &); ";

  @TempDir private static Path folder;

  private static String twin = "";

  @BeforeAll
  static void compile() throws IOException {
    twin = "exec " + TwinProgram.compile(folder);
  }

  private static ServerCommand command(String text, boolean hasNamespaces) {
    ServerCommand command = ServerCommand.of(text, TwinProgram.PORT);
    return hasNamespaces ? command : command.withoutNamespaces();
  }

  private static ServerProcess started(ServerCommand command) {
    ServerProcess server = ServerProcess.launch(command);
    assertThat(server.take(START)).hasSize(1);
    return server;
  }

  private static Step request(String text) {
    return new Step(
        Step.Kind.REQUEST,
        0,
        1,
        DrawnSteps.START_NS,
        DrawnSteps.SEED,
        DrawnSteps.CLIENT,
        4_000,
        TwinProgram.PORT,
        text.getBytes(US_ASCII));
  }

  private static String failureOf(ServerCommand command, String request) {
    try (ServerProcess server = started(command)) {
      return "none: " + server.take(request(request));
    } catch (ServerFailure failure) {
      return failure.kind() + ": " + failure.getMessage();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void copiesThatRunAtOnceSeeOneWorldAndHaveTheirOwnFiles(
      boolean hasNamespaces, @TempDir Path files) throws IOException {
    Files.writeString(files.resolve("given"), "first\n");
    String script =
        "cd $SERVER_DIR; echo $$ $(pwd -P) $(uname -n) >>given; mkdir $TMPDIR/own; sleep 9 & kill $!; echo $! >>given; cat $SERVER_DIR/given; ";
    ServerCommand command = command(script + twin, hasNamespaces).withFiles(files);

    try (ServerProcess one = started(command);
        ServerProcess other = started(command)) {
      assertThat(List.of(one.output(), other.output()))
          .containsOnly("first\n3 /run/quorate-server/files localhost\n7\n");
      one.send(request("g".repeat(200)));
      assertThat(other.take(request("11"))).hasSize(2);
      assertThat(one.receive()).as("13 MB for a late reader").hasSize(200);
    }
    assertThat(files.resolve("given")).hasContent("first");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFailureSaysWhatHasHappened(boolean hasNamespaces) {
    ServerCommand command = command(DAEMON + twin, hasNamespaces);

    assertThat(failureOf(command, "1C")).isEqualTo("CRASH: the server was ended by SIGSEGV");
    assertThat(failureOf(command, "E")).isEqualTo("CRASH: the server exited with 3");
    assertThat(failureOf(command.withHangLimit(Duration.ofMillis(20)), "H"))
        .isEqualTo("HANG: the server hangs");
    assertThat(failureOf(command("echo bad option; exit 2", hasNamespaces), ""))
        .isEqualTo(
            "NO_START: the server exited with 2 during its start: bad option"
                + StartOptions.DEFAULT.adviceOnRevision());
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aSlowStartIsToldFromAWrongPort(boolean hasNamespaces) {
    assertThat(failureOf(command("sleep 35; " + twin, hasNamespaces), "1")).startsWith("none");
    assertThat(failureOf(command("SERVICE_PORT=6380 " + twin, hasNamespaces), ""))
        .startsWith("NO_START: cannot run the server")
        .contains("$SERVICE_PORT", "TCP 0.0.0.0:6380");
  }

  @Test
  void aScriptWithCrlfIsNamed() throws IOException {
    Path script = Files.writeString(folder.resolve("my script"), "#!/bin/sh\r\ntrue\r\n");

    assertThatThrownBy(() -> StartScript.requireUnixLines("A=b exec '" + script + "' -v"))
        .hasMessageContaining("CRLF");
    StartScript.requireUnixLines("python3 '" + script + "'");
    StartScript.requireUnixLines("'" + Files.writeString(script, "#!/bin/sh\necho \r\n") + "'");
  }

  @Test
  void theVersionFollowsTheServersFilesAndNotItsNamespaces() throws IOException {
    Path script = Files.writeString(folder.resolve("serve"), twin);
    List<ServerVersion> versions = new ArrayList<>();
    for (int run = 0; run < 3; run++) {
      Files.writeString(script, run < 2 ? twin : twin + " new");
      try (ServerProcess server = started(command("sh " + script, run == 0))) {
        versions.add(server.version());
      }
    }

    assertThat(versions.get(0).files())
        .containsKeys("twin", "libc.so.6")
        .isEqualTo(versions.get(1).files());
    assertThat(versions.get(1).differences(versions.get(2))).containsExactly("serve");
  }

  /** Lets a server of each kind spin, and waits to be killed. */
  static final class Victim {
    private Victim() {}

    public static void main(String[] arguments) throws IOException {
      List<ServerProcess> servers =
          List.of(started(command(arguments[0], true)), started(command(arguments[0], false)));
      servers.forEach(each -> each.send(request("H")));
      System.out.println("spinning");
      var _ = System.in.read();
    }
  }

  @Test
  void noProcessAndNoFileOutlivesAKilledJvm(@TempDir Path temporary) throws IOException {
    Process jvm =
        new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-XX:-UsePerfData",
                "-Djava.io.tmpdir=" + temporary,
                "-D" + PreloadedLibrary.PROPERTY + "=" + PreloadedLibrary.find(),
                "-cp",
                System.getProperty("java.class.path"),
                Victim.class.getName(),
                DAEMON + twin)
            .start();
    List<ProcessHandle> processes;
    try {
      assertThat(jvm.inputReader(US_ASCII).readLine()).isEqualTo("spinning");
      processes = jvm.descendants().toList();
      assertThat(processes)
          .filteredOn(each -> each.info().command().orElse("").endsWith("/sleep"))
          .hasSize(2);
    } finally {
      jvm.toHandle().destroyForcibly();
    }

    // A process that waits to be collected has no command.
    Patience.until(
        "a process is left",
        () -> processes.stream().allMatch(each -> each.info().command().isEmpty()));
    assertThat(temporary).isEmptyDirectory();
  }

  @Test
  @Tag("long")
  void theLibraryIsCompiledFromTheJarAlone(@TempDir Path elsewhere) {
    Path classes =
        Path.of(System.getProperty("quorate.root"), "libraries/service-hosts/target/classes");
    Path jar = elsewhere.resolve("service-hosts.jar");
    ToolProvider tool = ToolProvider.findFirst("jar").orElseThrow();
    assertThat(
            tool.run(System.out, System.err, "cf", jar.toString(), "-C", classes.toString(), "."))
        .isZero();

    Path library = PreloadedLibrary.fromJar(jar, elsewhere);

    assertThat(library).startsWith(elsewhere);
    assertThat(failureOf(command(twin, true).withLibrary(library), "1")).startsWith("none");
  }
}
