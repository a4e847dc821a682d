package io.quorate.fabric.run;

import io.quorate.paxos.message.Message;
import java.util.ArrayDeque;
import java.util.BitSet;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Puts the events of a group's members together into {@link MemberStep}s. */
final class StepRecorder {
  private record Origin(MemberStep.Cause cause, String message) {}

  private static final Origin START = new Origin(MemberStep.Cause.START, "");
  private static final Origin TIMER = new Origin(MemberStep.Cause.TIMER, "");
  private static final Origin OTHER = new Origin(MemberStep.Cause.OTHER, "");

  private final int members;
  private final ArrayDeque<MemberStep> finished = new ArrayDeque<>();

  /** By node id, the origin of the first step that has saved since the last sync. */
  private final @Nullable Origin[] unsynced;

  /**
   * True while the protocol may be one that collects its input and answers at the next tick. Such a
   * step has the origin of that input.
   */
  private boolean mayDefer;

  /** By node id, the origin of what it has received since its last tick; a message goes first. */
  private final @Nullable Origin[] collected;

  // The step under way.
  private int member;
  private Origin origin = OTHER;
  private boolean isReceiving;
  private boolean wasSynced;
  private boolean saves;
  private final BitSet receivers = new BitSet();
  private boolean decides;
  private int follows = MemberStep.UNCHANGED;
  private final Set<MemberStep.Mark> marks = EnumSet.noneOf(MemberStep.Mark.class);

  StepRecorder(int members, boolean mayDefer) {
    this.mayDefer = mayDefer;
    this.collected = new Origin[members + 1];
    this.members = members;
    this.unsynced = new Origin[members + 1];
  }

  /** True if there is a step to take. Call between the simulator's events. */
  boolean hasFinished() {
    if (member != 0) {
      begin(0, OTHER);
    }
    return !finished.isEmpty();
  }

  /** The oldest step that was not taken yet, or null. */
  @Nullable MemberStep take() {
    return finished.poll();
  }

  void started(int node) {
    unsynced[node] = null;
    begin(node, START);
  }

  void ticked(int node) {
    Origin input = collected[node];
    collected[node] = null;
    begin(node, mayDefer && input != null ? input : TIMER);
  }

  void received(int node, int from, Message message) {
    boolean isRequest = from == 0 || message instanceof Message.Client;
    begin(
        node,
        new Origin(
            isRequest ? MemberStep.Cause.REQUEST : MemberStep.Cause.MESSAGE,
            message.getClass().getSimpleName()));
    isReceiving = true;
    if (!isRequest || collected[node] == null) {
      collected[node] = origin;
    }
  }

  void synced(int node) {
    begin(node, Objects.requireNonNullElse(unsynced[node], OTHER));
    unsynced[node] = null;
    wasSynced = true;
  }

  void saved(int node) {
    continueWith(node);
    saves = true;
    if (unsynced[node] == null) {
      unsynced[node] = origin;
    }
  }

  /** A receiver of 0 stands for all. */
  void sent(int node, int to) {
    continueWith(node);
    if (receivers.get(to)) {
      marks.add(MemberStep.Mark.SENDS_IN_PARTS);
    }
    receivers.set(Math.max(to, 1), (to == 0 ? members : to) + 1);
    receivers.clear(node);
  }

  void decided(int node) {
    continueWith(node);
    decides = true;
  }

  void followed(int node, int leader) {
    continueWith(node);
    follows = leader;
  }

  void marked(int node, MemberStep.Mark mark) {
    continueWith(node);
    marks.add(mark);
  }

  private void continueWith(int node) {
    if (node != member) {
      begin(node, OTHER);
    }
  }

  private List<Integer> receiverList() {
    Integer[] nodes = new Integer[receivers.cardinality()];
    for (int i = 0, node = 0; i < nodes.length; i++) {
      node = receivers.nextSetBit(node + 1);
      nodes[i] = node;
    }
    return List.of(nodes);
  }

  /** Finishes the step under way, and keeps it if it has done anything. */
  private void begin(int node, Origin next) {
    if (saves
        || decides
        || !marks.isEmpty()
        || !receivers.isEmpty()
        || follows != MemberStep.UNCHANGED) {
      mayDefer &= !isReceiving || receivers.isEmpty();
      finished.add(
          new MemberStep(
              member,
              origin.cause(),
              origin.message(),
              wasSynced,
              saves,
              receiverList(),
              decides,
              follows,
              marks.isEmpty() ? Collections.emptySet() : EnumSet.copyOf(marks)));
    }
    member = node;
    origin = next;
    isReceiving = false;
    wasSynced = false;
    saves = false;
    receivers.clear();
    marks.clear();
    decides = false;
    follows = MemberStep.UNCHANGED;
  }
}
