package io.quorate.sim.invariant;

import io.quorate.base.index.SequenceMap;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * In a durable group nothing leaves a node before the state behind it is on disk. This covers
 * promises, votes and claims to have delivered. The disks report what they hold, decoded from their
 * bytes.
 *
 * <p>A node may deliver and answer before it has recorded the delivery. The state behind those is a
 * quorum of stored votes, which {@link ChosenValues} requires.
 */
public final class StoredFirst implements Observer {

  /** What a disk lacks, and the first slot without a decision if that is what it lacks. */
  private record Lack(String text, long slot) {
    Lack(String text) {
      this(text, TraceEvent.NO_SLOT);
    }
  }

  /** What a node's disk is known to hold. Its methods say what it lacks, or return null. */
  private static final class Disk {
    Ballot promised;
    long deliveredBelow;

    /** By slot, the highest ballot of a vote. */
    final SequenceMap<Ballot> votes = new SequenceMap<>();

    Disk(Ballot promised) {
      this.promised = promised;
    }

    @Nullable Lack withoutPromise(Ballot ballot) {
      return ballot.compareTo(promised) <= 0
          ? null
          : new Lack("the highest promise that is durable on its disk is " + promised);
    }

    @Nullable Lack withoutDecisionsBelow(long slot) {
      return slot <= deliveredBelow
          ? null
          : new Lack(
              "no decision of slot " + deliveredBelow + " is durable on its disk", deliveredBelow);
    }

    @Nullable Lack withoutVote(long slot, Ballot ballot) {
      Ballot voted = votes.get(slot);
      if (voted == null) {
        return new Lack("no vote in that slot is durable on its disk");
      }
      return voted.compareTo(ballot) >= 0
          ? null
          : new Lack("the vote that is durable on its disk is of ballot " + voted);
    }
  }

  private final ViolationSink report;

  private final List<Disk> disks = new ArrayList<>();
  private final Ballot initial;

  /**
   * @param members of the group
   * @param initial the ballot that all have promised from birth
   */
  public StoredFirst(int members, Ballot initial, ViolationSink report) {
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
        case StoreRecord.Delivered delivered -> disk.deliveredBelow = delivered.nextSlot();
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
    Lack lack =
        switch (message) {
          case Message.Promise promise -> disk.withoutPromise(promise.ballot());
          case Message.Prepare prepare -> disk.withoutPromise(prepare.ballot());
          case Message.Ack ack -> {
            Lack promise = disk.withoutPromise(ack.ballot());
            yield promise != null ? promise : disk.withoutDecisionsBelow(ack.deliveredBelow());
          }
          case Message.Trust trust -> disk.withoutDecisionsBelow(trust.chosenBelow());
          case Message.Learn learn -> disk.withoutVote(learn.slot(), learn.ballot());
          default -> null;
        };
    if (lack != null) {
      Breach breach =
          breach(node, "sends " + PaxosLabels.describe(message), PaxosLabels.slot(message), lack);
      Value value = PaxosLabels.value(message);
      report.violation(value == null ? breach : breach.about(value));
    }
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    Lack lack = disks.get(node).withoutDecisionsBelow(installed.slot());
    if (lack != null) {
      report.violation(
          breach(
                  node,
                  "installs a snapshot of the state before slot " + installed.slot(),
                  installed.slot() - 1,
                  lack)
              .inSlot(installed.slot()));
    }
  }

  private static Breach breach(int node, String act, long slot, Lack lack) {
    return Invariant.STORED_FIRST
        .broken("node " + node + " " + act + ", but " + lack.text())
        .by(node)
        .inSlot(slot)
        .inSlot(lack.slot());
  }
}
