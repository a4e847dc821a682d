package io.quorate.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.paxos.cluster.Transcript;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/**
 * Plays every conversation of src/test/resources/transcripts and compares. After a change that is
 * understood, {@code ./test --rewrite} writes down what happens now.
 */
final class TranscriptsTest {

  private static final Path FOLDER =
      Path.of(
          System.getProperty("quorate.root", ".."), "paxos-core/src/test/resources/transcripts");

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    }
  }

  @Test
  void thereAreTranscripts() throws IOException {
    assertThat(files()).hasSizeGreaterThanOrEqualTo(15);
  }

  @TestFactory
  @Tag("recorded")
  Stream<DynamicTest> whatHappensIsWhatIsWrittenDown() throws IOException {
    return files().stream()
        .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> play(file)));
  }

  private static void play(Path file) throws IOException {
    String now = Transcript.run(Files.readString(file));
    // The core's tests use no other module, and so not the fixtures' recorder.
    if (Boolean.getBoolean("quorate.rewrite") || Boolean.getBoolean("transcripts.rewrite")) {
      Files.writeString(file, now);
    }
    assertThat(file).as("if the change is intended, run ./test --rewrite").hasContent(now);
  }
}
