package io.quorate.sim.hosts;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.ServiceHosts;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.RestartStatus;
import io.quorate.sim.SimulatedInstance;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Injects two kinds of event at random times in a simulation: restarts of all servers from saved
 * files, and failed disk syncs. Also simulates the operator's commands for those restarts.
 */
final class Maintenance {
  private static final int EVENTS_MAX = 3;
  private static final int HELD_ONE_IN = 3;
  private static final int CANCELLED_ONE_IN = 8;
  private static final long OPERATOR_NS = 50_000_000;

  /** The approximate duration of a restart of all servers from saved files. */
  private static final long RESTART_NS = 400_000_000;

  /**
   * The switches cancel a restart of the servers that has stalled for this number of reply
   * timeouts.
   */
  private static final int ABANDONED_PATIENCES = 30;

  private final Surroundings context;
  private final int serviceIndex;
  private final long abandonedNs;
  private final SeededRandom random;

  /**
   * The switches whose processes the simulated operator has already restarted. The set ensures that
   * each switch is restarted only once while all servers restart from their saved files.
   */
  private final Set<String> startedAgain = new TreeSet<>();

  private boolean wasAnyHeld;

  private Maintenance(Surroundings context, Fabric fabric, int serviceIndex) {
    this.context = context;
    this.serviceIndex = serviceIndex;
    this.abandonedNs = ABANDONED_PATIENCES * ServiceHosts.patienceNs(fabric.group());
    this.random = new SeededRandom(context.seed()).split("maintenance/" + serviceIndex);
  }

  static void plan(Surroundings context, Fabric fabric, int serviceIndex) {
    Maintenance events = new Maintenance(context, fabric, serviceIndex);
    if (context.habits().contains(ServerHabit.RESTARTS)
        && context.application() instanceof Protocol) {
      events.draw(events::restart);
      context.simulator().after(OPERATOR_NS, events::attend);
    }
    if (context.habits().contains(ServerHabit.FAILED_SYNCS)) {
      events.draw(events::failSyncs);
    }
  }

  /**
   * Schedules the given action, such as a restart of the servers, at a few random times in the run.
   * About half of the times are just before a fault, so that the action and the fault overlap.
   */
  private void draw(Runnable event) {
    List<TimedFault> faults =
        context.schedule().faults().stream()
            .filter(each -> each.atNs() > 0 && each.atNs() < context.durationNs())
            .toList();
    for (int left = 1 + random.nextInt(EVENTS_MAX); left > 0; left--) {
      long atNs =
          faults.isEmpty() || random.nextBoolean()
              ? random.nextLong(context.durationNs())
              : faults.get(random.nextInt(faults.size())).atNs() - random.nextLong(RESTART_NS);
      context.simulator().after(Math.max(1, atNs), event);
    }
  }

  private List<SimulatedInstance> running() {
    return context.fabric().members(serviceIndex).stream()
        .filter(SimulatedInstance::isRunning)
        .toList();
  }

  /** Makes the next disk sync fail on every running switch, as if the switches shared one disk. */
  private void failSyncs() {
    running()
        .forEach(
            each -> each.failNextSync(() -> context.setbacks().add(context.simulator().nowNs())));
  }

  private void restart() {
    boolean isHeld = random.nextInt(HELD_ONE_IN) == 0;
    wasAnyHeld |= isHeld;
    order(isHeld ? RestartOrder.AT_NEXT_START : RestartOrder.NOW);
    if (random.nextInt(CANCELLED_ONE_IN) == 0) {
      context.simulator().after(1 + random.nextLong(RESTART_NS), () -> order(RestartOrder.CANCEL));
    }
  }

  private void order(RestartOrder order) {
    List<SimulatedInstance> fit =
        running().stream()
            .filter(each ->
                each.hosts().stream().anyMatch(host -> host.state() == HostStatus.State.IN_STEP))
            .toList();
    if (!fit.isEmpty()) {
      fit.get(random.nextInt(fit.size())).restartServers(order);
      // Give the service more time to recover before the run counts as stuck. Faults may delay the
      // command to restart the servers, and then the command and a duplicate may each time out.
      context.setbacks().add(context.durationNs() + 2 * abandonedNs);
    }
  }

  /**
   * Simulates the operator's {@code live up} after a {@code live stop}. The stop has saved the
   * servers' files, and new servers start from those files only once each switch has restarted.
   */
  private void attend() {
    for (SimulatedInstance each : running()) {
      LogStatus log = each.logStatus();
      RestartStatus restart = log == null ? null : log.restart();
      if (restart == null || restart.stage() != RestartStatus.Stage.STARTING) {
        startedAgain.remove(each.name());
      } else if (wasAnyHeld && startedAgain.add(each.name())) {
        var _ = each.restartProcess();
      }
    }
    context.simulator().after(OPERATOR_NS, this::attend);
  }
}
