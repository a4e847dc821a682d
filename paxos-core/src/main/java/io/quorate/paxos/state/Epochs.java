package io.quorate.paxos.state;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Configurations.Epoch;
import io.quorate.paxos.Durability;
import io.quorate.paxos.QuorumSystem;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.SnapshotWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Which configuration governs which slot: replicated state, changed by delivered values alone.
 *
 * <p><b>The activation rule.</b> A configuration chosen in slot s governs the slots from s +
 * <i>window</i> + 1 on, up to where the next one begins. That is Lamport's rule with α = window + 1
 * ("Paxos Made Simple", 2001, end of section 3; "The Part-Time Parliament", 1998, section 3.3.7;
 * Lamport, Malkhi and Zhou, "Reconfiguring a State Machine", SIGACT News 41(1), 2010, section 2).
 *
 * <p><b>Why it is safe.</b> Each slot is an instance of Paxos of its own, and Paxos is safe if all
 * agree on the quorums of the instance. So what must be shown is that nobody proposes, votes or
 * counts in a slot without knowing its configuration, and that all who know it know the same.
 *
 * <ul>
 *   <li><i>All know the same</i>: by induction over slots. The configuration of slot x is a
 *       function of the values chosen in the slots below x − window, on which all agree.
 *   <li><i>Nobody acts without knowing</i>: a replica handles slot x, in whatever role, only if its
 *       {@code consensus.Window} has room, that is if x &lt; next + <i>window</i> for its next slot
 *       to be delivered. Then it has delivered every slot that can bear on x. This is also why a
 *       snapshot brings the configurations with it.
 *   <li><i>Nobody proposes unprepared</i>: a leader's phase 1 asks a phase-1 quorum of every
 *       configuration that governs a slot open to it. One that becomes known later begins beyond
 *       all slots that were open before; the leader asks its acceptors in its own ballot, and
 *       proposes nothing there until a quorum of them has promised and reported its votes ({@code
 *       Transition}). Within a configuration, phase-1 and phase-2 quorums intersect (Howard, Malkhi
 *       and Spiegelman, "Flexible Paxos", 2016); across configurations they need not.
 * </ul>
 *
 * <p><b>Why a slot more than the window.</b> With it, the old configuration's last slot is open
 * only at members that have delivered the change, and a quorum of old acceptors must vote there. A
 * recovering member that asks enough of them therefore learns of the change, and then also asks the
 * new members ({@code Recovery}).
 *
 * <p><b>Non-voters.</b> A member that is not an acceptor of a slot keeps the proposal like a vote,
 * because its learner needs the value, but sends no LEARN. The proposal may appear in its promises.
 * That is harmless, because every proposal above the ballot that chose a value has that value
 * ("Paxos Made Simple", section 2.2, P2b).
 *
 * <p><b>One at a time.</b> A change has effect only if it follows the newest configuration, which
 * it names by the version before its own, and is chosen in a slot that the newest governs already.
 * So the slots that a replica can hold are governed by at most three configurations: the one that
 * is passing, the one in force, and the one to come. The test depends only on the log, so all
 * members agree on it.
 *
 * <p><b>When a configuration ends.</b> Its members are needed until the next has taken over: until
 * every phase-1 quorum of the next has a member that has delivered every slot below its first. From
 * then on the next can elect leaders by itself (compare SMART: Lorch et al., "The SMART Way to
 * Migrate Replicated Stateful Services", EuroSys 2006, section 4: a configuration is garbage when
 * its successor has its state). The watermark says so: it does not pass a configuration's first
 * slot before that holds. Only then may a removed member be switched off.
 */
public final class Epochs {

  /** The outgoing, the current and the next configuration. A snapshot with more is invalid. */
  private static final int EPOCHS_MAX = 3;

  private final MemberIndex members;
  private final BiFunction<Configuration, MemberIndex, QuorumSystem> quorumSystems;
  private final int windowSlots;
  private final boolean isVolatile;

  /** By first slot; never empty, and the newest last. */
  private List<Epoch> epochs;

