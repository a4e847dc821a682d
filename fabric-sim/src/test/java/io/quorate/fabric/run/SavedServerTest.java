package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.qualify.Recording;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.Objects;
import org.junit.jupiter.api.Test;

final class SavedServerTest {

  /** Release 0.6.0 saved this run, whose requests are a recording of its {@code qualify}. */
  @Test
  void aServerAndARecordingOfFormat1AreRead() throws URISyntaxException {
    Path run = Path.of(Objects.requireNonNull(getClass().getResource("server-of-0.6.0")).toURI());

    SavedServer saved = Objects.requireNonNull(SavedServer.of(run));
    Recording recording =
        Recording.parse("requests", Objects.requireNonNull(saved.script()).text());

    assertThat(saved.command()).isEqualTo("examples/servers/redis/serve");
    assertThat(saved.stepTimeout()).hasSeconds(7);
    assertThat(saved.isTcp()).isTrue();
    assertThat(saved.version().files()).containsEntry("libstdc++.so.6.0.30", "6e8ec1c1");
    assertThat(recording.events())
        .map(Recording.Event::kind)
        .containsExactly(Recording.Kind.OPEN, Recording.Kind.SEND, Recording.Kind.END);
    assertThat(recording.events().get(1).bytes()).asString().contains("incr\r\n");
  }
}
