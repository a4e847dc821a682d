package io.quorate.paxos.catchup;

import io.quorate.paxos.Effect;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.consensus.LeanVotes;
import io.quorate.paxos.consensus.Learner;
import io.quorate.paxos.consensus.Member;
import io.quorate.paxos.consensus.Window;
import io.quorate.paxos.machine.SnapshotBytes;
import io.quorate.paxos.message.Message.Chosen;
import io.quorate.paxos.message.Message.Fetch;
import io.quorate.paxos.message.Message.Piece;
import io.quorate.paxos.message.Message.Repair;
import io.quorate.paxos.message.SnapshotName;
import io.quorate.paxos.state.ActiveMembers;
import io.quorate.paxos.state.AppliedState;
import io.quorate.paxos.state.Counts;
import io.quorate.paxos.state.EffectSink;
import io.quorate.paxos.state.MemberIndex;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Fetches missed values. A replica learns that a slot is chosen from a quorum of LEARNs or from a
 * heartbeat, and requests the value if it is still missing after a retransmission interval.
 */
public final class CatchUp {

  /** Takes what was fetched, and delivers the slots that were waiting for it. */
  public interface Receiver {

    /** Takes the chosen value of a slot. */
    void repair(long slot, Value value, EffectSink out);

    /** Continues at the first slot after a snapshot that has just been installed. */
    void skipTo(long slot, SnapshotBytes state, EffectSink out);
  }

  private static final int NOBODY = -1;

  /** How often each member is asked for a value before this one skips it with a snapshot. */
  private static final int ASKED_LEAST = 2;

  /** Unanswered requests to one member before another is asked. */
  private static final int FRUITLESS_MAX = 3;

  /** How often the timeout may double when answers are slow. */
  private static final int BACK_OFF_MOST = 3;

  /** A snapshot that this member cannot use, and why. */
  private record Refused(long slot, String reason) {}

  private final MemberIndex members;
  private final ActiveMembers activeMembers;
  private final Learner learner;
  private final LeanVotes leanVotes;
  private final Receiver delivery;
  private final Window window;
  private final AppliedState appliedState;
  private final RepairServer server;
  private final Counts counts;
  private final ReplicaConfig config;

  /** Requests stay within the window, because values beyond it would be dropped. */
  private final FlowControl slots;

  private long chosenBelow;
  private int askIn;

  /** Premature timeouts since this member was last up to date. */
  private int backOff;

  private int peer;
  private int informant = NOBODY;

  /** The last member known to be ahead. It may belong to a configuration that is unknown here. */
  private int ahead = NOBODY;

  /** By member index, the requests sent for the first missing slot. */
  private int[] asked;

  private long lackedFrom;

  /** The node that was asked last; 0 if none was. */
  private int awaited;

  /** The snapshot being downloaded; null if there is none. */
  private @Nullable Download download;

  /** The downloaded snapshot being installed; null if there is none. */
  private @Nullable SnapshotInstallation installation;

  private @Nullable Refused refused;

  private int source;
  private int fruitless;

  /** The member that supplied the last snapshot, and keeps the values after it. */
  private int keeper = NOBODY;

  private final Lag lag;

  /**
   * @param firstPeer index of the member before the first to ask; random, to spread the load
   */
  public CatchUp(
      Member member,
      Receiver delivery,
      AppliedState appliedState,
      StateCopies copies,
      int firstPeer) {
    this.members = member.members();
    this.activeMembers = member.activeMembers();
    this.learner = member.learner();
    this.leanVotes = member.leanVotes();
    this.window = member.window();
    this.counts = member.counts();
    this.delivery = delivery;
    this.appliedState = appliedState;
    this.server = new RepairServer(member, copies);
    this.config = member.config();
    this.slots = new FlowControl(member.config().limits().windowSlots(), this::lacking);
    this.lag = new Lag(member.config().limits().windowSlots());
    this.askIn = patienceTicks();
    this.peer = firstPeer;
    this.asked = new int[members.size()];
    members.onGrowth(this::addMember);
  }

  private void addMember(int size) {
    asked = Arrays.copyOf(asked, size);
  }

  /** The side that answers other members. */
  public RepairServer server() {
    return server;
  }

  private int patienceTicks() {
    return config.timing().retransmitTicks() << backOff;
  }

