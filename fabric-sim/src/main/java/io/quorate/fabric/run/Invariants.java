package io.quorate.fabric.run;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Reads;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.observe.Agreement;
import io.quorate.fabric.observe.DeliveryOrder;
import io.quorate.fabric.observe.Observer;
import io.quorate.fabric.observe.ViolationSink;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Lease;
import io.quorate.paxos.machine.Sessions;
import io.quorate.sim.Excuse;
import io.quorate.sim.invariant.Activation;
import io.quorate.sim.invariant.AnsweredOnce;
import io.quorate.sim.invariant.BoundedMemory;
import io.quorate.sim.invariant.ChosenValues;
import io.quorate.sim.invariant.ConfigurationLog;
import io.quorate.sim.invariant.ConfirmedReads;
import io.quorate.sim.invariant.CurrentReads;
import io.quorate.sim.invariant.DecisionsKept;
import io.quorate.sim.invariant.EqualCheckpoints;
import io.quorate.sim.invariant.FreshReads;
import io.quorate.sim.invariant.HandOvers;
import io.quorate.sim.invariant.LeaderVotes;
import io.quorate.sim.invariant.LeaseRules;
import io.quorate.sim.invariant.LogOrder;
import io.quorate.sim.invariant.LostDisks;
import io.quorate.sim.invariant.Observers;
import io.quorate.sim.invariant.Promises;
import io.quorate.sim.invariant.RecoverySilence;
import io.quorate.sim.invariant.SessionsKept;
import io.quorate.sim.invariant.StaleIncarnationRules;
import io.quorate.sim.invariant.StoredFirst;
import io.quorate.sim.invariant.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** The invariants that every run is held to. */
final class Invariants {

  private final AnsweredOnce answeredOnce;
  private final RecoverySilence recovery;
  private final Observer all;

  /**
   * @param group whose replicas are watched
   * @param ofHosts those that watch the service hosts
   * @param naming tells requests apart by their datagrams and those of their answers
   * @param chosen is told when a value is chosen
   * @param logOrder sees what they see
   * @param excuses gives the excuse that certain faults of the run are
   * @param isPaxos false if the members run another protocol, of which nothing is known but what it
   *     decides
   */
  Invariants(
      PaxosGroup group,
      List<Observer> ofHosts,
      ViolationSink report,
      Function<byte[], String> naming,
      ChosenValues.Listener chosen,
      LogOrder logOrder,
      Function<Predicate<Fault>, Excuse> excuses,
      boolean isPaxos) {
    answeredOnce = new AnsweredOnce(report, naming);
    ConfigurationLog changes = new ConfigurationLog(group.initial(), group.windowSlots(), report);
    recovery = new RecoverySilence(changes, report);
    List<Observer> each =
        new ArrayList<>(
            List.of(
                new Agreement(report),
                new DeliveryOrder(report),
                new Validity(report),
                answeredOnce,
                logOrder));
    each.addAll(ofHosts);
    if (isPaxos) {
      each.addAll(ofPaxos(group, chosen, excuses, changes, report));
    } else {
      each.add(new CurrentReads(report));
    }
    all = new Observers(each);
  }

  private List<Observer> ofPaxos(
      PaxosGroup group,
      ChosenValues.Listener chosen,
      Function<Predicate<Fault>, Excuse> excuses,
      ConfigurationLog changes,
      ViolationSink report) {
    List<Observer> each =
        new ArrayList<>(
            List.of(
                changes,
                new Promises(report),
                recovery,
                new ChosenValues(changes, report, chosen),
                new Activation(changes, report),
                new BoundedMemory(group.windowSlots(), changes, report),
                new SessionsKept(group.limits().sessionsMax(), Sessions.LEAP_MAX, report),
                handOvers(group, excuses.apply(Invariants::allowsHandOvers), report)));
    if (group.durability() == Durability.DURABLE) {
      Ballot initial = new Ballot(0, group.members().indexOf(group.leader()) + 1);
      each.add(new EqualCheckpoints(report));
      each.add(new DecisionsKept(report));
      each.add(new StoredFirst(group.members().size(), initial, report));
      each.add(new LostDisks(changes, report));
    }
    if (group.durability() == Durability.VOLATILE) {
      each.add(new StaleIncarnationRules(changes, report));
      each.add(new LeaderVotes(changes, new Observers(each)));
    }
    if (group.reads().path() != Reads.Path.LOG) {
      each.add(new FreshReads(report));
      Excuse badClock = excuses.apply(fault -> isBeyondBounds(fault, group.reads().lease()));
      ViolationSink withGoodClocks =
          breach -> {
            if (!badClock.holds()) {
              report.violation(breach);
            }
          };
      each.add(
          new ConfirmedReads(
              group.members().size(), group.reads().lease().ticks(), changes, withGoodClocks));
    }
    if (group.reads().lease().isOn()) {
      each.add(new LeaseRules(group.members().size(), group.reads().lease().ticks(), report));
    }
    return each;
  }

  /** Beyond the bound of a lease, only a read that is stale counts as a violation. */
  private static boolean isBeyondBounds(Fault fault, Lease lease) {
    double drift = (lease.driftPpm() + 1) / 1e6;
    return lease.isOn()
        && (fault instanceof Fault.ClockJump
            || (fault instanceof Fault.ClockRate(_, double rate) && Math.abs(rate - 1) > drift));
  }

  /** A leader may hand over at any time if that is requested, or if a change may remove it. */
  private static boolean allowsHandOvers(Fault fault) {
    return fault instanceof Fault.HandOver || fault instanceof Fault.Reconfigure;
  }

  private static HandOvers handOvers(PaxosGroup group, Excuse requested, ViolationSink report) {
    int preferred = group.members().indexOf(group.leader()) + 1;
    // The first heartbeat is sent at once, so one more is due; it may be about to be sent.
    int heartbeats = group.handBackTicks() / group.heartbeatTicks();
    return new HandOvers(
        group.members().size(),
        group.handBackTicks() == 0 ? 0 : preferred,
        () -> requested.holds() ? HandOvers.ANY_TIME : heartbeats,
        report);
  }

  Observer all() {
    return all;
  }

  /** Tracks members that lost their state, and their recovery. */
  RecoverySilence recovery() {
    return recovery;
  }

  /** Answers that clients were given beyond what they asked. */
  long answeredTooOften() {
    return answeredOnce.answeredTooOften();
  }
}