  /** The last epoch, cached because nearly every slot belongs to it. */
  private Epoch newest;

  private long digest;

  private int changes;

  /**
   * @param quorumSystems the constructor of {@link QuorumSystem}, which only its package can name
   */
  public Epochs(
      ReplicaConfig config,
      MemberIndex members,
      BiFunction<Configuration, MemberIndex, QuorumSystem> quorumSystems) {
    this.quorumSystems = quorumSystems;
    this.members = members;
    this.windowSlots = config.limits().windowSlots();
    this.isVolatile = config.durability() == Durability.VOLATILE;
    this.newest = epoch(0, config.initial());
    this.epochs = List.of(newest);
  }

  private Epochs(Epochs like, List<Epoch> epochs) {
    this.members = like.members;
    this.quorumSystems = like.quorumSystems;
    this.windowSlots = like.windowSlots;
    this.isVolatile = like.isVolatile;
    this.epochs = List.copyOf(epochs);
    this.newest = epochs.getLast();
    this.digest = digestOf(this.epochs);
  }

  private Epoch epoch(long fromSlot, Configuration configuration) {
    return new Epoch(fromSlot, configuration, quorumsOf(configuration));
  }

  /** The quorums of any configuration. An open group admits the nodes that it does not know. */
  public QuorumSystem quorumsOf(Configuration configuration) {
    members.admitAll(configuration);
    return quorumSystems.apply(configuration, members);
  }

  /** The quorums of a slot; the slot must be open, or delivered less than a window ago. */
  public QuorumSystem at(long slot) {
    return epochAt(slot).quorums();
  }

  /** The configuration of a slot; the slot must be open, or delivered less than a window ago. */
  public Epoch epochAt(long slot) {
    return slot >= newest.fromSlot() ? newest : earlierAt(slot);
  }

  private Epoch earlierAt(long slot) {
    int last = epochs.size() - 1;
    while (last > 0 && epochs.get(last).fromSlot() > slot) {
      last--;
    }
    return epochs.get(last);
  }

  /** The newest epoch, whether or not it is in force yet. */
  public Epoch newest() {
    return newest;
  }

  /** The first slot governed by a later version than this; beyond all slots if there is none. */
  public long endOf(long version) {
    if (version >= newest.configuration().version()) {
      return Long.MAX_VALUE;
    }
    for (Epoch each : epochs) {
      if (each.configuration().version() > version) {
        return each.fromSlot();
      }
    }
    return Long.MAX_VALUE;
  }

  /**
   * The epochs that govern any slot from {@code fromSlot} to {@code endSlot} − 1, by first slot.
   */
  public List<Epoch> governing(long fromSlot, long endSlot) {
    Epoch first = epochAt(fromSlot);
    return epochs.stream()
        .filter(each -> each.fromSlot() >= first.fromSlot() && each.fromSlot() < endSlot)
        .toList();
  }

  /** The epochs whose members are still needed, ordered by first slot. */
  public List<Epoch> needed(long watermark) {
    return watermark >= newest.fromSlot() ? List.of(newest) : governing(watermark, Long.MAX_VALUE);
  }

  /**
   * Why a configuration could not follow in this slot, for the operator; null if it can. The text
   * becomes the result of the change and so part of the replicated state: all versions must word it
   * alike.
   *
   * @param slot whose value it would be
   */
  public @Nullable String objection(Configuration next, long slot) {
    Epoch newest = newest();
    if (newest.fromSlot() > slot) {
      return "version %s, chosen before, is in force only from slot %s on"
          .formatted(newest.configuration().version(), newest.fromSlot());
    }
    if (next.version() != newest.configuration().version() + 1) {
      return "version %s does not follow version %s"
          .formatted(next.version(), newest.configuration().version());
    }
    if (isVolatile && next.quorums().recovery() >= next.acceptors().size()) {
      return "where nothing is stored, no acceptor of " + next + " could lose its memory";
    }
    return stranger(next);
  }

