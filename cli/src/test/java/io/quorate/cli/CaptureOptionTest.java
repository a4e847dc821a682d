package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run has its frames if it failed or somebody asked, and they are always the same frames. */
@Tag("slow")
final class CaptureOptionTest {
  private static final String CAPTURE = "trace.pcapng";

  @TempDir private Path temp;

  private Path run(String name, String option) {
    Path place = temp.resolve(name);
    Invocation run = Invocation.of("run", "wan-three", "--duration=30ms", option, "--out", place);
    assertThat(run.exitCode()).as(run.err()).isZero();
    return place;
  }

  @Test
  void aReplayWritesTheFramesThatARunHasLeftOut() {
    Path plain = run("plain", "--json");
    assertThat(plain.resolve(CAPTURE)).doesNotExist();

    assertThat(Invocation.of("replay", plain, "--pcap").exitCode()).isZero();
    assertThat(plain.resolve(CAPTURE))
        .hasSameBinaryContentAs(run("asked", "--pcap").resolve(CAPTURE));
    assertThat(plain).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void aFailedRunKeepsItsFrames() {
    Path failed = ShrinkVerbTest.staleRead(temp);
    Path again = temp.resolve("again");
    Invocation.of("replay", failed, "--pcap", "--out", again);

    assertThat(failed.resolve(CAPTURE)).hasSameBinaryContentAs(again.resolve(CAPTURE));
  }

  @Test
  void theFramesOfAnotherRunReplaceNothing() throws IOException {
    Path edited = run("edited", "--pcap");
    byte[] before = Files.readAllBytes(edited.resolve(CAPTURE));
    Path scenario = edited.resolve("scenario.yaml");
    Files.writeString(scenario, Files.readString(scenario).replace("seed: 1", "seed: 2"));

    assertThat(Invocation.of("replay", edited, "--pcap").err()).contains("was not written");
    assertThat(edited.resolve(CAPTURE)).hasBinaryContent(before);
    assertThat(edited).isDirectoryNotContaining("glob:**.part");
  }

  @Test
  void aTimelineThatIsCutOffIsToldInOneLine() throws IOException {
    Path timeline = run("cut", "--json").resolve("timeline.jsonl.gz");
    byte[] whole = Files.readAllBytes(timeline);
    Files.write(timeline, Arrays.copyOf(whole, whole.length / 2));
    Invocation trace = Invocation.of("trace", temp.resolve("cut"));

    assertThat(trace.exitCode()).isEqualTo(ExitCode.BAD_INPUT);
    assertThat(trace.err()).contains("timeline.jsonl.gz: cannot be read").hasLineCount(1);
  }
}
