package io.quorate.ovs.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A follower's recording of five requests, in the format that lacks the starts of syncs. */
final class OldRecordingTest {

  @Test
  void format2ReplaysToItsRecordedDigests() throws URISyntaxException {
    Path folder =
        Path.of(Objects.requireNonNull(getClass().getResource("/recording-format-2")).toURI());

    ReplayReport report =
        ReplayedRun.of(folder.resolve("fabric.yaml"), folder).instances().getFirst();

    assertThat(report.difference()).isNull();
    assertThat(report.digests()).isPositive();
    assertThat(report.nextSlot()).isEqualTo(5);
  }
}
