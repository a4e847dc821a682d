package io.quorate.fabric.run;

import io.quorate.fabric.switchprogram.Labels;
import io.quorate.fabric.switchprogram.ProtocolProcess;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.RecordedLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.fabric.trace.TraceEvent.Detail;
import io.quorate.fabric.trace.TraceEvent.Kind;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.LogReader;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.sim.SimulatedInstance;
import io.quorate.spi.Traceable;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Writes what one member does to the timeline: its messages, records, deliveries and changes of
 * state. Most ticks and syncs have no effect, so one is written only before its first consequence.
 */
final class MemberTrace {
  private static final int RECORDS_SHOWN = 3;

  private record Unsynced(long end, String text) {}

  private final RunContext context;
  private final SimulatedInstance at;
  private final List<String> members;
  private final String suffix;
  private final PaxosLabels paxos;
  private final FirstStates states;
  private final ArrayDeque<Unsynced> unsynced = new ArrayDeque<>();

  /** The tick or sync that began the current step, until it is written. */
  private @Nullable TraceEvent trigger;

  private int starts;
  private long readsByLease;
  private long comparedBelow;
  private boolean differs;
  private boolean isRestarting;
  private String role = "";
  private String state = "";

  /**
   * @param members the group's names, in the order of their node ids
   * @param suffix names the group, if the fabric has several
   */
  MemberTrace(RunContext context, SimulatedInstance at, List<String> members, String suffix) {
    this.context = context;
    this.at = at;
    this.members = members;
    this.suffix = suffix;
    this.states = context.firstStates.computeIfAbsent(at.serviceIndex(), _ -> new FirstStates());
    this.paxos =
        new PaxosLabels(() -> Objects.requireNonNull(at.replica()), context.requests::describe);
  }

  void booting() {
    isRestarting = starts++ > 0;
    unsynced.clear();
    readsByLease = 0;
    trigger = null;
    role = "";
    state = "";
  }

  void ticked() {
    trigger = event(Kind.TIMER, TraceEvent.NO_SLOT, "time-out", Detail.NONE);
  }

  void synced(long durable) {
    unsynced.removeIf(record -> record.end() <= durable);
    String text = unsynced.isEmpty() ? "synced" : "synced, except " + unsynced();
    trigger = event(Kind.DISK, TraceEvent.NO_SLOT, text, Detail.NONE);
  }

  void crashed() {
    if (!unsynced.isEmpty()) {
      String text = RecordedLabels.UNSYNCED + unsynced() + ", which may or may not survive";
      log(event(Kind.DISK, TraceEvent.NO_SLOT, text, Detail.NONE));
    }
  }

  private String unsynced() {
    int others = unsynced.size() - RECORDS_SHOWN;
    StringJoiner text = new StringJoiner(", ", "", others > 0 ? " and " + others + " more" : "");
    Iterator<Unsynced> records = unsynced.iterator();
    for (int shown = 0; shown < RECORDS_SHOWN && records.hasNext(); shown++) {
      text.add(records.next().text());
    }
    return text.toString();
  }

  /** A record was appended, and ends at this offset of the log. */
  void written(long end, byte[] bytes) {
    if (starts == 0) {
      return; // The disk is being formatted.
    }
    StoreRecord record =
        at.replica() == null ? null : LogReader.part(end - bytes.length, bytes).getFirst();
    String text =
        record == null
            ? labels().describeRecord(ProtocolProcess.content(bytes))
            : paxos.describe(record);
    unsynced.add(new Unsynced(end, text));
    long slot = record == null ? TraceEvent.NO_SLOT : slot(record);
    act(event(Kind.DISK, slot, "writes " + text, Detail.NONE));
  }

  private static long slot(StoreRecord record) {
    return switch (record) {
      case StoreRecord.Voted voted -> voted.slot();
      case StoreRecord.Delivered delivered -> delivered.slot();
      case StoreRecord.Checkpoint checkpoint -> checkpoint.nextSlot();
      case StoreRecord.Started _, StoreRecord.Promised _ -> TraceEvent.NO_SLOT;
    };
  }

  /** {@code to} is 0 for all members or a client. */
  void sent(int to, Message message) {
    if (!context.recordsFrames()) {
      return;
    }
    noteElection(to, message);
    Replica replica = at.replica();
    if (replica != null && message instanceof Message.Reply) {
      noteLease(replica.counters().readsByLease());
    }
    String request = replica == null ? "" : context.requests.of(message);
    boolean toClient = message instanceof Message.Reply || message instanceof Message.Refusal;
    String receiver = to > 0 && to <= members.size() ? members.get(to - 1) : "";
    act(
        new TraceEvent(
            context.simulator.nowNs(),
            at.name(),
            Kind.SEND,
            toClient ? TraceEvent.A_CLIENT : receiver,
            Math.max(TraceEvent.NO_SLOT, PaxosLabels.slot(message)),
            replica == null ? "" : PaxosLabels.ballot(message),
            label(message).concat(suffix),
            new Detail(-1, at.name(), receiver, request, "", "")));
  }

