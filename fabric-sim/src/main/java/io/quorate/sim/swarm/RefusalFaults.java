package io.quorate.sim.swarm;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Switch;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import java.util.ArrayList;
import java.util.List;

/**
 * Draws the faults around a write that one host refuses. In each round, faults first keep the
 * refusal from being outvoted or noticed. Then all other hosts fall silent, and clients read the
 * key. The other hosts are called witnesses.
 */
public final class RefusalFaults {

  /** The usual length of a round, in reply timeouts. */
  public static final int ROUND_TIMEOUTS = 18;

  private static final int EXTRA_ONE_IN = 6;

  /** Late witnesses get further rounds, because they seldom answer at the right moment. */
  private static final int LATE_ONE_IN = 6;

  /** A moment is up to half a reply timeout, or half of that, and so on. */
  private static final int MOMENT_SCALES = 8;

  private static final long STEP_NS = 10_000;

  /** When a round's write and the reads of its key are to be sent, and when the round is over. */
  public record Round(long writeNs, List<Long> readsNs, long endNs) {}

  private enum Plot {
    /** The refusing host and one witness are left, and differ. */
    TIE,
    /** The witnesses give the reply, and fall silent at once. */
    WITNESSES_END,
    /** The refusal does not reach the edge. */
    LOST_VOTE,
    /** The write waits at the witnesses, which answer long after the refusing host. */
    WITNESSES_LATE,
    /** One witness runs the write. The refusing host comes back, and replays or catches up. */
    REFUSER_LATE,
    /** The witnesses run the write late, lose their replies, and stay to vote. */
    UNSEEN_WITNESSES
  }

  private final Fabric service;
  private final Host refuser;
  private final List<Host> witnesses;
  private final SeededRandom random;
  private final long timeoutNs;
  private final List<TimedFault> faults = new ArrayList<>();

  /** The one member that this round may silence, so that Paxos goes on. */
  private String victim = "";

  /**
   * @param hosts all hosts that vote
   * @param timeoutNs the reply timeout
   */
  public RefusalFaults(
      Fabric service, Host refuser, List<Host> hosts, SeededRandom random, long timeoutNs) {
    this.service = service;
    this.refuser = refuser;
    this.witnesses = hosts.stream().filter(each -> !each.equals(refuser)).toList();
    this.random = random;
    this.timeoutNs = timeoutNs;
  }

  /** The faults that begin before this time. None lasts beyond it. */
  public List<TimedFault> before(long endNs) {
    return faults.stream()
        .filter(each -> each.atNs() < endNs)
        .map(each -> each.lasting(Math.min(each.durationNs(), endNs - each.atNs())))
        .toList();
  }

  /** Adds a round in which this client host sends the write. */
  public Round addRound(long startNs, Host writer) {
    long writeNs = startNs + timeouts(4, 5);
    victim = pick(witnesses).attachedTo();
    Plot plot =
        random.nextInt(LATE_ONE_IN) == 0 ? Plot.WITNESSES_LATE : pick(List.of(Plot.values()));
    long overNs = addPlot(plot, writeNs, writer);
    addExtras(writeNs, writer);
    long aloneNs = overNs + (random.nextInt(3) > 0 ? momentNs() : timeouts(0, 4));
    long healedNs = aloneNs + timeouts(4, 6);
    if (plot != Plot.UNSEEN_WITNESSES) {
      silence(witnesses, aloneNs, healedNs);
    }
    long endNs = healedNs + timeouts(4, 6);
    List<Long> readsNs =
        List.of(
            aloneNs + momentNs(),
            aloneNs + timeouts(2, 4),
            healedNs + timeouts(0, 2),
            endNs - timeoutNs);
    return new Round(writeNs, readsNs, endNs);
  }

