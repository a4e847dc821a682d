package io.quorate.ovs.run;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.ovs.switchprocess.HostNotes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * What the switches say of one service's hosts at the end of a run.
 *
 * @param hosts those whose switches answer
 * @param notes with times from the start of the run
 * @param violations the events that no injected fault explains
 */
public record HostVerdict(List<HostStatus> hosts, HostNotes notes, List<String> violations) {

  public HostVerdict {
    hosts = List.copyOf(hosts);
    violations = List.copyOf(violations);
  }

  /**
   * {@code faults} are those that were injected or seen, with the times at which they began. From
   * {@code endNs} on servers may end, and a restart is reported only if a fault caused it.
   */
  public static HostVerdict of(
      Fabric service,
      List<HostStatus> hosts,
      HostNotes notes,
      List<TimedFault> faults,
      long originNs,
      long endNs) {
    Predicate<HostNotes.Event> isExplained =
        event -> faults.stream().anyMatch(each -> explains(service, each, event));
    List<HostNotes.Event> events =
        notes.retimed(timeNs -> timeNs - originNs).events().stream()
            .filter(
                isExplained.or(each ->
                    each.kind() != HostEvent.Kind.RESTARTED || originNs + each.timeNs() < endNs))
            .toList();
    Map<String, String> unexplained = new LinkedHashMap<>();
    for (HostNotes.Event event : events) {
      if (event.isFinding() && !isExplained.test(event)) {
        unexplained.putIfAbsent(event.kind() + " " + event.host(), event.text());
      }
    }
    return new HostVerdict(
        hosts, new HostNotes(events, notes.counts()), List.copyOf(unexplained.values()));
  }

  /**
   * A wrong state can show at any time after its cause, so the end of the fault does not matter.
   */
  private static boolean explains(Fabric service, TimedFault timed, HostNotes.Event event) {
    return timed.atNs() <= event.timeNs()
        && service.hosts().stream()
            .filter(service::serves)
            .filter(host -> event.host().isEmpty() || event.host().equals(host.name()))
            .anyMatch(host -> strikes(service, timed.fault(), host, event.kind()));
  }

  private static boolean strikes(Fabric service, Fault fault, Host host, HostEvent.Kind kind) {
    if (kind == HostEvent.Kind.RESTARTED) {
      return fault.equals(new Fault.HostCrash(host.name()))
          || fault.equals(new Fault.HostReboot(host.name()));
    }
    return switch (fault) {
      case Fault.OfHost of -> of.host().equals(host.name());
      case Fault.OfLink of ->
          service.links().stream()
              .filter(link -> link.name().equals(of.link()))
              .anyMatch(link -> List.of(link.a(), link.b()).contains(host.name()));
      case Fault.Partition sides ->
          sides.cuts(host.name(), host.attachedTo()) || sides.cuts(host.attachedTo(), host.name());
      default -> false;
    };
  }

  /** True if the host was ever out of step. */
  boolean wasDisturbed(String host) {
    return notes.events().stream().anyMatch(each -> each.host().equals(host) && each.isTrouble());
  }
}
