package io.quorate.fabric.flow;

import java.util.List;

/**
 * Refuses lists of actions that Open vSwitch refuses in every version of OpenFlow: fields written
 * that the matched frames need not have, a third tag, instructions out of order, a jump backwards.
 */
final class FlowCheck {
  private final int table;
  private final Match match;
  private final MarkedActions anywhere;
  private int tags;
  private int step;
  private boolean begun;

  /** What OpenFlow 1.3 executes one after the other, in this order. */
  private static final int METER = 0;

  private static final int APPLY = 1;

  private static final int TAGS_MAX = 2;
  private static final int CLEAR = 2;
  private static final int WRITE = 3;
  private static final int METADATA = 4;
  private static final int GOTO = 5;

  /**
   * @param anywhere actions that do nothing to a frame without the field
   */
  FlowCheck(int table, Match match, MarkedActions anywhere) {
    this.table = table;
    this.match = match;
    this.anywhere = anywhere;
    this.tags = match.implies(Prerequisite.TAGGED) ? 1 : 0;
  }

  void check(List<Action> actions) {
    checkConjunctions(actions);
    for (Action action : actions) {
      order(action);
      checkOne(action);
    }
  }

  /** A flow that is a part of a match does nothing itself. */
  private static void checkConjunctions(List<Action> actions) {
    boolean part = actions.stream().anyMatch(action -> action instanceof Action.Conjunction);
    if (part
        && !actions.stream()
            .allMatch(
                action -> action instanceof Action.Conjunction || action instanceof Action.Note)) {
      throw new FlowSyntaxException(
          "'conjunction' cannot be combined with other actions; put them in the flow that matches"
              + " its conj_id");
    }
  }

  private void order(Action action) {
    int place =
        switch (action) {
          case Action.Metered _ -> METER;
          case Action.ClearActions _ -> CLEAR;
          case Action.WriteActions _ -> WRITE;
          case Action.WriteMetadata _ -> METADATA;
          case Action.GotoTable _ -> GOTO;
          default -> APPLY;
        };
    if (place < step) {
      throw new FlowSyntaxException(
          "'"
              + ActionText.of(action, "tp", Names.NONE)
              + "' is out of order; the order is: meter, actions, clear_actions, write_actions,"
              + " write_metadata, goto_table");
    }
    if (place == step && place != APPLY && begun) {
      throw new FlowSyntaxException(
          "'" + ActionText.of(action, "tp", Names.NONE) + "' may appear only once");
    }
    step = place;
    begun = true;
  }

  private void checkOne(Action action) {
    switch (action) {
      case Action.SetField set -> setField(set);
      case Action.SetWideField set -> needs(set.field(), action);
      case Action.Move move -> {
        needs(move.source().field(), action);
        needs(move.destination().field(), action);
      }
      case Action.OutputField output -> needs(output.source().field(), action);
      case Action.PushVlan _ -> push(action);
      case Action.ModVlanVid _, Action.ModVlanPcp _ -> tags = Math.max(tags, 1);
      case Action.PopVlan _ -> tags = Math.max(tags - 1, 0);
      case Action.GotoTable jump -> forward(jump);
      case Action.WriteActions write -> writeActions(write.actions());
      case Action.Clone copy -> nested(copy.actions());
      case Action.Learn learn -> learn(learn.template());
      case Action.Output _, Action.Resubmit _, Action.WriteMetadata _, Action.ClearActions _ -> {}
      case Action.FinTimeout _ -> {}
      case Action.ToGroup _, Action.Note _, Action.RunCode _, Action.Exit _ -> {}
      case Action.DecTtl _, Action.OutputTruncated _, Action.ToController _ -> {}
      case Action.Push(Subfield source) -> needs(source.field(), action);
      case Action.Pop(Subfield destination) -> needs(destination.field(), action);
      case Action.Multipath link -> needs(link.destination().field(), action);
      case Action.CheckLength length -> needs(length.destination().field(), action);
      case Action.Metered _, Action.Conjunction _, Action.ClearTracking _ -> {}
      case Action.Sample _ -> {}
      case Action.Track track -> track(track);
    }
  }