  /** An answer from a member that was asked earlier shows that the timeout is too short. */
  private void heard(int sender) {
    if (sender != awaited) {
      awaited = sender;
      backOff = Math.min(backOff + 1, BACK_OFF_MOST);
    }
  }

  /** Notes that every slot below this one is chosen. The member that says so is asked first. */
  public void chosenBelow(long slot, int member) {
    if (slot > learner.nextSlot()) {
      ahead = member;
    }
    if (slot > chosenBelow) {
      chosenBelow = slot;
      informant = member;
    }
  }

  /**
   * As {@link #chosenBelow}, for a heartbeat. With lean votes it is the first sign of a loss, which
   * may then be a heartbeat interval old.
   */
  public void onHeartbeat(long slot, int leader) {
    if (slot > learner.nextSlot() && !isBehind() && leanVotes.dependsOnLeader(learner.nextSlot())) {
      askIn = Math.min(askIn, Math.max(2, patienceTicks() - config.timing().heartbeatTicks()));
    }
    chosenBelow(slot, leader);
  }

  /** Lagging by a round trip is normal; only a lasting backlog is repaired. */
  public void tick(EffectSink out) {
    server.tick(out);
    if (!isBehind()) {
      backOff = 0;
      keeper = NOBODY;
      lag.isOver();
      askIn = patienceTicks();
      return;
    }
    lag.tick(lacking());
    if (installation == null && --askIn <= 0) {
      askAgain(out);
    }
  }

  /** Asks for the rest of the current snapshot, or else asks the next member for values. */
  private void askAgain(EffectSink out) {
    if (download != null && ++fruitless <= FRUITLESS_MAX) {
      download.askAgain();
      fetch(download, source, out);
    } else {
      download = null;
      slots.slower(learner.nextSlot());
      ask(nextPeer(), out);
    }
  }

  /** Why this member cannot catch up, for the operator; null if it can. */
  public @Nullable String objection() {
    Refused last = refused;
    if (last != null && last.slot() > learner.nextSlot()) {
      return "it stays behind at slot %s: %s".formatted(learner.nextSlot(), last.reason());
    }
    return lag.isLasting()
        ? "it does not catch up: the group orders values faster than it can fetch them; reduce the"
            + " load until it has caught up"
        : null;
  }

  /** Values that are missing of the batch that begins with this slot. */
  private int lacking(long begin) {
    int lacking = 0;
    for (long slot = begin; slot < begin + slots.batch(); slot++) {
      lacking += slot >= learner.nextSlot() && learner.chosen(slot) == null ? 1 : 0;
    }
    return lacking;
  }

  private long lacking() {
    return Math.max(0, chosenBelow - learner.nextSlot());
  }

  /** True if the next slot is known to be chosen but its value is not here. */
  public boolean isBehind() {
    return learner.nextSlot() < chosenBelow || learner.isDecided(learner.nextSlot());
  }

  private void ask(int node, EffectSink out) {
    countFrom(learner.nextSlot());
    asked[members.indexOf(node)]++;
    awaited = node;
    leanVotes.pause();
    slots.begin(learner.nextSlot());
    askIn = patienceTicks();
    askMore(node, out);
  }

  /** Requests the missing slots after those already requested. */
  private void askMore(int node, EffectSink out) {
    long missing = learner.nextSlot();
    long end = Math.max(chosenBelow, missing + 1);
    for (long from = slots.next(missing, end); from >= 0; from = slots.next(missing, end)) {
      counts.repairsAsked++;
      out.add(new Effect.Send(node, new Repair(from, slots.batch())));
    }
  }

  /** Prefers the member most likely to have the value, then tries all in turn. */
  private int nextPeer() {
    countFrom(learner.nextSlot());
    if (keeper != NOBODY && asked[keeper] < FRUITLESS_MAX) {
      return members.node(keeper);
    }
    if (informant != NOBODY && asked[informant] < FRUITLESS_MAX) {
      int member = informant;
      informant = NOBODY;
      return members.node(member);
    }
    List<Integer> others = activeMembers.audience();
    do {
      peer = (peer + 1) % members.size();
    } while (peer == members.selfIndex()
        || !(peer == ahead || others.isEmpty() || others.contains(members.node(peer))));
    return members.node(peer);
  }