  /**
   * Adds a round in which the refusing host's link loses the refusal, and its state may be copied.
   * A witness is away for long, and clients read the key only after that witness is back.
   */
  public Round addRoundOfCopies(long startNs) {
    long writeNs = startNs + timeouts(1, 2);
    add(
        writeNs - momentNs(),
        writeNs + timeouts(1, 2),
        new Fault.Partition(List.of(refuser.name()), List.of(refuser.attachedTo()), true));
    long backNs = writeNs + timeouts(14, 20);
    add(writeNs + timeouts(2, 10), backNs, new Fault.HostCrash(pick(witnesses).name()));
    long endNs = backNs + timeouts(14, 18);
    return new Round(writeNs, List.of(endNs - 2 * timeoutNs, endNs - timeoutNs), endNs);
  }

  /** Returns the time from which the witnesses may fall silent. */
  private long addPlot(Plot plot, long writeNs, Host writer) {
    Host one = pick(witnesses);
    List<Host> rest = witnesses.stream().filter(each -> !each.equals(one)).toList();
    long longBeforeNs = writeNs - timeouts(2, 4);
    long justBeforeNs = writeNs - momentNs();
    return switch (plot) {
      case TIE -> {
        long overNs = writeNs + timeouts(1, 3);
        silence(rest, random.nextInt(3) > 0 ? longBeforeNs : justBeforeNs, overNs);
        slowDown(random.nextBoolean() ? one : refuser, justBeforeNs, overNs);
        yield overNs + timeouts(0, 2);
      }
      case WITNESSES_END -> writeNs + momentNs();
      case LOST_VOTE -> loseVote(justBeforeNs, writeNs, writer);
      case WITNESSES_LATE -> {
        boolean replays = random.nextBoolean();
        long overNs = writeNs + (replays ? timeouts(4, 6) : timeouts(1, 4));
        stall(witnesses, justBeforeNs, overNs);
        if (replays) {
          add(justBeforeNs, writeNs + momentNs(), new Fault.HostCrash(refuser.name()));
        }
        yield overNs + timeouts(0, 1);
      }
      case REFUSER_LATE -> {
        victim = one.attachedTo();
        long backNs = random.nextBoolean() ? justBeforeNs : writeNs + momentNs();
        silence(rest, longBeforeNs, writeNs + timeouts(2, 6));
        add(longBeforeNs, backNs, stop(refuser));
        if (random.nextBoolean()) {
          slowDown(one, justBeforeNs, writeNs + timeoutNs);
        }
        yield writeNs + (random.nextBoolean() ? momentNs() : timeouts(0, 2));
      }
      case UNSEEN_WITNESSES -> {
        long backNs = writeNs + timeouts(1, 3);
        for (Host each : witnesses) {
          add(longBeforeNs, backNs, new Fault.HostPause(each.name()));
          add(
              writeNs,
              backNs + momentNs(),
              new Fault.Partition(List.of(each.name()), List.of(each.attachedTo()), true));
        }
        yield backNs + timeouts(2, 4);
      }
    };
  }

  /** Returns when the loss is over. */
  private long loseVote(long fromNs, long writeNs, Host writer) {
    long toNs = writeNs + timeouts(0, 1) + momentNs();
    String member = refuser.attachedTo();
    List<String> others =
        service.switches().stream().map(Switch::name).filter(e -> !e.equals(member)).toList();
    switch (random.nextInt(4)) {
      case 0 -> add(fromNs, toNs, new Fault.Loss(linkOf(refuser), 0.5));
      case 1 -> {
        slowDown(refuser, fromNs, toNs);
        restart(writer.attachedTo(), writeNs + momentNs());
      }
      default -> add(fromNs, toNs, new Fault.Partition(List.of(member), others, true));
    }
    return toNs;
  }