  private @Nullable String stranger(Configuration next) {
    for (List<Integer> role : List.of(next.acceptors(), next.learners())) {
      for (int node : role) {
        if (!members.isOpen() && members.indexOf(node) < 0) {
          return "node " + node + " is not known to the group";
        }
      }
    }
    return null;
  }

  /**
   * Applies a delivered change.
   *
   * @param slot the change's slot; there must be no {@link #objection}
   * @return the new epoch
   */
  public Epoch change(Configuration next, long slot) {
    assert objection(next, slot) == null : objection(next, slot);
    Epoch begun = epoch(slot + windowSlots + 1, next);
    List<Epoch> kept = new ArrayList<>(governing(slot + 1 - windowSlots, Long.MAX_VALUE));
    kept.add(begun);
    assert kept.size() <= EPOCHS_MAX : kept;
    become(new Epochs(this, kept));
    return begun;
  }

  /**
   * The highest slot that some member of every phase-1 quorum has reached, in each configuration
   * that is still needed. A configuration stops counting once its successor has reached its own
   * first slot.
   *
   * @param watermark the highest such slot known so far
   * @param slots the progress of each member, by index
   */
  public long reached(long watermark, long[] slots) {
    List<Epoch> needed = needed(watermark);
    long reached = needed.getLast().quorums().reachedInEveryPhase1Quorum(slots);
    long next = reached;
    for (int i = needed.size() - 2; i >= 0; i--) {
      long mine = needed.get(i).quorums().reachedInEveryPhase1Quorum(slots);
      if (next < needed.get(i + 1).fromSlot()) {
        reached = Math.min(reached, mine);
      }
      next = mine;
    }
    return reached;
  }

  // ---------------------------------------------------------------- as part of the state

  void write(SnapshotWriter out) {
    out.writeInt(epochs.size());
    for (Epoch each : epochs) {
      out.writeLong(each.fromSlot());
      out.writeBytes(ConfigurationFormat.of(each.configuration()));
    }
  }

  /**
   * Reads what another replica wrote; nothing changes here.
   *
   * @throws IllegalArgumentException if these are not configurations of this group
   */
  Epochs read(SnapshotReader in) {
    int count = in.readInt();
    if (count < 1 || count > EPOCHS_MAX) {
      throw new IllegalArgumentException("the snapshot has " + count + " configurations");
    }
    List<Epoch> read = new ArrayList<>();
    for (int left = count; left > 0; left--) {
      long fromSlot = in.readLong();
      Configuration next = ConfigurationFormat.read(in.readBytes());
      if (next == null || stranger(next) != null) {
        throw new IllegalArgumentException("the snapshot has a configuration of another group");
      }
      read.add(epoch(fromSlot, next));
      if (read.size() > 1 && !follow(read.get(read.size() - 2), read.getLast())) {
        throw new IllegalArgumentException("the snapshot's configurations are out of order");
      }
    }
    return new Epochs(this, read);
  }

  private static boolean follow(Epoch before, Epoch after) {
    return after.fromSlot() > before.fromSlot()
        && after.configuration().version() == before.configuration().version() + 1;
  }

  /** Replaces these configurations with the given ones. */
  void become(Epochs others) {
    epochs = others.epochs;
    newest = others.newest;
    digest = others.digest;
    changes++;
  }

  /** A counter that increases with every change, so that callers can skip work cheaply. */
  public int changes() {
    return changes;
  }

  /** A digest; 0 as long as the first configuration is the only one. */
  long digest() {
    return digest;
  }

  private static long digestOf(List<Epoch> epochs) {
    if (epochs.getLast().configuration().version() == 0) {
      return 0;
    }
    long digest = 0x9E3779B97F4A7C15L;
    for (Epoch each : epochs) {
      digest = (digest ^ each.fromSlot()) * 0x100000001B3L;
      for (byte b : ConfigurationFormat.of(each.configuration())) {
        digest = (digest ^ b) * 0x100000001B3L;
      }
    }
    return digest;
  }
}
