package io.quorate.node;

import static io.quorate.node.FrameCodecTest.FRAMES;
import static io.quorate.node.FrameCodecTest.encode;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.quorate.node.commands.Batch;
import io.quorate.node.commands.Command;
import io.quorate.node.engine.Formats;
import io.quorate.node.peers.NodeFrame;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Malformed and foreign frames do no harm to a running node. */
final class BadFramesTest {

  @Test
  void aNodeCountsBadFramesIgnoresThoseOfAnotherClusterAndGoesOn() {
    VirtualCluster cluster = new VirtualCluster();
    cluster.found();
    MeterRegistry registry = new SimpleMeterRegistry();
    cluster.node(1).bindTo(registry);
    byte[] tooNew = encode(new NodeFrame.Describe());
    tooNew[0] = Formats.NEWEST + 1;
    byte[] foreign =
        new Batch(new RequestId(1, 0, 0), List.of(), List.of(new Command.Apply(new byte[1])))
            .encode();

    cluster.inject(2, 1, tooNew);
    cluster.inject(2, 1, encode(new NodeFrame.Forward(new byte[5])));
    cluster.inject(2, 1, encode(FRAMES.getFirst()));
    cluster.inject(2, 1, encode(new NodeFrame.Forward(foreign)));

    assertThat(cluster.propose(2, "a")).isEqualTo("1");
    assertThat(registry.get("quorate.frames.refused").functionCounter().count()).isEqualTo(3);
  }
}
