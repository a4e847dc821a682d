package io.quorate.fabric.swarm;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.client.RetryIds;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.random.SeededRandom;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Gives the servers of half of the runs some {@link ServerHabit}s, and keeps the hosts' faults
 * within what a fabric promises for such servers. Each habit has random numbers of its own, so a
 * new one changes no run in which it is off. Servers of either half may run under the log's clock.
 */
public final class DrawnServers {

  /** A switch with the slowest looks notices a crash of this length before it feeds the host. */
  static final long SLOWLY_SEEN_NS = 400_000_000;

  /**
   * Habits that keep a proof from most replies: they leave the log, or their matches are unsure.
   */
  private static final Set<ServerHabit> HIDING =
      EnumSet.of(ServerHabit.SHORT_LOG, ServerHabit.QUIET);

  private DrawnServers() {}

  /**
   * Returns the faults with the habits of this seed. A user's service gets none.
   *
   * @param endNs virtual time by which a crash of a host must be over
   */
  public static FaultSchedule add(
      FaultSchedule faults, Fabric fabric, Application application, long seed, long endNs) {
    SeededRandom random = new SeededRandom(seed).split("servers");
    boolean hasHosts =
        fabric.services().stream()
            .anyMatch(each -> each.service().delivery() == Service.Delivery.PACKETS);
    if (!hasHosts || !(RealServer.imitationOf(application) instanceof Protocol protocol)) {
      return faults;
    }
    boolean isPlain = random.nextBoolean();
    Set<ServerHabit> habits = EnumSet.noneOf(ServerHabit.class);
    for (ServerHabit habit : ServerHabit.values()) {
      boolean isClock = habit == ServerHabit.DETERMINISTIC;
      SeededRandom own =
          isClock ? new SeededRandom(seed).split("ticks") : random.split(habit.word());
      if ((isClock || !isPlain)
          && own.nextInt(oneIn(habit)) == 0
          && suits(habit, protocol, habits)
          && !(application instanceof RealServer && habit.breaksConditions())) {
        habits.add(habit);
      }
    }
    FaultSchedule drawn =
        EnumSet.of(ServerHabit.DETERMINISTIC).containsAll(habits)
            ? faults
            : FaultSchedule.inOrder(bearable(faults.faults(), habits, endNs));
    return with(habits, drawn);
  }

  /** Returns the faults with servers that run under the log's clock. */
  public static FaultSchedule deterministic(FaultSchedule faults) {
    return with(EnumSet.of(ServerHabit.DETERMINISTIC), faults);
  }

  /** Returns the faults with {@link ServerHabit#ODD_STREAMS} on three of four seeds. */
  public static FaultSchedule ofStreams(FaultSchedule faults, long seed) {
    return new SeededRandom(seed).split("odd streams").nextInt(oneIn(ServerHabit.ODD_STREAMS)) == 0
        ? faults
        : with(EnumSet.of(ServerHabit.ODD_STREAMS), faults);
  }

  /** Returns the faults with servers that have these habits too. */
  public static FaultSchedule with(Set<ServerHabit> habits, FaultSchedule faults) {
    List<TimedFault> all = new ArrayList<>();
    habits.stream()
        .filter(habit -> !ServerHabit.in(faults).contains(habit))
        .forEach(habit -> all.add(new TimedFault(0, 0, new Fault.Servers(habit))));
    if (all.isEmpty()) {
      return faults;
    }
    all.addAll(faults.faults());
    return FaultSchedule.inOrder(all);
  }

  private static int oneIn(ServerHabit habit) {
    return switch (habit) {
      case OWN, UNSAVED, SHORT_LOG, LATE, STRAY -> 2;
      case SLOW_LOOKS,
          SLOW,
          QUIET,
          GREETING,
          TRAILER,
          KEPT_SOCKET,
          CONNECTED,
          BATCHES,
          ODD_STREAMS ->
          4;
      case CLOCK, RANDOM, KEPT_FILES, NO_QUICK_CHECK -> 6;
      case DETERMINISTIC,
          ON_DISK,
          IMAGES,
          DAMAGED_IMAGES,
          FATAL_REQUESTS,
          UNLIMITED_LOG,
          SLOW_IMAGES,
          BAD_DISK ->
          8;
    };
  }

  /** True if the protocol's clients can cope with the habit, beside those drawn before it. */
  private static boolean suits(ServerHabit habit, Protocol protocol, Set<ServerHabit> others) {
    return switch (habit) {
      case OWN, UNSAVED, SHORT_LOG, SLOW_LOOKS, SLOW, KEPT_SOCKET, BATCHES, DETERMINISTIC -> true;
      // Each request without a reply costs a look.
      case QUIET -> protocol == Protocol.KEY_VALUE && !others.contains(ServerHabit.SLOW_LOOKS);
      case CONNECTED, NO_QUICK_CHECK -> !others.contains(ServerHabit.SLOW_LOOKS);
      // Without an id, hosts that are fed again could give a client an old late reply once more.
      case LATE -> !others.contains(ServerHabit.SLOW_LOOKS) && RetryIds.of(protocol) != null;
      case GREETING, TRAILER -> protocol == Protocol.KEY_VALUE;
      case CLOCK, RANDOM, KEPT_FILES ->
          protocol == Protocol.KEY_VALUE
              && others.stream()
                  .noneMatch(each -> each.breaksConditions() || HIDING.contains(each));
      case ODD_STREAMS -> false; // It is drawn by itself, for aimed runs too.
      case ON_DISK, IMAGES, DAMAGED_IMAGES, FATAL_REQUESTS, UNLIMITED_LOG, SLOW_IMAGES, BAD_DISK ->
          false; // See LastingService.
      case STRAY ->
          (protocol.hasStreams()
                  || (protocol == Protocol.KEY_VALUE && others.contains(ServerHabit.DETERMINISTIC)))
              && others.stream().noneMatch(ServerHabit::breaksConditions);
    };
  }

  /**
   * A server with habits may be late to come back, or never, so only one host reboots. A crash is
   * made so long that slow looks see it, or left out. So is a reboot while one host may count
   * alone, since nothing checks that one: before slow looks have let all begin, or with random
   * replies, for which hosts are kept out without any fault.
   */
  private static List<TimedFault> bearable(
      List<TimedFault> faults, Set<ServerHabit> habits, long endNs) {
    List<TimedFault> kept = new ArrayList<>();
    Fault rebooted = null;
    for (TimedFault each : faults) {
      if (each.fault() instanceof Fault.HostReboot) {
        rebooted = rebooted == null ? each.fault() : rebooted;
        boolean isEarly = habits.contains(ServerHabit.SLOW_LOOKS) && each.atNs() < SLOWLY_SEEN_NS;
        if (each.fault().equals(rebooted) && !isEarly && !habits.contains(ServerHabit.RANDOM)) {
          kept.add(each);
        }
      } else if (each.fault() instanceof Fault.HostCrash
          && habits.contains(ServerHabit.SLOW_LOOKS)) {
        if (each.atNs() + SLOWLY_SEEN_NS <= endNs) {
          kept.add(each.lasting(Math.max(each.durationNs(), SLOWLY_SEEN_NS)));
        }
      } else {
        kept.add(each);
      }
    }
    return kept;
  }
}
