package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fabric.Fabric;
import io.quorate.fixture.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The launcher and the jar that was just packaged. */
@Tag("real")
final class LauncherIT {

  private static final Path LAUNCHER = Invocation.ROOT.resolve("quorate");

  @TempDir private Path temp = Path.of("");

  @BeforeEach
  void bash() {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "the launcher needs bash");
  }

  private Invocation launch(String... args) throws IOException, InterruptedException {
    List<String> command = Stream.concat(Stream.of(LAUNCHER.toString()), Stream.of(args)).toList();
    return Invocation.of(temp, command);
  }

  @Test
  void itSaysNothingOfItsOwn() throws IOException, InterruptedException {
    Invocation version = launch("--version");

    assertThat(version.exitCode()).as(version.err()).isZero();
    assertThat(version.out()).matches("quorate \\d\\S*\\n");
    assertThat(version.err()).isEmpty();
  }

  /** Otherwise the command would take the test kit's runs for those of another version. */
  @Test
  void theLibrariesKnowTheSameVersion() throws IOException, InterruptedException {
    String source = Fabric.class.getProtectionDomain().getCodeSource().getLocation().getPath();
    assumeTrue(source.endsWith(".jar"), "only a jar has a version, and --only uses none");
    assertThat(launch("--version").out().strip())
        .isEqualTo("quorate " + Fabric.class.getPackage().getImplementationVersion());
  }

  @Test
  void itFindsTheShippedFabricsFromEverywhere() throws IOException, InterruptedException {
    Invocation flows = launch("flows", "fabrics/wan-three.yaml", "--switch", "S1");

    assertThat(flows.exitCode()).as(flows.err()).isZero();
    assertThat(flows.out()).startsWith("# S1: Paxos node 1, leads").contains("run_code:1");
    assertThat(flows.err()).isEmpty();
  }

  @Tag("long")
  @Test
  void everySpellingOfItsPathIsTheSame() throws IOException, InterruptedException {
    Path root = Invocation.ROOT.toRealPath();
    Path here = temp.toRealPath();
    Files.createSymbolicLink(here.resolve("checkout"), root);
    Files.createSymbolicLink(here.resolve("link"), Path.of("checkout/quorate"));
    Files.createSymbolicLink(here.resolve("jdk"), Path.of(System.getProperty("java.home")));
    String java = "JAVA_HOME=" + System.getProperty("java.home");
    Invocation.of(here, List.of("env", java, LAUNCHER.toString(), "check", "--help"));
    Path cache = root.resolve("cli/target/check.aot");
    FileTime trained = Files.getLastModifiedTime(cache);

    for (List<String> spelling :
        List.of(
            List.of(here.relativize(root) + "/quorate"),
            List.of(root + "/docs/.././/quorate"),
            List.of("checkout/quorate"),
            List.of("checkout/../" + root.getFileName() + "/quorate"),
            List.of("./link"),
            List.of("bash", "link"),
            List.of("PATH=checkout:" + System.getenv("PATH"), "quorate"),
            List.of("JAVA_HOME=" + here + "/jdk/", "./link"))) {
      List<String> command = new ArrayList<>(List.of("env", java));
      command.addAll(spelling);
      command.addAll(List.of("check", "histories/register-stale.edn"));
      Invocation check = Invocation.of(here, command);

      assertThat(check.exitCode()).as(spelling + check.err()).isEqualTo(ExitCode.VIOLATION);
      assertThat(Files.getLastModifiedTime(cache)).as("%s trains", spelling).isEqualTo(trained);
    }
  }

  @Test
  void preloadBecomesTheCommand() throws IOException, InterruptedException {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "the library is for Linux");
    Programs.assumeOnPath("cc", "unshare", "ip");
    assumeTrue(
        Invocation.of(temp, List.of("unshare", "-rn", "true")).exitCode() == 0,
        "the library needs a network namespace");
    String script =
        """
        ip link set lo up
        "$0" preload --port 7000 --address 10.0.0.100 -- sleep 600 &
        until grep -q libquorate /proc/$!/maps; do sleep 0.1; kill -0 $! || exit 1; done
        tr '\\0' '\\n' </proc/$!/environ | grep ^SERVICE_ | sort
        cat /proc/$!/comm
        kill -KILL $!
        """;

    Invocation server =
        Invocation.of(temp, List.of("unshare", "-rn", "sh", "-c", script, LAUNCHER.toString()));
    assertThat(server.out().lines())
        .as(server.err())
        .containsExactly("SERVICE_ADDRESS=10.0.0.100", "SERVICE_PORT=7000", "sleep");

    Invocation wrong = launch("preload", "--port", "7", "--", "touch", "started");
    assertThat(wrong.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(wrong.err()).contains("--address");
    Invocation named =
        launch("preload", "--port", "7", "--address", "vip", "--", "touch", "started");
    assertThat(named.err()).contains("is not an IPv4 address");
    assertThat(temp.resolve("started")).doesNotExist();
  }

  @Test
  void packageHasTheSameHelpAsOtherVerbs() throws IOException, InterruptedException {
    Invocation help = launch("package", "--help");

    assertThat(help.out()).contains("--out=DIR", "Exit codes:");
    assertThat(launch("help", "package")).isEqualTo(help);
  }

  @Test
  void exitCodesAndCommandsToPasteComeThrough() throws IOException, InterruptedException {
    Invocation missing = launch("flows", "none.yaml");
    assertThat(missing.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(missing.err().lines())
        .containsExactly("quorate: none.yaml: no such file; check the path");

    Invocation run = launch("run", "fabrics/wan-three.yaml", "--duration", "200ms");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.field("run directory")).isEqualTo("runs/wan-three-1");
    assertThat(run.field("run it again")).isEqualTo(LAUNCHER + " replay runs/wan-three-1");
  }

  /** As on a machine that has no Java but what is on the path. */
  private Invocation installedWith(Path java) throws IOException, InterruptedException {
    Path bin = Files.createDirectories(temp.resolve("prefix/bin"));
    Path jar = Files.createDirectories(temp.resolve("prefix/share/quorate"));
    Files.createFile(jar.resolve("quorate.jar"));
    String text =
        Files.readString(LAUNCHER).replaceAll("(?:/usr/lib/jvm|/opt/java)/", temp + "/none/");
    Path launcher = Files.writeString(bin.resolve("quorate"), text);
    String path = java + ":" + bin;
    return Invocation.of(
        temp, List.of("env", "-i", "PATH=" + path, "/bin/bash", launcher.toString(), "--version"));
  }

  /** Bash's trace shows the folder, so the test need not write into the user's own. */
  @Test
  void withoutHomeTheCachesAreInTheHomeOfTheAccount() throws IOException, InterruptedException {
    Invocation traced =
        Invocation.of(
            temp,
            List.of(
                "env",
                "-u",
                "HOME",
                "-u",
                "XDG_CACHE_HOME",
                "bash",
                "-x",
                LAUNCHER.toString(),
                "--version"));

    assertThat(traced.exitCode()).as(traced.err()).isZero();
    assertThat(traced.err()).contains(System.getProperty("user.home") + "/.cache/quorate");
  }

  @Test
  void anOlderJavaIsToldInASentence() throws IOException, InterruptedException {
    Path old = Files.createDirectories(temp.resolve("java17/bin"));
    Files.createFile(
        old.resolve("java"),
        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwxr-xr-x")));
    Files.writeString(temp.resolve("java17/release"), "JAVA_VERSION=\"17.0.9\"\n");
    Files.createSymbolicLink(old.resolve("readlink"), Path.of("/usr/bin/readlink"));

    Invocation call = installedWith(old);

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.err())
        .isEqualTo(
            "quorate: needs Java 25 or newer, but found only Java 17: install a JDK 25, or set"
                + " JAVA_HOME to it\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -Xmx1x               | Invalid maximum heap size: -Xmx1x
          -Xmx1k               | Too small maximum heap
          -XX:+UseZGC          | Multiple garbage collectors selected
          -Xms64m -Xmx32m      | Initial heap size set to a larger value than the maximum heap size
          --bogus              | Unrecognized option: --bogus
          -version             | the program does not start with these options
          --dry-run            | the program does not start with these options
          """)
  void javaOptionsWithWhichTheProgramDoesNotRunAreBadInput(String options, String reason)
      throws IOException, InterruptedException {
    Invocation call =
        Invocation.of(
            temp,
            List.of("env", "QUORATE_JAVA_OPTIONS=" + options, LAUNCHER.toString(), "--version"));

    assertThat(call.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(call.out()).isEmpty();
    assertThat(call.err())
        .startsWith("quorate: java rejected QUORATE_JAVA_OPTIONS='" + options + "': " + reason);
    assertThat(call.err().lines()).hasSize(1);
  }

  @Test
  @Tag("long")
  void aHeapTooSmallForAnythingIsNoViolation() throws IOException, InterruptedException {
    Invocation call =
        Invocation.of(
            temp, List.of("env", "QUORATE_JAVA_OPTIONS=-Xmx2m", LAUNCHER.toString(), "--version"));

    assertThat(call.exitCode()).isNotEqualTo(ExitCode.VIOLATION);
    assertThat(call.out() + call.err()).startsWith("quorate");
  }

  @Test
  void memoryThatIsSpentIsToldInOneLine() throws IOException, InterruptedException {
    Invocation call =
        Invocation.of(
            temp,
            List.of(
                "env",
                "QUORATE_JAVA_OPTIONS=-Xmx8m",
                LAUNCHER.toString(),
                "run",
                "fabrics/wan-three.yaml",
                "--no-out",
                "--json",
                "--workload",
                "kv:clients=1000,think=0",
                "--duration",
                "100s"));

    assertThat(call.exitCode()).as(call.err()).isEqualTo(ExitCode.UNKNOWN);
    assertThat(call.err().lines()).as(call.err()).hasSize(1);
    assertThat(call.err()).startsWith("quorate: out of memory").contains("QUORATE_JAVA_OPTIONS");
  }

  @Test
  void aWarningOfTheJvmStaysOutOfStandardOutput() throws IOException, InterruptedException {
    String options = "QUORATE_JAVA_OPTIONS=-Xlog:gc+jni+os";

    Invocation call =
        Invocation.of(temp, List.of("env", options, LAUNCHER.toString(), "--version"));

    assertThat(call.out().lines()).singleElement().asString().startsWith("quorate");
    assertThat(call.err()).contains("[warning]", "No tag set matches");
  }

  @Test
  void aCacheOfClassesThatIsMissingIsNotMentioned() throws IOException, InterruptedException {
    Path jar = Invocation.ROOT.resolve("cli/target/quorate.jar");

    Invocation version =
        Invocation.of(
            temp,
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:AOTCache=" + temp.resolve("none.aot"),
                "-Xlog:aot=off",
                "-Xlog:cds=off",
                "-jar",
                jar.toString(),
                "--version"));

    assertThat(version.exitCode()).isZero();
    assertThat(version.out().lines()).hasSize(1);
    assertThat(version.err()).isEmpty();
  }
}
