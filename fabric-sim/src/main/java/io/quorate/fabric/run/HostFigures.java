package io.quorate.fabric.run;

import io.quorate.fabric.client.ClientProcesses;
import io.quorate.fabric.fault.ServerHabit;
import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.supervision.HostStatus.State;
import io.quorate.sim.hosts.ClockedHosts;
import io.quorate.sim.hosts.HostsRun;
import io.quorate.sim.hosts.StreamsRun;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Adds the counts of one service's hosts and connections to the figures of a run. */
record HostFigures(Map<Figure, Long> figures) {

  void add(HostsRun hosts, Set<ServerHabit> habits) {
    figures.merge(Figure.HOST_PACKETS, hosts.packets(), Math::max);
    add(Figure.HOSTS_GIVEN_UP, hosts.count(State.GIVEN_UP));
    addIfAny(
        hosts.breaksConditions() ? Figure.HOSTS_KEPT_OUT : Figure.HEALTHY_HOSTS_KEPT_OUT,
        hosts.count(State.KEPT_OUT));
    add(Figure.HOSTS_NOT_SERVED, hosts.notServed());
    add(Figure.HOSTS_OUTVOTED, hosts.count(Kind.CONTRADICTED));
    add(Figure.HOSTS_RESTARTED, hosts.count(Kind.RESTARTED));
    add(Figure.HOSTS_MISSED, hosts.count(Kind.MISSED));
    add(Figure.HOSTS_SILENT, hosts.count(Kind.SILENT));
    add(Figure.HOSTS_BACK, hosts.count(Kind.BACK));
    add(Figure.HOSTS_SAVED, hosts.count(Kind.SAVED));
    addIfAny(Figure.PROPOSED_VIEWS, hosts.proposedViews());
    if (hosts.clocked != null) {
      add(hosts.clocked, habits);
    }
    if (habits.contains(ServerHabit.DAMAGED_IMAGES) || habits.contains(ServerHabit.BAD_DISK)) {
      add(Figure.IMAGES_REFUSED, hosts.refusedImages());
    }
  }

  private void add(ClockedHosts clocked, Set<ServerHabit> habits) {
    add(Figure.JOINED_STEPS, clocked.steps.joinedSteps());
    if (habits.contains(ServerHabit.RESTARTS)) {
      add(Figure.RESTARTS_FROM_FILES, clocked.steps.restarts());
    }
    if (habits.contains(ServerHabit.FATAL_REQUESTS)) {
      add(Figure.REQUESTS_SKIPPED, clocked.steps.skipped());
    }
  }

  void add(StreamsRun streams, List<ClientProcesses> clients) {
    add(Figure.CONNECTIONS, streams.connections());
    add(Figure.CONNECTIONS_BROKEN, clients.stream().mapToLong(each -> each.breaks().size()).sum());
    add(Figure.CUTS, streams.checks.cuts());
    add(Figure.JOINED_STEPS, streams.checks.joinedSteps());
  }

  private void addIfAny(Figure figure, long count) {
    if (count > 0) {
      add(figure, count);
    }
  }

  private void add(Figure figure, long count) {
    figures.merge(figure, count, Long::sum);
  }
}
