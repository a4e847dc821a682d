package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.check.history.HistoryReader;
import io.quorate.ovs.process.JavaCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The command lines, files and programs that a release showed, as Git has them, still work. */
@ParameterizedClass
@ValueSource(
    strings = {"8906a56", "e45452b7", "32a25b8c", "e70acd71", "f965e84e", "d1913ee9", "b9c56866"})
@Tag("real")
@Tag("long")
final class ReleasedExamplesTest {

  private static final Pattern COMMAND =
      Pattern.compile("(?m)^ {4}(?:sudo )?(?:\\./)?quorate (.*?)(?: +[#|>&].*|  .*)?$");
  private static final Pattern WORD = Pattern.compile("'([^']*)'|\"([^\"]*)\"|\\S+");

  /** What the reader has to fill in, or the shell would. */
  private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z]{3}|[\\[…$|]| N\\b|\\.\\.\\.");

  /** The examples that test a user's service, and need nothing else of their checkout. */
  private static final List<String> TESTS = List.of("StockTest", "TicketsTest", "SeatsTest");

  private static final String ONE_SEED = "quorate.seed";

  @Parameter private String commit = "";

  @TempDir private Path checkout;

  @BeforeEach
  void checkOut() throws IOException, InterruptedException {
    String archive =
        "git -C \"$0\" archive \"$1\" | tar -x --exclude='*/src/main/java/io' --exclude=resources";
    List<String> command =
        List.of("bash", "-o", "pipefail", "-c", archive, Invocation.ROOT.toString(), commit);
    assumeTrue(
        Invocation.of(checkout, command).exitCode() == 0,
        "it needs git, and the commit " + commit + " in this checkout's history");
  }

  @Test
  void everyCommandLineOfItsPagesIsUnderstood() throws IOException {
    List<String> lines = new ArrayList<>();
    for (Path page : files("docs/(?!reference/).*\\.md|README\\.md")) {
      lines.addAll(commandLines(page));
    }
    Console console =
        Console.of(OutputStream.nullOutputStream(), OutputStream.nullOutputStream(), checkout);

    assertThat(lines)
        .hasSizeGreaterThan(15)
        .allSatisfy(
            line ->
                assertThatCode(
                        () -> CommandTree.forCall(console, words(line)).parseArgs(words(line)))
                    .as(line)
                    .doesNotThrowAnyException());
  }

  @Test
  void theSimulatedRunsOfItsReadmeEndAsTheyDid() throws IOException, InterruptedException {
    List<String> lines =
        commandLines(checkout.resolve("README.md")).stream()
            .filter(line -> !line.matches("(demo|live|attach|doctor).*"))
            .toList();

    assertThat(lines).hasSizeGreaterThan(2);
    List<String> command = new ArrayList<>(JavaCommand.quick(Lines.class, "-Xmx1g"));
    lines.forEach(line -> command.add(shortened(line)));
    Invocation all = Invocation.of(checkout, command);

    assertThat(all.exitCode()).as(all.out() + all.err()).isZero();
  }

  /** Runs command lines in its working directory, until one ends otherwise than it should. */
  static final class Lines {
    private Lines() {}

    static void main(String[] lines) {
      for (String line : lines) {
        System.out.println("quorate " + line);
        int expected = line.contains("stale") ? ExitCode.VIOLATION : ExitCode.FINE;
        if (Main.run(Console.ofProcess(), words(line)) != expected) {
          System.exit(1);
        }
      }
      System.exit(0);
    }
  }

  private static String shortened(String line) {
    boolean isLong = line.startsWith("run ") && !line.contains("--duration");
    return isLong ? line + " --duration 300ms" : line.replace("0..200", "0..1");
  }

  @Test
  void itsFabricsRunAndItsHistoriesAreRead() throws IOException {
    for (Path fabric : files("fabrics/.*\\.yaml")) {
      Invocation run = Invocation.of("run", fabric, "--duration", "50ms", "--no-out");
      assertThat(run.exitCode()).as(fabric + run.out() + run.err()).isZero();
    }
    for (Path history : files("histories/.*\\.(edn|jsonl)")) {
      assertThat(HistoryReader.read(history).size()).as(history.toString()).isPositive();
    }
  }

  @Test
  void itsProgramsCompile() throws IOException {
    assertThat(compilePrograms()).isNotEmptyDirectory();
  }

  private Path compilePrograms() throws IOException {
    List<Path> sources =
        files("examples/src/(main/.*|test/.*/SeatsTest)\\.java|testkit/.*/example/.*\\.java");
    assumeTrue(!sources.isEmpty(), "the first release had no example programs");
    Path classes = Files.createDirectory(checkout.resolve("classes"));
    String[] arguments =
        Stream.concat(
                Stream.of("-proc:none", "-nowarn", "-d", classes.toString()),
                sources.stream().map(Path::toString))
            .toArray(String[]::new);
    assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments)).isZero();
    return classes;
  }

  @Test
  void theTestsOfItsProgramsPass() throws IOException, ClassNotFoundException {
    Path classes = compilePrograms();
    LauncherDiscoveryRequestBuilder request = LauncherDiscoveryRequestBuilder.request();
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    System.setProperty(ONE_SEED, "1");
    try (URLClassLoader loader = new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
      for (Path test : files("classes/.*/(" + String.join("|", TESTS) + ")\\.class")) {
        String name = classes.relativize(test).toString().replace(".class", "").replace('/', '.');
        request.selectors(DiscoverySelectors.selectClass(loader.loadClass(name)));
      }
      LauncherFactory.create().execute(request.build(), listener);
    } finally {
      System.clearProperty(ONE_SEED);
    }

    assertThat(listener.getSummary().getFailures()).map(each -> each.getException()).isEmpty();
    assertThat(listener.getSummary().getTestsSucceededCount()).isPositive();
  }

  private List<Path> files(String pattern) throws IOException {
    try (Stream<Path> files = Files.walk(checkout)) {
      return files
          .filter(each -> checkout.relativize(each).toString().matches(pattern))
          .sorted()
          .toList();
    }
  }

  static List<String> commandLines(Path page) throws IOException {
    return COMMAND
        .matcher(Files.readString(page).replaceAll(" *\\\\\n *", " "))
        .results()
        .map(each -> each.group(1))
        .filter(line -> !PLACEHOLDER.matcher(line).find())
        .toList();
  }

  static String[] words(String line) {
    return WORD.matcher(line)
        .results()
        .map(each -> each.group(each.start(1) >= 0 ? 1 : each.start(2) >= 0 ? 2 : 0))
        .toArray(String[]::new);
  }
}
