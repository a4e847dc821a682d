package io.quorate.ovs.run;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Link;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.LivePlayer;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.ovs.mininet.AttachedFabric;
import io.quorate.ovs.server.ServicePort;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Which of the simulator's faults can be injected into real switches. */
public final class PlayableFaults {

  /** On a fabric that Quorate has built. */
  public static final PlayableFaults LIVE = new PlayableFaults(null, false);

  private record Refusal(String problem, String remedy) {}

  private final @Nullable AttachedFabric attached;
  private final boolean ownServers;

  private PlayableFaults(@Nullable AttachedFabric attached, boolean ownServers) {
    this.ownServers = ownServers;
    this.attached = attached;
  }

  public static PlayableFaults beside(AttachedFabric attached, boolean ownServers) {
    return new PlayableFaults(attached, ownServers);
  }

  /** Returns the schedule, or throws {@link BadFile} for its first fault that cannot be played. */
  public FaultSchedule require(FaultSchedule schedule) {
    for (TimedFault timed : Disturbances.others(schedule)) {
      Optional<Refusal> refusal = refusal(timed);
      if (refusal.isPresent()) {
        throw BadFile.whole(
            "fault \"" + timed.describe() + "\"", refusal.get().problem, refusal.get().remedy);
      }
    }
    return Disturbances.removeFrom(schedule);
  }

  /** What can be played of a drawn schedule; the logger gets a line about the rest. */
  public FaultSchedule among(FaultSchedule schedule, Consumer<String> logger) {
    FaultSchedule drawn = Disturbances.removeFrom(schedule);
    List<TimedFault> kept =
        drawn.faults().stream()
            .filter(each -> refusal(each).isEmpty() && !needsRestart(each.fault()))
            .toList();
    if (kept.size() < drawn.faults().size()) {
      logger.accept(
          "%s of the %s drawn faults cannot be played here, and are left out: %s"
              .formatted(
                  drawn.faults().size() - kept.size(),
                  drawn.faults().size(),
                  drawn.faults().stream()
                      .filter(each -> !kept.contains(each))
                      .map(each -> each.fault().kind())
                      .distinct()
                      .collect(Collectors.joining(", "))));
    }
    return new FaultSchedule(kept);
  }

  /** A server that misses a request must be restarted, and only the user can restart their own. */
  private boolean needsRestart(Fault fault) {
    if (attached == null || !ownServers) {
      return false;
    }
    List<String> hosts =
        ServicePort.of(attached.fabric()).stream().map(each -> each.host().name()).toList();
    return AttachedLinkFaults.struck(attached.fabric(), fault).stream()
        .anyMatch(link -> hosts.contains(link.a()) || hosts.contains(link.b()));
  }

  private Optional<Refusal> refusal(TimedFault timed) {
    Fault fault = timed.fault();
    if (fault instanceof Fault.Reload) {
      return refused(
          "is not supported in a live run",
          "use `live up` and `live reload`, or run the file in the simulator");
    } else if (LivePlayer.of(fault) == LivePlayer.NOBODY) {
      return refused(
          "is not supported on live fabrics", "remove it, or run the file in the simulator");
    } else if (LivePlayer.of(fault) == LivePlayer.SERVERS && ownServers) {
      return refused("is not supported with --own-servers", "stop or restart your server yourself");
    } else if (!timed.isTimed() || timed.until() != null) {
      // No single process observes a whole live fabric.
      return refused(
          "is not supported on live fabrics: it is triggered by an event",
          "give it a time, or run the file in the simulator");
    }
    return attached == null ? Optional.empty() : refusal(attached, fault);
  }

  private static Optional<Refusal> refusal(AttachedFabric attached, Fault fault) {
    for (Link link : AttachedLinkFaults.struck(attached.fabric(), fault)) {
      if (attached.links().ends(link.name()).isEmpty()) {
        return refused(
            link.name() + " is a patch, or ends at a router, so no switch port can harm it",
            "join the two by Mininet's default link, or remove the fault");
      }
      if (attached.orderedLinks().includes(link.name()) && changesOrder(fault)) {
        return refused(
            link.name() + " leads to a service host, which must get each request once and in order",
            "name another link, or use --deterministic");
      }
    }
    return Optional.empty();
  }

  private static boolean changesOrder(Fault fault) {
    return fault instanceof Fault.Reordering
        || fault instanceof Fault.Duplication
        || (fault instanceof Fault.Frames frames
            && (frames.harm() == FrameHarm.HOLD || frames.harm() == FrameHarm.DUPLICATE));
  }

  private static Optional<Refusal> refused(String problem, String remedy) {
    return Optional.of(new Refusal(problem, remedy));
  }
}
