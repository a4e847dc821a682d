package io.quorate.ovs.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.FabricFile;
import io.quorate.ovs.Live;
import io.quorate.ovs.link.LaneFigures;
import io.quorate.ovs.link.LinkControl;
import io.quorate.ovs.run.TestFabric;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Live(openVSwitch = true)
final class PartlyDirectLinksTest {

  private static List<String> senders(LiveFabric live) {
    try (LinkControl links = live.linkControl()) {
      return links.figures().stream().map(LaneFigures::from).toList();
    }
  }

  @Test
  void aDirectLinkPassesNoLinkProcessUntilAllLinksAreEmulated(@TempDir Path root) {
    Path file = TestFabric.SHIPPED.resolve("wan-three-kv.yaml");
    LiveFabric built =
        LiveFabric.up(
            FabricFile.read(file), file, Scratch.options().withRoot(root), List.of("c2-WAN0"));
    try {
      LiveFabric live = LiveFabric.open(built.runDirectory());
      assertThat(live.directLinks()).containsExactly("c2-WAN0");
      assertThat(senders(live)).contains("c1", "c3").doesNotContain("c2");

      live.emulateLinks();

      assertThat(LiveFabric.open(built.runDirectory()).directLinks()).isEmpty();
      assertThat(senders(live)).contains("c1", "c2", "c3");
    } finally {
      built.down();
    }
  }
}
