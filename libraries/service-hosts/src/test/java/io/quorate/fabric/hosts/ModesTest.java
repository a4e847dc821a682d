package io.quorate.fabric.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The two ways of feeding a host stay apart. */
final class ModesTest {

  private static final Path SOURCES =
      Path.of(
          System.getProperty("quorate.root"),
          "libraries/service-hosts/src/main/java/io/quorate/fabric/hosts");

  @ParameterizedTest
  @CsvSource({
    "HostFeed|UnreadRequests|ReplyMatcher|Proof|Probes|LossCheck|LinkDrain|ReplayEnd|UnsureReplies|HeldReplies|SentRequest, Feed|GuessingMode",
    "StepFeed|StepPort|StepProof|StepStart|StepVotes, Feed|StepMode|MemberHosts|FatalSteps|Breakdowns"
  })
  void theClassesOfAFeedHaveNoOtherUsers(String classes, String users) throws IOException {
    List<Path> others;
    try (Stream<Path> files = Files.list(SOURCES)) {
      String own = ".*/(" + classes + "|" + users + ")\\.java";
      others = files.filter(each -> !each.toString().matches(own)).toList();
    }

    assertThat(others).isNotEmpty();
    for (Path each : others) {
      String code = Files.readString(each).replaceAll("(?s)/\\*.*?\\*/", "");
      assertThat(code).as(each.toString()).doesNotContainPattern("\\b(" + classes + ")\\b");
    }
  }
}
