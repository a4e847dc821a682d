package io.quorate.fabric.run;

import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.client.RetryIds;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.scenario.DiskTolerance;
import io.quorate.fabric.scenario.Spared;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.sim.SimulatedKeeper;
import io.quorate.sim.WallClocks;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Derives from a scenario what a live fabric takes as options for its service hosts. */
final class HostSettings {

  private static final int SHORT_LOG_SLOTS = 4;
  private static final int LOG_BYTES_PER_SLOT = 1 << 12;

  /** A log must hold more than the segments that an edge may have under way. */
  private static final int STREAM_LOG_BYTES_MIN = 1 << 18;

  /** A short log with images, for streams and long requests. */
  private static final int IMAGE_LOG_BYTES = 1 << 17;

  /** Half of this holds all short requests that come while one client retries. */
  private static final int RETRY_LOG_BYTES = 1 << 18;

  private HostSettings() {}

  static SimulatedKeeper.Settings of(
      Scenario scenario, Set<ServerHabit> habits, WallClocks clocks) {
    return new SimulatedKeeper.Settings(
        logBytes(scenario, habits),
        RetryIds.of(scenario.application()),
        habits,
        habits.contains(ServerHabit.DETERMINISTIC) ? clocks : null,
        scenario.application().hasStreams(),
        habits.contains(ServerHabit.BAD_DISK) ? memberWithBadDisk(scenario) : "");
  }

  /**
   * True if the log has the size of the habit {@code short-log}, which a small window gives too.
   */
  static boolean hasShortLog(Scenario scenario, Set<ServerHabit> habits) {
    Set<ServerHabit> withShortLog = EnumSet.of(ServerHabit.SHORT_LOG);
    withShortLog.addAll(habits);
    long bytes = logBytes(scenario, habits);
    return bytes < HostSetup.LOG_BYTES_DEFAULT && bytes <= logBytes(scenario, withShortLog);
  }

  /**
   * Short requests get a log in proportion to the window, so that a campaign which draws a small
   * window also fills the log and saves hosts.
   */
  private static long logBytes(Scenario scenario, Set<ServerHabit> habits) {
    if (RetryIds.of(scenario.application()) != null) {
      return habits.containsAll(EnumSet.of(ServerHabit.SHORT_LOG, ServerHabit.IMAGES))
              && !Spared.RETRIES_BEYOND_REACH.when(mayRetryAfterMuchLog(scenario))
          ? RETRY_LOG_BYTES
          : HostSetup.LOG_BYTES_DEFAULT;
    }
    Application spoken = RealServer.spokenBy(scenario.application(), 1);
    boolean areShort =
        (spoken == Protocol.KEY_VALUE || spoken == Protocol.REDIS)
            && scenario.workload().valueBytes() == 0;
    long streamBytes = habits.contains(ServerHabit.IMAGES) ? IMAGE_LOG_BYTES : STREAM_LOG_BYTES_MIN;
    long leastBytes = scenario.application().hasStreams() ? streamBytes : 0;
    long slots =
        habits.contains(ServerHabit.SHORT_LOG)
            ? SHORT_LOG_SLOTS
            : scenario.fabric().group().windowSlots();
    long otherBytes =
        habits.containsAll(EnumSet.of(ServerHabit.SHORT_LOG, ServerHabit.IMAGES))
            ? IMAGE_LOG_BYTES
            : HostSetup.LOG_BYTES_DEFAULT;
    return areShort ? Math.max(leastBytes, LOG_BYTES_PER_SLOT * slots) : otherBytes;
  }

  /** A fault other than a power cut may hold a retry back while other clients fill the log. */
  private static boolean mayRetryAfterMuchLog(Scenario scenario) {
    return scenario.workload().valueBytes() > 0
        || !scenario.faults().faults().stream()
            .map(TimedFault::fault)
            .allMatch(each ->
                each instanceof Fault.Servers
                    || each instanceof Fault.Crash
                    || each instanceof Fault.DiskLost);
  }

  /** The seed chooses a member whose disk the group can do without, if there is such a member. */
  private static String memberWithBadDisk(Scenario scenario) {
    List<String> spare = DiskTolerance.dispensable(scenario.fabric(), scenario.faults().faults());
    List<String> members = spare.isEmpty() ? scenario.fabric().group().members() : spare;
    return members.get(Math.floorMod(scenario.seed(), members.size()));
  }
}
