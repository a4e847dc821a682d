package io.quorate.sim.invariant;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Message;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A leader answers a read without a slot only from a state with all that any member had delivered
 * when the read arrived, and only if every phase-1 quorum has a member who confirms that it led
 * then: by answering a later round of heartbeats, or by a lease that still ran on the member's own
 * clock, and that no hand-over had ended.
 *
 * <p>Most violations return the right value all the same, so this observer detects them long before
 * {@link FreshReads} does. It assumes that clocks keep to the lease's bound.
 */
public final class ConfirmedReads implements Observer {

  /** A round of heartbeats; later ones compare higher. */
  private record Round(long ballot, long number) implements Comparable<Round> {
    static final Round NONE = new Round(Ballot.NONE, 0);

    @Override
    public int compareTo(Round other) {
      int byBallot = Long.compare(ballot, other.ballot);
      return byBallot != 0 ? byBallot : Long.compare(number, other.number);
    }
  }

  /**
   * What was so when a read first reached a member.
   *
   * @param leasedBy the members whose lease ran then, or when the read came again
   */
  private record Arrival(long deliveredBelow, Round lastRound, BitSet leasedBy) {}

  private static final class Member {
    final Map<RequestKey, Arrival> reads = new LinkedHashMap<>();

    /** By node, the latest of this member's rounds whose answer has reached it. */
    final Map<Integer, Round> answered = new TreeMap<>();

    /** By leader, the tick at which the lease that this member granted ends. */
    final Map<Integer, Long> leaseEnds = new TreeMap<>();

    Round lastRound = Round.NONE;
    long ticks;
  }

  private final Member[] members;
  private final int leaseTicks;
  private final ConfigurationLog changes;
  private final ViolationSink report;
  private final NextSlots next = new NextSlots();
  private long deliveredBelow;

  /**
   * @param leaseTicks 0 without leases
   * @param changes of the group; hears of deliveries before this
   */
  public ConfirmedReads(
      int memberCount, int leaseTicks, ConfigurationLog changes, ViolationSink report) {
    this.members = Stream.generate(Member::new).limit(memberCount + 1L).toArray(Member[]::new);
    this.leaseTicks = leaseTicks;
    this.changes = changes;
    this.report = report;
  }

  @Override
  public void ticked(int node) {
    members[node].ticks++;
  }

  @Override
  public void delivered(int node, Effect.Deliver delivery) {
    next.delivered(node, delivery);
    deliveredBelow = Math.max(deliveredBelow, next.of(node));
  }

  @Override
  public void installed(int node, Effect.Installed installed) {
    next.installed(node, installed);
  }

  @Override
  public void resumed(int node, long nextSlot) {
    next.resumed(node, nextSlot);
  }

  @Override
  public void started(int node, int incarnation) {
    next.started(node);
  }

  @Override
  public void received(int node, int from, Message message) {
    Member member = members[node];
    if (message instanceof Message.Ack ack && ack.round() != 0) {
      member.answered.merge(
          from, new Round(ack.ballot().packed(), ack.round()), ConfirmedReads::later);
    } else if (message instanceof Message.Read(Value query)) {
      Arrival arrival =
          member.reads.computeIfAbsent(
              RequestKey.of(query),
              _ -> new Arrival(deliveredBelow, member.lastRound, new BitSet()));
      for (int other = 1; other < members.length; other++) {
        if (members[other].ticks < members[other].leaseEnds.getOrDefault(node, 0L)) {
          arrival.leasedBy().set(other);
        }
      }
    }
  }

  private static Round later(Round one, Round other) {
    return one.compareTo(other) >= 0 ? one : other;
  }

  @Override
  public void sent(int node, int to, Message message) {
    Member member = members[node];
    switch (message) {
      case Message.Trust trust ->
          member.lastRound =
              later(member.lastRound, new Round(trust.ballot().packed(), trust.round()));
      case Message.Ack ack when ack.pledged() ->
          member.leaseEnds.put(ack.ballot().node(), member.ticks + leaseTicks);
      case Message.HandOver _ -> Stream.of(members).forEach(each -> each.leaseEnds.remove(node));
      case Message.Reply(Value result) -> {
        Arrival arrival = member.reads.get(RequestKey.of(result));
        if (arrival != null) {
          check(node, arrival);
        }
      }
      default -> {}
    }
  }

  private void check(int node, Arrival arrival) {
    if (next.of(node) < arrival.deliveredBelow()) {
      report.violation(
          Invariant.CONFIRMED_READS
              .broken(
                  "node %s answers a read without slot %s, which was delivered before the read arrived"
                      .formatted(node, next.of(node)))
              .by(node)
              .inSlot(next.of(node)));
    }
    Configuration now = changes.knownAt(next.of(node));
    List<Integer> confirming =
        now.acceptors().stream().filter(each -> confirms(each, node, arrival)).toList();
    // After a change, the configuration that counts depends on a slot that only the leader knows.
    if (now.equals(changes.at(0)) && confirming.size() < now.quorums().meetingPhase1()) {
      report.violation(
          Invariant.CONFIRMED_READS
              .broken(
                  "node %s answers a read, but that it led when the read arrived is confirmed only by nodes %s; it needs %s acceptors, itself included, whose lease still ran then or who answer a heartbeat sent after the read arrived"
                      .formatted(node, confirming, now.quorums().meetingPhase1()))
              .by(node)
              .by(confirming));
    }
  }

  private boolean confirms(int member, int leader, Arrival arrival) {
    Round answered = members[leader].answered.getOrDefault(member, Round.NONE);
    return member == leader
        || arrival.leasedBy().get(member)
        || answered.compareTo(arrival.lastRound()) > 0;
  }
}
