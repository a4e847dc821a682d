package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Rounds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random tables and frames through our pipeline and through a real ovs-vswitchd: the same frames
 * leave by the same ports. More cases: {@code -Dquorate.ovs.cases=1000}; another beginning: {@code
 * -Dquorate.ovs.seed=N}.
 */
@Tag("real")
class OvsDifferentialTest {
  private static final int FRAMES = 12;

  @TempDir Path directory;

  /** What a seed draws. */
  private record Drawn(
      List<String> groups,
      List<String> flows,
      List<String> oldFlows,
      IntSupplier port,
      Supplier<byte[]> frame) {

    static Drawn tables(long seed) {
      RandomTables drawn = new RandomTables(seed);
      List<String> groups = drawn.groups();
      return new Drawn(groups, drawn.flows(), List.of(), drawn::port, drawn::frame);
    }

    static Drawn language(long seed) {
      RandomLanguage drawn = new RandomLanguage(seed);
      List<String> groups = drawn.groups();
      return new Drawn(groups, drawn.flows(), drawn.oldFlows(), drawn::port, drawn::frame);
    }
  }

  @Test
  void theSameFramesLeave() throws IOException {
    compareAll(Drawn::tables);
  }

  @Tag("long")
  @Test
  void theSameFramesLeaveWhateverFlowsSay() throws IOException {
    compareAll(Drawn::language);
  }

  private void compareAll(LongFunction<Drawn> draw) throws IOException {
    int cases = Integer.getInteger("quorate.ovs.cases", Rounds.of(40));
    long first = Long.getLong("quorate.ovs.seed", 1);
    List<String> wrong = new ArrayList<>();
    int framesThatLeft = 0;
    try (OvsBridge ovs = OvsBridge.start(directory)) {
      for (long seed = first; seed < first + cases; seed++) {
        framesThatLeft += compare(ovs, seed, draw.apply(seed), wrong);
      }
    }
    assertThat(wrong).as("%d of %d cases", wrong.size(), cases).isEmpty();
    assertThat(framesThatLeft).as("frames that left").isGreaterThanOrEqualTo(2 * cases);
  }

  /** Sends frames through both; the number of frames of which something left. */
  private static int compare(OvsBridge ovs, long seed, Drawn drawn, List<String> wrong)
      throws IOException {
    RecordingSwitch ours = new RecordingSwitch(1, 2, 3, 4);
    drawn.groups().forEach(text -> ours.pipeline.putGroup(FlowSyntax.group(text, Names.NONE)));
    // The real switch is given our canonical text, so that is tried too.
    List<String> groups = ours.pipeline.groups().stream().map(Group::toString).toList();
    List<String> flows = added(ours, drawn.flows());
    String replay = "-Dquorate.ovs.cases=1 -Dquorate.ovs.seed=" + seed;
    try {
      ovs.load(groups, flows, added(ours, drawn.oldFlows()));
    } catch (IOException refused) {
      wrong.add("replay: " + replay + "\n" + refused + "\n" + String.join("\n", flows));
      return 0;
    }
    int framesThatLeft = 0;
    for (int i = 0; i < FRAMES; i++) {
      int inPort = drawn.port().getAsInt();
      byte[] frame = drawn.frame().get();
      Map<Integer, List<String>> expected = ovs.send(inPort, frame);
      Map<Integer, List<String>> left = ours.send(inPort, frame);
      framesThatLeft += expected.isEmpty() ? 0 : 1;
      if (!left.equals(expected)) {
        String hex = HexFormat.of().formatHex(frame);
        wrong.add(
            """
            replay: %s
            in_port %d %s
            ovs  %s
            ours %s
            %s
            %s\
            """
                .formatted(
                    replay, inPort, hex, expected, left, groups, ours.pipeline.dump(Names.NONE)));
      }
    }
    return framesThatLeft;
  }

  private static List<String> added(RecordingSwitch to, List<String> texts) {
    List<Flow> flows = texts.stream().map(text -> FlowSyntax.flow(text, Names.NONE)).toList();
    flows.forEach(flow -> to.pipeline.add(flow, 0));
    return flows.stream().map(Flow::toString).toList();
  }
}