  private void setField(Action.SetField set) {
    if (set.field() == Field.VLAN_TCI) {
      boolean tagged = (set.value() & Prerequisite.VLAN_PRESENT) != 0;
      tags = tagged ? Math.max(tags, 1) : 0;
    } else if (set.field() == Field.VLAN_VID && tags == 0) {
      throw lacking(Prerequisite.TAGGED, set);
    } else if (!anywhere.contains(set)) {
      needs(set.field(), set);
    }
  }

  private void needs(Field field, Action action) {
    Prerequisite prerequisite = field.prerequisite;
    boolean there = prerequisite == Prerequisite.TAGGED ? tags > 0 : match.implies(prerequisite);
    if (!there) {
      throw lacking(prerequisite, action);
    }
  }

  private FlowSyntaxException lacking(Prerequisite prerequisite, Action action) {
    return new FlowSyntaxException(
        "'" + text(action) + "' needs " + prerequisite.asText + " in the match");
  }

  private void track(Action.Track track) {
    Translation translation = track.translation();
    Prerequisite family = Prerequisite.IP;
    if (translation != null && !translation.from().isZero()) {
      family = translation.isIpv6() ? Prerequisite.IPV6 : Prerequisite.IPV4;
    }
    if (!match.implies(family)) {
      throw lacking(family, track);
    }
    if (track.commit() && (match.value(Field.CT_STATE) & ConnectionState.INVALID) != 0) {
      throw new FlowSyntaxException(
          "'" + text(track) + "' cannot commit an invalid connection (ct_state=+inv)");
    }
    if (track.zoneSource() != null) {
      needs(track.zoneSource().field(), track);
    }
    nested(track.writes());
  }

  private void push(Action action) {
    if (tags == TAGS_MAX) {
      throw new FlowSyntaxException(
          "'" + text(action) + "' would push a third VLAN tag; at most two are supported");
    }
    tags++;
  }

  private void forward(Action.GotoTable jump) {
    if (jump.table() <= table) {
      throw new FlowSyntaxException(
          "'"
              + text(jump)
              + "' in table "
              + table
              + " does not go to a later table; use resubmit(,N)");
    }
  }

  private void nested(List<Action> actions) {
    FlowCheck inner = new FlowCheck(table, match, anywhere);
    inner.tags = tags;
    inner.check(actions);
  }

  private void writeActions(List<Action> actions) {
    for (Action action : actions) {
      ActionSet.checkAllowed(action, "in write_actions");
    }
    nested(actions);
  }

  /** A learned entry writes fields of frames that fit what it will match. */
  private void learn(LearnTemplate template) {
    Match learned = Match.ANY;
    for (LearnTemplate.Part part : template.parts()) {
      learned = learnPart(part, learned);
    }
  }

  private Match learnPart(LearnTemplate.Part part, Match learned) {
    return switch (part) {
      case LearnTemplate.Part.MatchFrame(Subfield to, Subfield from) -> {
        learnNeeds(from.field(), match);
        learnNeeds(to.field(), learned);
        yield learned;
      }
      case LearnTemplate.Part.MatchValue(Subfield to, long value) -> {
        learnNeeds(to.field(), learned);
        yield learned.with(to.field(), value << to.from(), to.mask());
      }
      case LearnTemplate.Part.LoadFrame(Subfield from, Subfield to) -> {
        learnNeeds(from.field(), match);
        learnNeeds(to.field(), learned);
        yield learned;
      }
      case LearnTemplate.Part.LoadValue(long _, Subfield to) -> {
        learnNeeds(to.field(), learned);
        yield learned;
      }
      case LearnTemplate.Part.OnFin _ -> learned;
      case LearnTemplate.Part.OutputFrame(Subfield from) -> {
        learnNeeds(from.field(), match);
        yield learned;
      }
    };
  }

  private static void learnNeeds(Field field, Match frames) {
    if (!frames.implies(field.prerequisite)) {
      throw new FlowSyntaxException(
          "learn uses '"
              + field.matchName()
              + "', which needs "
              + field.prerequisite.asText
              + " in the match (write the conditions of learn in that order)");
    }
  }

  private String text(Action action) {
    return ActionText.of(action, FieldSyntax.transport(match), Names.NONE);
  }
}
