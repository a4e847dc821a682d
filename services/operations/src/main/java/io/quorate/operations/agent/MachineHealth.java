package io.quorate.operations.agent;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.ProcessStatus;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one machine's part is doing, for probes and for Prometheus.
 *
 * @param statuses of those of its switches whose processes answer
 * @param problems how many {@code live status} lists
 */
record MachineHealth(
    Fabric fabric,
    List<Switch> switches,
    Map<String, ProcessStatus> statuses,
    int problems,
    int linksDown) {

  private enum Meter {
    MACHINE_PROBLEMS("gauge", "Problems that live status lists, such as a silent machine."),
    LINKS_DOWN("gauge", "Links between switches that are down, in the whole fabric."),
    SWITCH_UP("gauge", "1 if the switch's process answers."),
    CLIENT_PACKETS_TOTAL("counter", "Packets of clients that have entered at the switch."),
    DROPPED_TOTAL("counter", "Packets and replies that the switch has not passed on."),
    MEMBER_HAS_LEADER("gauge", "1 if the member trusts a leader."),
    MEMBER_IS_LEADER("gauge", "1 if the member leads."),
    MEMBER_LACKS_VOTE("gauge", "1 if the member lacks the vote that the fabric file gives it."),
    MEMBER_NEXT_SLOT("gauge", "The slot that the member delivers next."),
    MEMBER_NEEDS_HELP("gauge", "1 if the member reports that an operator is needed."),
    MEMBER_DISK_FULL("gauge", "1 while the member waits for room on its disk."),
    LOG_BYTES("gauge", "The size of the member's packet log."),
    SAVED_STATE_BYTES("gauge", "The size of the member's images or other saved states."),
    SAVES_FAIL("gauge", "1 if the last image or other save of a host of the member has failed."),
    REPLAY_POSSIBLE("gauge", "1 if the member alone can rebuild a server."),
    REPLAY_STEPS("gauge", "The steps that a new server would replay."),
    REPLAY_SECONDS("gauge", "The estimated time for those steps; 0 if it is unknown."),
    SKIPPED_REQUESTS("gauge", "Fatal requests that the member knows to be skipped."),
    HALTED("gauge", "1 while a server of the member ends or hangs at a request."),
    HOST_IN_STEP("gauge", "1 if the service host's replies count."),
    HOST_REQUESTS_BEHIND("gauge", "Ordered requests that the service host has yet to handle.");

    private final String type;
    private final String help;

    Meter(String type, String help) {
      this.type = type;
      this.help = help;
    }
  }

  /** Why the machine does not do its share of the service; empty if it does. */
  Optional<String> fault() {
    return switches.stream().map(Switch::name).flatMap(this::faults).findFirst();
  }

  private Stream<String> faults(String switchName) {
    ProcessStatus status = statuses.get(switchName);
    if (status == null) {
      return Stream.of(switchName + " does not run");
    }
    Stream<String> members =
        status.instances().stream()
            .filter(each -> each.node() > 0)
            .map(this::faultOfMember)
            .filter(each -> !each.isEmpty())
            .map(each -> switchName + " " + each);
    Stream<String> hosts =
        status.instances().stream()
            .flatMap(each -> each.hosts().stream())
            .filter(each -> each.state() != HostStatus.State.IN_STEP)
            .filter(each -> each.state() != HostStatus.State.NOT_SERVED)
            .map(each -> each.name() + " is " + each.state().words());
    return Stream.concat(members, hosts);
  }

  private String faultOfMember(InstanceStatus member) {
    if (!member.refused().isEmpty() || member.lacksRoom()) {
      return "cannot use its log";
    }
    LogStatus log = member.packetLog();
    if (log != null && !log.halt().isEmpty()) {
      return "is halted at a fatal request";
    }
    if (log != null && log.isRestarting()) {
      return "restarts its servers";
    }
    if (member.recovering()) {
      return "is without its state";
    }
    if (lacksItsVote(member)) {
      return "has no vote";
    }
    return member.trusts() == 0 && member.newest().isMember(member.node()) ? "has no leader" : "";
  }

  private boolean lacksItsVote(InstanceStatus member) {
    return group(member).initial().isAcceptor(member.node())
        && !member.inForce().isAcceptor(member.node());
  }

  private PaxosGroup group(InstanceStatus status) {
    return fabric.services().get(status.serviceIndex()).group();
  }

  /** In Prometheus's text format 0.0.4. */
  String metrics() {
    Map<Meter, List<String>> samples = new EnumMap<>(Meter.class);
    add(samples, Meter.MACHINE_PROBLEMS, "", problems);
    add(samples, Meter.LINKS_DOWN, "", linksDown);
    for (Switch each : switches) {
      ProcessStatus status = statuses.get(each.name());
      String labels = label("switch", each.name());
      add(samples, Meter.SWITCH_UP, labels, status == null ? 0 : 1);
      if (status != null) {
        status.instances().forEach(instance -> add(samples, labels, instance));
      }
    }
    StringBuilder text = new StringBuilder();
    samples.forEach((meter, lines) -> {
      String name = "quorate_fabric_" + meter.name().toLowerCase(Locale.ROOT);
      text.append("# HELP " + name + " " + meter.help + "\n");
      text.append("# TYPE " + name + " " + meter.type + "\n");
      lines.forEach(line -> text.append(name).append(line).append('\n'));
    });
    return text.toString();
  }

  private void add(Map<Meter, List<String>> samples, String ofSwitch, InstanceStatus status) {
    String labels = ofSwitch + "," + label("group", Integer.toString(group(status).id()));
    add(samples, Meter.CLIENT_PACKETS_TOTAL, labels, status.stamped());
    status
        .drops()
        .forEach((why, count) ->
            add(samples, Meter.DROPPED_TOTAL, labels + "," + label("reason", why), count));
    if (status.node() > 0) {
      add(samples, Meter.MEMBER_HAS_LEADER, labels, status.trusts() > 0 ? 1 : 0);
      add(samples, Meter.MEMBER_IS_LEADER, labels, status.leads() ? 1 : 0);
      add(samples, Meter.MEMBER_LACKS_VOTE, labels, lacksItsVote(status) ? 1 : 0);
      add(samples, Meter.MEMBER_NEXT_SLOT, labels, status.nextSlot());
      add(samples, Meter.MEMBER_NEEDS_HELP, labels, status.needsHelp().isEmpty() ? 0 : 1);
      add(samples, Meter.MEMBER_DISK_FULL, labels, status.lacksRoom() ? 1 : 0);
    }
    LogStatus log = status.packetLog();
    if (log != null) {
      add(samples, Meter.LOG_BYTES, labels, log.bytes());
      add(samples, Meter.SAVED_STATE_BYTES, labels, log.stateBytes());
      add(samples, Meter.REPLAY_POSSIBLE, labels, log.canReplay() ? 1 : 0);
      add(samples, Meter.SAVES_FAIL, labels, log.savesFail() ? 1 : 0);
      add(samples, Meter.REPLAY_STEPS, labels, log.replaySteps());
      add(samples, Meter.REPLAY_SECONDS, labels, log.replayNs() / 1e9);
      add(samples, Meter.SKIPPED_REQUESTS, labels, log.skipped());
      add(samples, Meter.HALTED, labels, log.halt().isEmpty() ? 0 : 1);
    }
    for (HostStatus host : status.hosts()) {
      String ofHost = labels + "," + label("host", host.name());
      add(samples, Meter.HOST_IN_STEP, ofHost, host.state() == HostStatus.State.IN_STEP ? 1 : 0);
      add(samples, Meter.HOST_REQUESTS_BEHIND, ofHost, host.behind());
    }
  }

  private static void add(
      Map<Meter, List<String>> samples, Meter meter, String labels, Number value) {
    samples
        .computeIfAbsent(meter, _ -> new ArrayList<>())
        .add((labels.isEmpty() ? "" : "{" + labels + "}") + " " + value);
  }

  private static String label(String name, String value) {
    return name
        + "=\""
        + value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n")
        + '"';
  }
}