  private void noteLease(long readsNow) {
    if (readsNow > readsByLease) {
      act(event(Kind.NOTE, TraceEvent.NO_SLOT, PaxosLabels.BY_LEASE, Detail.NONE));
    }
    readsByLease = readsNow;
  }

  private String label(Message message) {
    return switch (message) {
      case Message.Custom frame ->
          context
              .serviceRuns
              .get(at.serviceIndex())
              .watch
              .longMessages
              .label(at.node(), frame, labels());
      case Message.Reply _ -> PaxosLabels.describe(message, context.requests::describeResult);
      default -> Labels.text(() -> paxos.text(message));
    };
  }

  private void noteElection(int to, Message message) {
    if (message instanceof Message.Prepare prepare && to == 0) {
      String how = prepare.handedOver() == null ? "" : " by a hand-over";
      election(prepare.ballot(), "becomes a candidate" + how);
    } else if (message instanceof Message.HandOver turn) {
      election(turn.ballot(), "hands over to node " + to);
    }
  }

  private void election(Ballot ballot, String text) {
    long nowNs = context.simulator.nowNs();
    act(
        TraceEvent.at(
            nowNs, at.name(), Kind.ELECTION, TraceEvent.NO_SLOT, ballot.toString(), text + suffix));
  }

  void delivered(Effect.Deliver delivery) {
    Detail detail = new Detail(-1, "", "", context.requests.of(delivery.value()), "", "");
    act(event(Kind.DELIVERED, delivery.slot(), PaxosLabels.delivery(delivery.outcome()), detail));
  }

  void installed(Effect.Installed installed) {
    String text = "installed a snapshot; its next slot was " + installed.fromSlot();
    act(event(Kind.DELIVERED, installed.slot(), text, Detail.NONE));
  }

  /** Writes something that the member did, after the change of state that led to it. */
  void act(TraceEvent event) {
    noteState();
    log(event);
  }

  /** Everything that followed from the last event has happened. */
  void stepped() {
    noteState();
    Replica replica = at.replica();
    if (isRestarting && replica != null && at.journal() != null) {
      String votes =
          replica.votedBelow() == 0 ? "no votes" : "votes below slot " + replica.votedBelow();
      long next = replica.nextSlot();
      String decisions = next == 0 ? "no decisions" : "all decisions below slot " + next;
      String found =
          RecordedLabels.FINDS
              + "%s and %s on its disk, and resumes at slot %s".formatted(votes, decisions, next);
      log(event(Kind.DISK, TraceEvent.NO_SLOT, found, Detail.NONE));
    }
    if (replica != null && (isRestarting || replica.nextSlot() != comparedBelow)) {
      compare(replica);
    }
    isRestarting = false;
    trigger = null;
  }

  /** Notes the step from which the member's state is not the one that others had at its slot. */
  private void compare(Replica replica) {
    comparedBelow = replica.nextSlot();
    String difference = states.compare(at.name(), replica);
    if (difference != null) {
      if (!difference.isEmpty() && (!differs || isRestarting)) {
        log(event(Kind.NOTE, TraceEvent.NO_SLOT, RecordedLabels.DIFFERS + difference, Detail.NONE));
      }
      differs = !difference.isEmpty();
    }
  }

  private void noteState() {
    if (starts == 0) {
      return;
    }
    Traceable labels = labels();
    String newRole = labels.role();
    String newState = labels.state();
    if (!newRole.equals(role) || !newState.equals(state)) {
      role = newRole;
      state = newState;
      String text = role.isEmpty() || state.isEmpty() ? role + state : role + ", " + state;
      log(event(Kind.STATE, TraceEvent.NO_SLOT, text, new Detail(-1, "", "", "", role, state)));
    }
  }

  private Traceable labels() {
    Traceable own = at.protocol();
    return new Labels(own == null ? paxos : own);
  }

  private TraceEvent event(Kind kind, long slot, String text, Detail detail) {
    long nowNs = context.simulator.nowNs();
    return new TraceEvent(nowNs, at.name(), kind, "", slot, "", text.concat(suffix), detail);
  }

  private void log(TraceEvent event) {
    if (trigger != null && trigger.timeNs() == event.timeNs()) {
      context.timeline.log(trigger);
    }
    trigger = null;
    context.timeline.log(event);
  }
}
