package io.quorate.operations.service;

import io.quorate.base.file.BadFile;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.launch.SwitchProcesses;
import io.quorate.ovs.switchprocess.HostNotes;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The operator's order to go on without the request at which a fabric's servers end or hang. */
public final class RequestSkip {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final long PAUSE_MS = 200;

  private RequestSkip() {}

  /**
   * Tells all members, and returns what came of the order. Throws if the service stays halted.
   *
   * @param fabricName null if only one fabric is halted
   */
  public static String order(@Nullable String fabricName, Consumer<String> logger) {
    SwitchProcesses live = halted(fabricName);
    String name = live.fabric().name();
    long before = skipped(live);
    boolean isKnown = false;
    for (String member :
        live.fabric().services().stream()
            .flatMap(each -> each.group().members().stream())
            .distinct()
            .toList()) {
      try {
        isKnown |=
            live.send(member, new SwitchRequest.Skip(), SwitchRequest.Skip.Answer.class).known();
      } catch (TopologyException silent) {
        logger.accept("warning: " + member + " was not told: " + silent.getMessage());
      }
    }
    if (isKnown) {
      logger.accept("waiting for the members to agree");
    }
    if (!isKnown
        || !Wait.atMost(
            TIMEOUT,
            () -> {
              Wait.sleep(PAUSE_MS);
              return skipped(live) > before;
            })) {
      throw BadFile.whole(
          name,
          "no request has been skipped so far",
          halt(live).orElse("`live status` shows whether the servers fail again"));
    }
    return name
        + ": "
        + IntStream.range(0, live.fabric().services().size())
            .mapToObj(live::notes)
            .flatMap(each -> each.events().stream())
            .filter(each -> each.kind() == HostEvent.Kind.SKIPPED)
            .max(Comparator.comparingLong(HostNotes.Event::timeNs))
            .map(HostNotes.Event::text)
            .orElse("the request is skipped");
  }

  private static SwitchProcesses halted(@Nullable String fabricName) {
    List<SwitchProcesses> found =
        LiveFabrics.reachable(fabricName).filter(each -> halt(each).isPresent()).toList();
    if (found.isEmpty()) {
      throw BadFile.whole(
          "live skip",
          "no running fabric"
              + (fabricName == null ? "" : " called " + fabricName)
              + " is halted at a request",
          "`live status` shows the fabrics");
    }
    if (found.size() > 1) {
      throw BadFile.whole("live skip", "several fabrics are halted", "give the name of one");
    }
    return found.getFirst();
  }

  private static Optional<String> halt(SwitchProcesses live) {
    return PacketLogs.ofAllServices(live).stream()
        .flatMap(each -> each.halt().stream())
        .findFirst();
  }

  private static long skipped(SwitchProcesses live) {
    return PacketLogs.ofAllServices(live).stream().mapToLong(PacketLogs::skipped).sum();
  }
}
