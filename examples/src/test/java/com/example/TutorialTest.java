package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.base.disk.FileTrees;
import io.quorate.fixture.Programs;
import io.quorate.fixture.Recorded;
import io.quorate.testkit.Trial;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tutorial shows this module's code, and its commands print what it says. */
class TutorialTest {

  private static final Path ROOT = Path.of(System.getProperty("quorate.root", ".."));
  private static final Path MODULE = ROOT.resolve("examples");
  static final Path PAGE = ROOT.resolve("docs/start/tutorial.md");

  /** Stands in for the reader's project; {@code build/pictures} reads the runs in it. */
  private static final Path PROJECT = MODULE.resolve("target/tutorial");

  private final String page = Files.readString(PAGE);

  TutorialTest() throws IOException {}

  @ParameterizedTest
  @CsvSource({"main, SeatsModel", "test, SeatsTest", "test, SeatsProperties"})
  void showsThisCode(String folder, String type) throws IOException {
    assertThat(page).contains("`src/%s/java/com/example/%s.java`".formatted(folder, type));
    assertThat(blocks("java")).contains(source(folder, type));
  }

  @Test
  void showsTheBuggyServiceAndThePatchThatFixesIt() throws IOException {
    String buggy = source("test", "BuggySeats").replace("BuggySeats", "Seats");
    String patch = blocks("diff").getFirst();
    String before = patch.replaceAll("(?m)^\\+.*\n|^.", "");
    String after = patch.replaceAll("(?m)^-.*\n|^.", "");

    assertThat(blocks("java")).contains(buggy);
    assertThat(buggy.replace(before, after)).isEqualTo(source("main", "Seats"));
  }

  @Test
  void theStarterHasTheVersionsOfThisBuild() throws IOException {
    String starter = Files.readString(MODULE.resolve("starter/pom.xml"));
    String build = Files.readString(ROOT.resolve("pom.xml"));

    assertThat(found("^      +<version>(.*?)</version>", starter))
        .isNotEmpty()
        .allSatisfy(version ->
            assertThat(build)
                .containsAnyOf("version>" + version + "</", "<revision>" + version + "</"));
  }

  /** Blocks of type {@code text} quote output. */
  @Tag("long")
  @Tag("real")
  @Test
  @Tag("recorded")
  void theBugIsFoundAndTheCommandsPrintWhatIsShown() throws IOException, InterruptedException {
    String output = follow();

    assertThat(output)
        .as("what the tutorial's prose relies on")
        .contains("Shrunk to no fault, 4 requests by 1 client", "The failure needs no fault.");
    Recorded.quotations(PAGE, "(?ms)^```text\n(.*?)^```", _ -> output);
  }

  @Tag("long")
  @Tag("browser")
  @Test
  void thePicturesShowTodaysPages() throws IOException, InterruptedException {
    Programs.assumeOnPath("chromium", "pngquant");
    follow();

    Process pictures =
        new ProcessBuilder(ROOT.resolve("build/pictures").toString(), "--check")
            .redirectErrorStream(true)
            .start();
    String said = new String(pictures.getInputStream().readAllBytes(), UTF_8);

    assertThat(pictures.waitFor()).as(said).isZero();
  }

  /** Does what the tutorial says, and returns all that is printed. */
  private String follow() throws IOException, InterruptedException {
    assumeTrue(Files.isExecutable(Path.of("/bin/bash")), "the commands need bash");
    createProject();
    StringBuilder output = new StringBuilder(failure().replace(PROJECT + "/", "") + "\n");
    String seed = found("failed with seed (\\d+)", output.toString()).getFirst();
    for (Path file : List.of(PAGE, ROOT.resolve("build/pictures"))) {
      Recorded.parts(file, "SeatsTest\\.followsTheModel-(\\d+)", _ -> seed);
    }
    for (String command : found("^    \\./quorate (.*?)$", Files.readString(PAGE))) {
      output.append(quorate(command));
    }
    return output.toString();
  }

  private void createProject() throws IOException {
    if (Files.exists(PROJECT)) {
      FileTrees.delete(PROJECT);
    }
    Files.createDirectories(PROJECT.resolve("target"));
    Files.createSymbolicLink(PROJECT.resolve("target/classes"), place(Seats.class));
    Files.writeString(PROJECT.resolve("bad-day.yaml"), blocks("yaml").getFirst());
  }

  private static Path place(Class<?> type) {
    return Path.of(URI.create(type.getProtectionDomain().getCodeSource().getLocation().toString()));
  }

  /** The message of {@link SeatsTest} before the fix. */
  private static String failure() {
    Trial trial = Trial.service(BuggySeats::new).model(new SeatsModel()).runs(5);
    trial.named("SeatsTest.followsTheModel").keptIn(PROJECT.resolve("runs"));
    return String.valueOf(catchThrowableOfType(AssertionError.class, trial::check).getMessage());
  }

  private static String quorate(String command) throws IOException, InterruptedException {
    ProcessBuilder shell =
        new ProcessBuilder(
            "/bin/bash",
            "-c",
            "\"$0\" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dstdout.encoding=UTF-8"
                + " io.quorate.cli.Main "
                + command,
            Path.of(System.getProperty("java.home"), "bin", "java").toString());
    shell.environment().put("CLASSPATH", System.getProperty("java.class.path"));
    shell.environment().put("BROWSER", "true");
    Process process = shell.directory(PROJECT.toFile()).redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as("%s%n%s", command, output).isZero();
    return output;
  }

  private List<String> blocks(String type) {
    return found("^```" + type + "\n(.*?)^```", page);
  }

  private static List<String> found(String regex, String text) {
    return Pattern.compile(regex, Pattern.MULTILINE | Pattern.DOTALL)
        .matcher(text)
        .results()
        .map(each -> each.group(1))
        .toList();
  }

  private static String source(String folder, String type) throws IOException {
    return Files.readString(
        MODULE.resolve("src/%s/java/com/example/%s.java".formatted(folder, type)));
  }
}
