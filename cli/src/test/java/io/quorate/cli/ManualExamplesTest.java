package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.control.server.ControlConfig;
import io.quorate.fixture.Programs;
import io.quorate.fixture.Recorded;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.udp.RelayConfig;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The commands and files of the manual's pages work. Programs, servers and what needs root have
 * tests of their own, most of them named after their page.
 */
final class ManualExamplesTest {
  private static final Pattern COMMAND =
      Pattern.compile("(?m)^ {4}(?:sudo )?(?:\\./)?quorate (.*?)(?: +[#|>&].*|  .*)?$");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\S+");

  /** What the reader has to fill in, or the shell would. */
  private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z]{3}|[\\[…$|]| N\\b|\\.\\.\\.");

  /** Pages whose commands need programs that their own tests compile. */
  private static final List<String> WITH_PROGRAMS =
      List.of("tutorial.md", "switch-apps.md", "servers.md");

  private static final Pattern FILE = Pattern.compile("(?s)```yaml\n(# (\\S+\\.yaml)\n.*?)```");
  private static final Pattern SIMULATED =
      Pattern.compile("(?m)^ {4}\\./quorate ((?!package|control|trunk).*)$");

  @TempDir private Path folder;

  private static String page(String name) throws IOException {
    return Files.readString(Invocation.ROOT.resolve("docs").resolve(name));
  }

  /** A block of YAML that begins with its name, as a comment, is a file for the reader to save. */
  private void saveFiles(String page) throws IOException {
    for (MatchResult file : FILE.matcher(page).results().toList()) {
      Files.writeString(folder.resolve(file.group(2)), file.group(1));
    }
  }

  @Tag("long")
  @Test
  void everyCommandLineIsUnderstood() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path page : DocumentsTest.writtenPages()) {
      lines.addAll(commandLines(page));
    }
    OutputStream nowhere = OutputStream.nullOutputStream();
    Console console = Console.of(nowhere, nowhere, Invocation.ROOT);

    assertThat(lines).hasSizeGreaterThan(80);
    for (String line : lines) {
      String[] words = words(line);
      assertThatCode(() -> CommandTree.forCall(console, words).parseArgs(words))
          .as(line)
          .doesNotThrowAnyException();
    }
  }

  @Tag("real")
  @Test
  @Tag("long")
  void theSimulatedCommandsEndAsThePagesSay() throws IOException, InterruptedException {
    assertThat(runCommands(line -> !line.startsWith("qualify "))).hasSizeGreaterThan(40);
    assertThat(folder.resolve("runs/clocks-shrunk/summary.txt")).content().contains("fresh reads");
  }

  @Tag("real")
  @Test
  @Tag("long")
  void theCommandsOfQualifyEndAsThePagesSay() throws IOException, InterruptedException {
    Programs.assumeOnPath("redis-server", "redis-cli", "memcached", "socat");

    assertThat(runCommands(line -> line.startsWith("qualify "))).isNotEmpty();
  }

  /** Runs the chosen commands of all pages, and returns the commands that have run. */
  private List<String> runCommands(Predicate<String> isChosen)
      throws IOException, InterruptedException {
    Files.createSymbolicLink(folder.resolve("examples"), Invocation.ROOT.resolve("examples"));
    List<String> command = new ArrayList<>(List.of("env", "BROWSER=true"));
    command.addAll(JavaCommand.quick(Lines.class, "-Dquorate.root=" + Invocation.ROOT));
    for (Path file : DocumentsTest.writtenPages()) {
      if (WITH_PROGRAMS.stream().noneMatch(file::endsWith)) {
        String page = Files.readString(file);
        saveFiles(page);
        SIMULATED
            .matcher(page.replace("\\\n", ""))
            .results()
            .map(line -> line.group(1))
            .filter(isChosen)
            .forEach(command::add);
      }
    }

    Invocation all = Invocation.of(folder, command);

    assertThat(all.exitCode()).as(all.out() + all.err()).isZero();
    return all.out().lines().toList();
  }

  @Test
  @Tag("recorded")
  void theCommandsForAStaleReadHaveASeedThatShowsOne() throws IOException {
    saveFiles(page("test/runs.md"));

    recordSeed(folder.resolve("clocks.yaml"), "docs/test/runs.md");
    recordSeed(ShrinkVerbTest.CLOCKS, ShrinkVerbTest.CLOCKS, "build/site");
  }

  private static void recordSeed(Object faults, String... files) {
    long seed = ShrinkVerbTest.staleSeed(faults);
    for (String file : files) {
      Recorded.parts(
          Invocation.ROOT.resolve(file),
          "--workload kv:clients=1,reads=98,keys=1((?: --seed \\d+)?)",
          _ -> seed == 1 ? "" : " --seed " + seed);
    }
  }

  /** Runs command lines in one JVM, until one has another exit code than its comment says. */
  static final class Lines {
    private static final Pattern LINE = Pattern.compile("(.*?)(?: > (\\S+))?( +#.*)?");

    private Lines() {}

    static void main(String[] lines) throws IOException {
      for (String line : lines) {
        Matcher parts = LINE.matcher(line);
        assertThat(parts.matches()).isTrue();
        System.out.println(line);
        String command = shortened(parts.group(1));
        Invocation call = Invocation.of((Object[]) words(command));
        boolean isShortened = !command.equals(parts.group(1)) || command.startsWith("replay ");
        boolean isCutShort = isShortened && call.out().contains("\nleft out ");
        int passed = isCutShort ? ExitCode.UNKNOWN : ExitCode.FINE;
        assertThat(call.exitCode())
            .as("%s%n%s%s", line, call.out(), call.err())
            .isEqualTo(line.contains("exit code 1") ? ExitCode.VIOLATION : passed);
        if (parts.group(2) != null) {
          Files.writeString(Path.of(parts.group(2)), call.out());
        }
      }
      System.exit(0);
    }

    private static String shortened(String line) {
      String run = line.equals("demo") ? "run wan-three --faults rough-weather" : line;
      return run.startsWith("run ")
          ? run.replaceFirst(" --duration \\d+s", "")
              .replaceFirst("^(?!.*--duration).*", "$0 --duration 400ms")
          : line.replaceFirst("--runs \\d+", "--runs 5")
              .replaceFirst("--seeds 0\\.\\.\\d+", "--seeds 0..0")
              .replaceFirst("--seeds [1-9]\\d*\\.\\.\\d+", "--seeds 1..1");
    }
  }

  @ParameterizedTest
  @CsvSource({"files/flows.md, flows", "files/sampling.md, sampling"})
  void aFragmentRunsAsPartOfAFabric(String name, String key) throws IOException {
    Matcher fragment = Pattern.compile("(?m)^ {4}" + key + ":\n( {4}.*\n)+").matcher(page(name));
    assertThat(fragment.find()).isTrue();
    Path fabric =
        Files.writeString(
            folder.resolve("fabric.yaml"),
            Files.readString(Invocation.ROOT.resolve("fabrics/wan-three.yaml"))
                + fragment.group().indent(-4).replaceAll(" *collector: .*\n", ""));

    Invocation run = Invocation.of("run", fabric, "--duration", "20ms", "--no-out");

    assertThat(run.exitCode()).as(run.err()).isZero();
  }

  @Test
  void theFilesOfTheTwoTrunksAreRead() throws IOException {
    saveFiles(page("built-on/trunk.md"));

    assertThat(RelayConfig.read(folder.resolve("a.yaml")).proxies()).hasSize(1);
    assertThat(RelayConfig.read(folder.resolve("b.yaml")).targets()).containsOnlyKeys(53);
  }

  @Tag("real")
  @Test
  void theCertificatesOfTheTrunksPageServeATrunkAndAController()
      throws IOException, InterruptedException {
    Programs.assumeOnPath("openssl");
    String trunks = page("built-on/trunk.md");
    String script = trunks.replaceFirst("(?s).*?\n( {4}openssl .*?)\n\n.*", "$1");
    Invocation made =
        Invocation.of(folder, List.of("sh", "-ec", script + "\ncp 1.pem c1.pem; cp 1.key c1.key"));
    assertThat(made.exitCode()).as(made.err()).isZero();
    Files.writeString(
        folder.resolve("tokens"),
        page("built-on/controller-api.md")
            .replaceFirst("(?s).*on each line:\n\n(.*?\n)\n.*", "$1"));
    Path trunk =
        Files.writeString(
            folder.resolve("1.yaml"),
            "id: 1\nlisten: 127.0.0.1:0\n" + trunks.replaceFirst("(?s).*`(tls: .*?)`.*", "$1"));
    Path controller =
        Files.writeString(
            folder.resolve("c1.yaml"), page("built-on/controller.md").split("```\\w*\n", -1)[1]);

    assertThat(TrunkConfig.read(trunk).tls()).isNotNull();
    assertThatCode(() -> ControlConfig.read(controller)).doesNotThrowAnyException();
  }

  @Tag("real")
  @Tag("long")
  @Test
  void theProgramOnThePageOfTheCoreRunsAsPrinted() throws IOException, InterruptedException {
    Files.writeString(
        folder.resolve("One.java"), page("built-on/core.md").split("```\\w*\n", -1)[1]);
    String java = System.getProperty("java.home") + "/bin/java";

    Invocation run =
        Invocation.of(
            folder,
            List.of(java, "-cp", Invocation.ROOT + "/paxos-core/target/classes", "One.java"));

    assertThat(run.out()).as(run.err()).isEqualTo("ok\n");
  }

  private static List<String> commandLines(Path page) throws IOException {
    return COMMAND
        .matcher(Files.readString(page).replaceAll(" *\\\\\n *", " "))
        .results()
        .map(each -> each.group(1))
        .filter(line -> !PLACEHOLDER.matcher(line).find())
        .toList();
  }

  private static String[] words(String line) {
    return WORD.matcher(line)
        .results()
        .map(each -> each.group(each.start(1) >= 0 ? 1 : each.start(2) >= 0 ? 2 : 0))
        .toArray(String[]::new);
  }
}
