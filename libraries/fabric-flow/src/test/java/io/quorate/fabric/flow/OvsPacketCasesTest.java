package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Random tables and frames for which a real Open vSwitch said what leaves, byte for byte. */
class OvsPacketCasesTest {

  @Test
  void everyFrameLeavesAsFromARealSwitch() {
    List<String> wrong = new ArrayList<>();
    int frames = 0;
    int framesThatLeft = 0;
    int tablesThatLearned = 0;
    List<Map<String, Object>> cases = OvsCases.read("packet-cases.jsonl");
    for (Map<String, Object> one : cases) {
      RecordingSwitch ours = OvsCases.recording(one);
      for (Map<String, Object> step : OvsCases.<Map<String, Object>>list(one, "steps")) {
        byte[] frame = HexFormat.of().parseHex(OvsCases.text(step, "packet"));
        Map<Integer, List<String>> left = ours.send(OvsCases.number(step, "in_port"), frame);
        Map<Integer, List<String>> expected = OvsCases.frames(step);
        frames++;
        framesThatLeft += expected.isEmpty() ? 0 : 1;
        if (!left.equals(expected)) {
          wrong.add(OvsCases.text(one, "id") + " " + step + "\n  ours: " + left);
        }
      }
      List<String> learned = OvsCases.list(one, "learned");
      tablesThatLearned += learned.isEmpty() ? 0 : 1;
      SortedSet<String> added = tableTexts(ours);
      added.removeAll(canonical(OvsCases.list(one, "flows")));
      assertThat(added).as(OvsCases.text(one, "id")).isEqualTo(canonical(learned));
    }
    assertThat(wrong).isEmpty();
    assertThat(cases).hasSizeGreaterThanOrEqualTo(76);
    assertThat(frames).isGreaterThanOrEqualTo(456);
    assertThat(framesThatLeft).isGreaterThanOrEqualTo(110);
    assertThat(tablesThatLearned).isGreaterThanOrEqualTo(6);
  }

  private static SortedSet<String> tableTexts(RecordingSwitch ours) {
    SortedSet<String> texts = new TreeSet<>();
    ours.pipeline.entries().forEach(entry -> texts.add(entry.flow().toString()));
    return texts;
  }

  private static SortedSet<String> canonical(List<String> flows) {
    SortedSet<String> texts = new TreeSet<>();
    flows.forEach(flow -> texts.add(FlowSyntax.flow(flow, Names.NONE).toString()));
    return texts;
  }
}
