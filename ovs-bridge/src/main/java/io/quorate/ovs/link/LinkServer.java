package io.quorate.ovs.link;

import io.quorate.base.json.JsonObject;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultFile;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.file.TextFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Answers {@link LinkControl}.
 *
 * <pre>
 *   {"do":"begin","fault":"faults:\n  - {at: 0, loss: {link: S1-S2, probability: 10%}}\n"}
 *                                 {"ok":true,"number":1}
 *   {"do":"end","number":1}       {"ok":true}
 *   {"do":"heal"}                 {"ok":true}
 *   {"do":"active"}               {"ok":true,"faults":[{"number":1,"what":"loss S1-S2 10%"}]}
 *   {"do":"figures"}              {"ok":true,"lanes":[…]}
 *   anything else                 {"ok":false,"error":"…"}
 * </pre>
 */
record LinkServer(Fabric fabric, LinkRelay relay, LinkFaults faults) {

  Map<String, Object> answer(JsonObject request) {
    String what = request.text("do");
    switch (what) {
      case "begin" -> {
        return Map.of("number", faults.begin(fault(request.text("fault"))));
      }
      case "end" -> faults.end(request.number("number"));
      case "heal" -> faults.healAll();
      case "active" -> {
        return Map.of("faults", active());
      }
      case "figures" -> {
        return Map.of(
            "lanes", relay.ask(relay::figures).join().stream().map(LaneFigures::document).toList());
      }
      default -> throw new LinkException("the link process cannot \"" + what + "\"");
    }
    return Map.of();
  }

  private Fault fault(String text) {
    List<TimedFault> faults = FaultFile.parse(new TextFile("fault", text), fabric).faults();
    if (faults.size() != 1) {
      throw new LinkException("one fault is wanted, here are " + faults.size());
    }
    return faults.getFirst().fault();
  }

  private List<Map<String, Object>> active() {
    List<Map<String, Object>> list = new ArrayList<>();
    faults.active().forEach((id, it) -> list.add(Map.of("number", id, "what", it.describe())));
    return list;
  }
}