  private void countFrom(long slot) {
    if (slot != lackedFrom) {
      lackedFrom = slot;
      Arrays.fill(asked, 0);
    }
  }

  /**
   * A node that has not been asked twice yet, or {@code NOBODY}. With packet delivery a snapshot
   * makes the service hosts miss packets, so it is the last resort.
   */
  private int notAsked() {
    countFrom(learner.nextSlot());
    return activeMembers.audience().stream()
        .filter(node -> asked[members.indexOf(node)] < ASKED_LEAST)
        .min(Comparator.comparingInt(node -> asked[members.indexOf(node)]))
        .orElse(NOBODY);
  }

  /** Takes a repaired value, and asks its sender for more at once. */
  public void onChosen(int sender, Chosen chosen, EffectSink out) {
    if (!window.takes(chosen.slot(), chosen.value())) {
      return;
    }
    long missing = learner.nextSlot();
    delivery.repair(chosen.slot(), chosen.value(), out);
    boolean isFurther = learner.nextSlot() > missing;
    if (isFurther && isBehind()) {
      heard(sender);
      slots.came(learner.nextSlot());
      askIn = patienceTicks();
    }
    boolean isLost = sender == awaited && slots.overtakes(chosen.slot(), learner.nextSlot());
    if (isBehind() && (isFurther || isLost)) {
      askMore(sender, out);
    }
  }

  /** Takes a piece of a snapshot; the last one starts the installation. */
  public void onPiece(int sender, Piece piece, EffectSink out) {
    SnapshotName name = piece.snapshot();
    if (name.slot() <= learner.nextSlot() || installation != null) {
      return;
    }
    if (name.totalBytes() > config.limits().snapshotBytesMax()) {
      counts.snapshotsTooLarge++;
      refused =
          new Refused(
              name.slot(),
              "the snapshot of %s bytes exceeds its limit of %s"
                  .formatted(name.totalBytes(), config.limits().snapshotBytesMax()));
      return;
    }
    if (!appliedState.hasMachine() && download == null) {
      if (awaited != 0 && awaited != sender) {
        return; // The member being asked now may still have the values.
      }
      int other = notAsked();
      if (other != NOBODY) {
        ask(other, out);
        return;
      }
    }
    Download current = download;
    if (current == null || (sender == source && !name.equals(current.name()))) {
      current = new Download(name, Snapshots.pieceBytes(config));
      download = current;
    } else if (!name.equals(current.name())) {
      return;
    }
    heard(sender);
    source = sender;
    fruitless = 0;
    current.take(piece);
    if (current.isComplete()) {
      download = null;
      installation = new SnapshotInstallation(name, current.bytes(), appliedState, config.limits());
      proceed(out);
    } else {
      fetch(current, sender, out);
    }
  }

  private void fetch(Download wanted, int from, EffectSink out) {
    askIn = patienceTicks();
    for (Fetch more = wanted.ask(); more != null; more = wanted.ask()) {
      out.add(new Effect.Send(from, more));
    }
  }

  public boolean isInstalling() {
    return installation != null;
  }

  /** Goes on with what takes more than one step; called between messages. */
  public void proceed(EffectSink out) {
    server.proceed(out);
    SnapshotInstallation current = installation;
    if (current == null) {
      return;
    }
    if (current.slot() <= learner.nextSlot()) {
      installation = null; // The values themselves have come.
    } else if (current.proceed()) {
      installation = null;
      askIn = patienceTicks();
      if (current.isBroken()) {
        counts.snapshotsBroken++;
        if (current.refusal() != null) {
          refused =
              new Refused(
                  current.slot(),
                  "it cannot read the snapshot that it received: " + current.refusal());
        }
      } else {
        counts.snapshotsInstalled++;
        keeper = members.indexOf(source);
        current.finish();
        delivery.skipTo(current.slot(), current.bytes(), out);
        lag.installed(lacking());
      }
    }
  }

  /** Installs a snapshot that the host has fetched, unless it is outdated. */
  public void install(long slot, SnapshotBytes state, EffectSink out) {
    if (slot > learner.nextSlot()) {
      appliedState.restore(state);
      download = null;
      askIn = patienceTicks();
      counts.snapshotsInstalled++;
      delivery.skipTo(slot, state, out);
      lag.installed(lacking());
    }
  }
}
