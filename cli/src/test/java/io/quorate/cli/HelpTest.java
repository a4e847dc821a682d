package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What the command says about itself. */
final class HelpTest {

  /** The pages on live fabrics describe the two that are left out. */
  static Stream<String> verbs() {
    return Stream.of(Verb.values())
        .filter(each -> each != Verb.LIVE && each != Verb.DOCTOR)
        .map(Verb::word);
  }

  @ParameterizedTest
  @MethodSource("verbs")
  void everyVerbHasHelpWithExamplesAndExitCodes(String verb) {
    Invocation help = Invocation.of(verb, "--help");

    assertThat(help.exitCode()).isZero();
    assertThat(help.err()).isEmpty();
    assertThat(help.out())
        .contains("Usage: ./quorate " + verb, "Examples:", "./quorate " + verb, "Exit codes:")
        .contains(
            "usage error or bad input",
            "a violation was found",
            "something was left out or could not be checked");
    assertThat(help.out().lines()).allSatisfy(line -> assertThat(line).hasSizeLessThan(101));
  }

  @ParameterizedTest
  @MethodSource("verbs")
  void everyVerbIsListedAndDocumented(String verb) throws IOException {
    assertThat(Invocation.of("--help").out()).containsPattern("(?m)^  " + verb + " +[A-Z]");
    assertThat(Files.readString(Invocation.ROOT.resolve("docs/reference/commands.md")))
        .contains("## `" + verb);
  }

  @ParameterizedTest
  @MethodSource("verbs")
  void everyOptionIsDocumented(String verb) throws IOException {
    String page = Files.readString(Invocation.ROOT.resolve("docs/reference/commands.md"));

    Invocation.of(verb, "--help")
        .out()
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("--"))
        .map(line -> line.replaceFirst("[ =.].*", "").replace("[no-]", ""))
        .forEach(option -> assertThat(page).contains("`" + option));
  }

  @Test
  void everyDocumentedVerbIsListed() throws IOException {
    String page = Files.readString(Invocation.ROOT.resolve("docs/reference/commands.md"));
    String help = Invocation.of("--help").out();

    assertThat(Pattern.compile("(?m)^## `([a-z]+)").matcher(page).results())
        .map(heading -> heading.group(1))
        .contains("run", "package")
        .allSatisfy(verb -> assertThat(help).containsPattern("(?m)^  " + verb + " +[A-Z]"));
  }

  @Test
  void theVerbsAreGroupedWithTheJobsOfTheReadmeFirst() throws IOException {
    List<String> jobs =
        Files.readAllLines(Invocation.ROOT.resolve("README.md")).stream()
            .filter(line -> line.startsWith("## "))
            .dropWhile(line -> !line.contains("tests"))
            .map(line -> line.substring("## ".length()))
            .toList();

    assertThat(Invocation.of("--help").out())
        .containsSubsequence(
            jobs.get(0), "  soak ", jobs.get(1), "  replay ", jobs.get(2), "  attach ", "  view ");
  }

  @Test
  void helpIsAWordToo() {
    assertThat(Invocation.of("help")).isEqualTo(Invocation.of("--help"));
    assertThat(Invocation.of("help", "run")).isEqualTo(Invocation.of("run", "--help"));
  }

  @Test
  void theVersionIsOneLine() {
    Invocation version = Invocation.of("--version");

    assertThat(version.exitCode()).isZero();
    assertThat(version.out().lines()).hasSize(1);
    assertThat(version.out()).startsWith("quorate ");
  }
}
