package io.quorate.fabric.flow;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Flows that once went wrong here, with what a real Open vSwitch answered. */
class OvsReportedCasesTest {

  @Test
  void everyCaseIsAnsweredAsByARealSwitch() {
    List<String> wrong = new ArrayList<>();
    List<Map<String, Object>> cases = OvsCases.read("reported-cases.jsonl");
    for (Map<String, Object> one : cases) {
      String difference = difference(one);
      if (!difference.isEmpty()) {
        wrong.add(OvsCases.text(one, "id") + ": " + difference);
      }
    }
    assertThat(wrong).as("wrong of %d", cases.size()).isEmpty();
    assertThat(cases).isNotEmpty();
  }

  private static String difference(Map<String, Object> one) {
    for (Map<String, Object> refused : OvsCases.<Map<String, Object>>list(one, "refused")) {
      String flow = OvsCases.text(refused, "flow");
      if (isAccepted(flow)) {
        return "accepted " + flow;
      }
    }
    RecordingSwitch ours;
    try {
      ours = OvsCases.recording(one);
    } catch (FlowSyntaxException e) {
      return "refused: " + e.getMessage();
    }
    for (Map<String, Object> step : OvsCases.<Map<String, Object>>list(one, "steps")) {
      byte[] frame = HexFormat.of().parseHex(OvsCases.text(step, "packet"));
      Map<Integer, List<String>> left = ours.send(OvsCases.number(step, "in_port"), frame);
      if (!left.equals(OvsCases.frames(step))) {
        return step + "\n  ours: " + left;
      }
    }
    return "";
  }

  private static boolean isAccepted(String flow) {
    try {
      FlowSyntax.flow(flow, Names.NONE);
      return true;
    } catch (FlowSyntaxException asThere) {
      return false;
    }
  }
}
