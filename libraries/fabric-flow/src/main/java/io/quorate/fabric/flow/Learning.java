package io.quorate.fabric.flow;

import io.quorate.fabric.flow.LearnTemplate.Part;
import io.quorate.fabric.packet.Bits128;
import java.util.ArrayList;
import java.util.List;

/** Makes the flow that a {@code learn} action adds for one frame. */
final class Learning {
  private Learning() {}

  static Flow flow(LearnTemplate template, FlowKey key) {
    Match match = Match.ANY;
    List<Action> actions = new ArrayList<>();
    for (Part part : template.parts()) {
      switch (part) {
        case Part.MatchFrame(Subfield to, Subfield from) -> match = with(match, to, key.read(from));
        case Part.MatchValue(Subfield to, long value) -> match = with(match, to, Bits128.of(value));
        case Part.LoadFrame(Subfield from, Subfield to) -> actions.add(to.write(key.read(from)));
        case Part.LoadValue(long value, Subfield to) -> actions.add(to.write(Bits128.of(value)));
        case Part.OnFin(Action.FinTimeout action) -> actions.add(action);
        case Part.OutputFrame(Subfield from) -> output(actions, key.read(from).low());
      }
    }
    return new Flow(
        template.table(),
        template.priority(),
        template.cookie(),
        template.idleTimeoutS(),
        template.hardTimeoutS(),
        match,
        actions);
  }

  private static Match with(Match match, Subfield to, Bits128 value) {
    return match.with(to.field(), value.shiftLeft(to.from()), to.wideMask());
  }

  private static void output(List<Action> actions, long port) {
    boolean reserved = port == Ports.IN_PORT || port == Ports.FLOOD || port == Ports.ALL;
    if (port <= Ports.MAX || reserved || port == Ports.LOCAL) {
      actions.add(new Action.Output((int) port));
    }
  }
}
