package io.quorate.fabric.invariant;

import io.quorate.fabric.index.SequenceMap;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.SequenceTable;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.Execution;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.List;

/**
 * In a durable group nothing leaves a node, or is delivered there, before the state behind it is on
 * disk. This covers promises, votes, claims to have delivered, and answers to commands. The disks
 * report what they hold, decoded from their bytes.
 *
 * <p>A state machine may deliver and answer before it has recorded the delivery. The state behind
 * those is a quorum of stored votes, which {@link ChosenValues} requires.
 */
public final class StoredFirst implements Observer {

  /** What a node's disk is known to hold. */
  private static final class Disk {
    Ballot promised;
    long deliveredBelow;

    /** By slot, the highest ballot of a vote. */
    final SequenceMap<Ballot> votes = new SequenceMap<>();

    Disk(Ballot promised) {
      this.promised = promised;
    }
  }

  private final ViolationSink report;

  /** The slot in which a request was executed: the same at all nodes. */
  private final SequenceTable<Long> executed = new SequenceTable<>();

  private final List<Disk> disks = new ArrayList<>();
  private final Ballot initial;
  private final boolean deliversEarly;

  /**
   * @param members of the group
   * @param initial the ballot that all have promised from birth
   * @param deliversEarly true for a state machine
   */
  public StoredFirst(int members, Ballot initial, boolean deliversEarly, ViolationSink report) {
    this.deliversEarly = deliversEarly;
    this.report = report;
    this.initial = initial;
    for (int node = 0; node <= members; node++) {
      disks.add(new Disk(initial));
    }
  }

  @Override
  public void durable(int node, List<StoreRecord> records) {
    Disk disk = disks.get(node);
    for (StoreRecord record : records) {
      switch (record) {
        case StoreRecord.Started started -> {}
        case StoreRecord.Promised(Ballot ballot) -> disk.promised = ballot;
        case StoreRecord.Voted voted -> {
          if (voted.ballot().compareTo(disk.promised) > 0) {
            disk.promised = voted.ballot();
          }
          disk.votes.put(voted.slot(), voted.ballot());
        }
        case StoreRecord.Delivered delivered -> disk.deliveredBelow = delivered.slot() + 1;
        case StoreRecord.Checkpoint checkpoint -> {
          disk.promised = checkpoint.promised();
          disk.deliveredBelow = checkpoint.nextSlot();
          for (StoreRecord.Held held : checkpoint.held()) {
            Ballot ballot = held.votedIn();
            Ballot before = disk.votes.get(held.slot());
            if (ballot != null && (before == null || before.compareTo(ballot) < 0)) {
              disk.votes.put(held.slot(), ballot);
            }
          }
        }
      }
    }
  }

  @Override
  public void diskExchanged(int node, long nextSlot) {
    disks.set(node, new Disk(initial));
  }

  @Override
  public void sent(int node, int to, Message message) {
    Disk disk = disks.get(node);
    if (message instanceof Message.Promise promise) {
      promised(node, promise.ballot(), message);
    } else if (message instanceof Message.Prepare prepare) {
      promised(node, prepare.ballot(), message);
    } else if (message instanceof Message.Ack ack) {
      promised(node, ack.ballot(), message);
      check(ack.deliveredBelow() <= disk.deliveredBelow, node, message);
    } else if (message instanceof Message.Trust trust) {
      check(trust.chosenBelow() <= disk.deliveredBelow, node, message);
    } else if (message instanceof Message.Learn learn) {
      Ballot voted = disk.votes.get(learn.slot());
      check(voted != null && voted.compareTo(learn.ballot()) >= 0, node, message);
    } else if (message instanceof Message.Reply(Value result)) {
      Long slot = executed.of(result.session()).get(result.sequence());
      check(slot == null || slot < disk.deliveredBelow, node, message);
    }
  }

  private void promised(int node, Ballot ballot, Message message) {
    check(ballot.compareTo(disks.get(node).promised) <= 0, node, message);
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    if (deliversEarly) {
      return;
    }
    check(delivery.slot() < disks.get(node).deliveredBelow, node, delivery);
    if (delivery.outcome() == Execution.Outcome.EXECUTED) {
      Value value = delivery.value();
      executed.of(value.session()).putIfAbsent(value.sequence(), delivery.slot());
    }
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    check(installed.slot() <= disks.get(node).deliveredBelow, node, installed);
  }

  private void check(boolean holds, int node, Object what) {
    if (!holds) {
      report.violation(
          "stored first", "node " + node + " acted before storing the state for: " + what);
    }
  }
}