  /** Faults that may go with any plot. */
  private void addExtras(long writeNs, Host writer) {
    for (String each : List.of(writer.attachedTo(), refuser.attachedTo(), victim, victim)) {
      if (hasExtra()) {
        restart(each, writeNs + momentNs());
      }
    }
    if (hasExtra()) {
      long atNs = writeNs + timeouts(0, 3);
      add(atNs, atNs, new Fault.HostReboot(refuser.name()));
    }
    if (hasExtra()) {
      Fault loss = new Fault.Loss(linkOf(pick(witnesses)), 0.5);
      add(writeNs - momentNs(), writeNs + timeouts(0, 2), loss);
    }
    for (String each : List.of(refuser.attachedTo(), victim)) {
      if (hasExtra()) {
        add(writeNs - momentNs(), writeNs + timeouts(1, 4), lag(each));
      }
    }
  }

  private boolean hasExtra() {
    return random.nextInt(EXTRA_ONE_IN) == 0;
  }

  /** The member learns late what the others have ordered. */
  private Fault lag(String member) {
    List<String> others =
        service.group().members().stream().filter(e -> !e.equals(member)).toList();
    return new Fault.Messages(
        FrameHarm.HOLD, Fault.Messages.EVERY, new Fault.Partition(others, List.of(member), true));
  }

  private void restart(String node, long atNs) {
    if (service.group().members().contains(node) && random.nextBoolean()) {
      add(atNs, atNs, new Fault.Reboot(node));
    } else {
      add(atNs, atNs + momentNs(), new Fault.Crash(node));
    }
  }

  /** The hosts give no reply in this time, and some of them end. */
  private void silence(List<Host> hosts, long fromNs, long toNs) {
    boolean isMemberOut = mayLoseVictim(hosts) && random.nextBoolean();
    if (isMemberOut) {
      add(fromNs, toNs, random.nextBoolean() ? new Fault.Pause(victim) : new Fault.Crash(victim));
    }
    hosts.stream()
        .filter(each -> !(isMemberOut && each.attachedTo().equals(victim)))
        .forEach(each -> add(fromNs, toNs, stop(each)));
  }

  /** The hosts answer afterwards what was ordered in this time. */
  private void stall(List<Host> hosts, long fromNs, long toNs) {
    boolean isMemberLate = mayLoseVictim(hosts) && random.nextBoolean();
    if (isMemberLate) {
      add(fromNs, toNs, random.nextBoolean() ? new Fault.Pause(victim) : lag(victim));
    }
    hosts.stream()
        .filter(each -> !(isMemberLate && each.attachedTo().equals(victim)))
        .forEach(each -> add(fromNs, toNs, new Fault.HostPause(each.name())));
  }

  /** True if all hosts of the victim are among these. */
  private boolean mayLoseVictim(List<Host> hosts) {
    return !victim.equals(refuser.attachedTo())
        && witnesses.stream().filter(e -> e.attachedTo().equals(victim)).allMatch(hosts::contains);
  }

  private Fault stop(Host host) {
    return switch (random.nextInt(5)) {
      case 0, 1 -> new Fault.HostCrash(host.name());
      case 2 -> new Fault.Delay(linkOf(host), timeouts(2, 4));
      default -> new Fault.HostPause(host.name());
    };
  }

  private void slowDown(Host host, long fromNs, long toNs) {
    add(fromNs, toNs, new Fault.Delay(linkOf(host), momentNs()));
  }

  private String linkOf(Host host) {
    return pick(Targets.links(service, host)).name();
  }

  private void add(long fromNs, long toNs, Fault fault) {
    faults.add(new TimedFault(fromNs, toNs - fromNs, fault));
  }

  private long timeouts(int least, int most) {
    return rounded(least * timeoutNs + random.nextLong((most - least) * timeoutNs));
  }

  private long momentNs() {
    long scaleNs = timeoutNs >> (2 + random.nextInt(MOMENT_SCALES));
    return rounded(scaleNs + random.nextLong(scaleNs));
  }

  /** So that schedules read well. */
  private static long rounded(long ns) {
    return ns - ns % STEP_NS;
  }

  private <T> T pick(List<T> among) {
    return among.get(random.nextInt(among.size()));
  }
}
