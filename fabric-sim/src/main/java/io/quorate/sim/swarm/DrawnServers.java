package io.quorate.sim.swarm;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.Spared;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Gives the servers of half of the runs some {@link ServerHabit}s. Each habit has random numbers of
 * its own, so a new one changes no run in which it is off. Servers of either half may run under the
 * log's clock, or have a small socket or a full disk.
 */
public final class DrawnServers {

  private DrawnServers() {}

  /**
   * Returns the faults with the habits of this seed.
   *
   * @param endNs virtual time by which further faults must be over
   */
  public static FaultSchedule add(
      FaultSchedule faults, Fabric fabric, Application application, long seed, long endNs) {
    SeededRandom random = new SeededRandom(seed).split("servers");
    boolean hasHosts =
        fabric.services().stream()
            .anyMatch(each -> each.service().delivery() == Service.Delivery.PACKETS);
    if (!hasHosts || Spared.HOSTS_OF_A_USERS_PROTOCOL.when(fabric.ownProtocol() != null)) {
      return faults;
    }
    boolean isPlain = random.nextBoolean();
    Set<ServerHabit> habits = EnumSet.noneOf(ServerHabit.class);
    for (ServerHabit habit : ServerHabit.values()) {
      boolean isClock = habit == ServerHabit.DETERMINISTIC;
      SeededRandom own =
          isClock ? new SeededRandom(seed).split("ticks") : random.split(habit.word());
      boolean isOfMachine = habit == ServerHabit.FULL_DISK || habit == ServerHabit.SMALL_SOCKET;
      if ((isClock || isOfMachine || !isPlain)
          && own.nextInt(oneIn(habit)) == 0
          && suits(habit, application, habits)) {
        habits.add(habit);
      }
    }
    boolean hasSteps =
        habits.contains(ServerHabit.DETERMINISTIC)
            || application.hasStreams()
            || application instanceof RealServer;
    List<TimedFault> all = new ArrayList<>(faults.faults());
    if (!Spared.DISORDER_ON_HOST_LINKS.when(!hasSteps)) {
      all.addAll(new HostFaults(fabric, random.split("links"), 0, endNs).disorderBeside(all));
    }
    if (habits.contains(ServerHabit.WRONG_REPLAY)) {
      all.addAll(new HostFaults(fabric, random.split("replays"), 0, endNs).replaysBeside(all));
    }
    return with(habits, FaultSchedule.inOrder(all));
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
          ODD_STREAMS,
          RARE_TRAILER ->
          4;
      case WRONG_REPLAY, REFUSED_WRITES, DROPPED_WRITES, FULL_DISK, SMALL_SOCKET -> 3;
      case CLOCK, RANDOM, KEPT_FILES, NO_QUICK_CHECK -> 6;
      case DETERMINISTIC,
          ON_DISK,
          IMAGES,
          DAMAGED_IMAGES,
          FATAL_REQUESTS,
          UNLIMITED_LOG,
          SLOW_IMAGES,
          BAD_DISK,
          RESTARTS,
          FAILED_SYNCS ->
          8;
    };
  }

  /** True if the application's servers can have the habit, beside those drawn before it. */
  private static boolean suits(
      ServerHabit habit, Application application, Set<ServerHabit> others) {
    boolean isKeyValue = application == Protocol.KEY_VALUE;
    boolean isOurs = !Spared.CHANGES_TO_USERS_SERVICES.when(!(application instanceof Protocol));
    return switch (habit) {
      case OWN,
          UNSAVED,
          SHORT_LOG,
          SLOW_LOOKS,
          SLOW,
          KEPT_SOCKET,
          NO_QUICK_CHECK,
          CONNECTED,
          FULL_DISK,
          SMALL_SOCKET ->
          true;
      case BATCHES, DETERMINISTIC, LATE, CLOCK, KEPT_FILES -> isOurs;
      case WRONG_REPLAY -> isOurs && !application.hasStreams();
      case QUIET ->
          !Spared.REPLIES_OUTSIDE_THE_PROTOCOL.when(
              !isKeyValue && application != Protocol.MEMCACHED);
      case GREETING, TRAILER, RARE_TRAILER, RANDOM ->
          !Spared.REPLIES_OUTSIDE_THE_PROTOCOL.when(!isKeyValue);
      case ODD_STREAMS -> false; // It is drawn by itself, for aimed runs too.
      case ON_DISK,
          IMAGES,
          DAMAGED_IMAGES,
          FATAL_REQUESTS,
          UNLIMITED_LOG,
          SLOW_IMAGES,
          BAD_DISK,
          RESTARTS,
          FAILED_SYNCS ->
          false; // See LastingService.
      case REFUSED_WRITES, DROPPED_WRITES -> false; // See RefusingHost.
      case STRAY ->
          application == Protocol.REDIS
              || (isKeyValue && others.contains(ServerHabit.DETERMINISTIC));
    };
  }
}
