package io.quorate.operations.service;

import io.quorate.hosts.supervision.HostStatus;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.plan.FolderVote;
import io.quorate.operations.server.FolderListing;
import io.quorate.ovs.launch.PacketLogs;
import io.quorate.ovs.server.ServerRequest.ForRestart;
import io.quorate.ovs.topology.SlowWait;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The real driver of {@link FolderVote}: lists the hosts' files at one step, on all machines. */
final class HostComparison {
  private static final long POLL_MS = 20;
  private static final Duration AUDIT = Duration.ofSeconds(5);

  /** So many hosts can outvote a damaged one. */
  private static final int ENOUGH_HOSTS = 3;

  private final RunningService service;
  private final Consumer<String> logger;

  /** The process ids of the servers whose files were listed. */
  private final Map<String, Long> servers = new HashMap<>();

  HostComparison(RunningService service, Consumer<String> logger) {
    this.service = service;
    this.logger = logger;
  }

  /** True if the host's files may be taken, once the host has had the whole log. */
  private static boolean isCandidate(HostStatus host) {
    return host.halted() || host.state() == HostStatus.State.IN_STEP;
  }

  private List<HostStatus> candidates() {
    return service.logs().hostsOfSoundMembers().filter(HostComparison::isCandidate).toList();
  }

  /** Waits for hosts that are on their way back, for as long as one of them gains on the log. */
  void awaitEnoughHosts(Duration longest) {
    Map<String, Long> leastBehind = new HashMap<>();
    long begunNs = System.nanoTime();
    long gainedNs = begunNs;
    try (var _ = SlowWait.of("further hosts, to compare their files")) {
      for (; System.nanoTime() - begunNs < longest.toNanos(); Wait.sleep(5 * POLL_MS)) {
        PacketLogs logs = service.logs();
        List<HostStatus> awaited =
            logs.hostsOfSoundMembers()
                .filter(each -> !isCandidate(each) && ServiceRescue.mayComeBack(each))
                .toList();
        if (awaited.isEmpty()
            || !logs.hasLeader()
            || logs.hostsOfSoundMembers().filter(HostComparison::isCandidate).count()
                >= ENOUGH_HOSTS
            || System.nanoTime() - gainedNs > ServiceRestart.PATIENCE.toNanos()) {
          return;
        }
        for (HostStatus each : awaited) {
          if (each.behind() < leastBehind.getOrDefault(each.name(), Long.MAX_VALUE)) {
            leastBehind.put(each.name(), each.behind());
            gainedNs = System.nanoTime();
          }
        }
      }
    }
  }

  /** Compares the files of the running servers. The log must be paused, or stand still. */
  FolderVote ofServers() {
    var _ = Wait.atMost(ServiceRestart.PATIENCE, this::areAllAtRest);
    List<HostStatus> before = atRest();
    SequencedMap<String, List<FolderVote.File>> folders =
        list(before.stream().map(HostStatus::name).toList(), ForRestart.Step.LIST_PRESENT);
    folders
        .keySet()
        .retainAll(
            atRest().stream()
                .filter(each -> !before.isEmpty() && each.packets() == before.getFirst().packets())
                .map(HostStatus::name)
                .toList());
    if (folders.isEmpty()) {
      throw new OperationFailure(
          "no host has had all acknowledged requests; see `quorate live status`");
    }
    FolderVote vote = vote(folders).amongChecked(checked());
    return folders.size() > 1 || service.hosts().size() == 1
        ? vote
        : new FolderVote(
            vote.fit(),
            Map.of(),
            Optional.of(
                "no other host is in step to confirm the files of "
                    + folders.firstEntry().getKey()));
  }

  /** The hosts whose servers are checked, once the audits have had time for the last requests. */
  private Set<String> checked() {
    var _ = Wait.atMost(AUDIT, () -> candidates().stream().allMatch(HostStatus::checked));
    return candidates().stream()
        .filter(HostStatus::checked)
        .map(HostStatus::name)
        .collect(Collectors.toSet());
  }

  /** The host of a member whose disk is full does not get the rest of the log. */
  private boolean areAllAtRest() {
    long awaited =
        service.logs().members().values().stream()
            .filter(each -> !each.lacksLog() && !each.lacksRoom())
            .flatMap(each -> each.hosts().stream())
            .filter(HostComparison::isCandidate)
            .count();
    return atRest().size() >= Math.max(1, awaited);
  }

  /** The hosts that have had every request that any host has had. */
  private List<HostStatus> atRest() {
    List<HostStatus> all = service.logs().hosts().toList();
    long furthest = all.stream().mapToLong(HostStatus::packets).max().orElse(0);
    long ordered = all.stream().mapToLong(each -> each.packets() + each.behind()).max().orElse(0);
    return candidates().stream()
        .filter(each -> each.packets() == (each.halted() ? furthest : ordered))
        .toList();
  }

  /** Compares the best folders of held hosts; empty if none can be read. */
  Optional<FolderVote> ofBestFolders(List<String> hosts) {
    return Optional.of(list(hosts, ForRestart.Step.LIST_BEST))
        .filter(each -> !each.isEmpty())
        .map(this::vote);
  }

  private FolderVote vote(SequencedMap<String, List<FolderVote.File>> folders) {
    FolderVote vote = FolderVote.of(folders);
    vote.contradicted()
        .values()
        .forEach(each -> logger.accept(each + ", so its files are not taken"));
    return vote;
  }

  /** The process id that a host's server had when its files were compared. */
  long serverOf(String host) {
    return Objects.requireNonNull(servers.get(host));
  }

  /** All hosts read their files at once. Leaves out a host that fails. */
  private SequencedMap<String, List<FolderVote.File>> list(
      List<String> hosts, ForRestart.Step step) {
    List<String> begun = new ArrayList<>();
    SequencedMap<String, List<FolderVote.File>> folders = new LinkedHashMap<>();
    try (var _ = SlowWait.of("the hosts to read their files")) {
      for (String host : hosts) {
        attempt(
            host,
            () -> {
              var _ = service.ask(new ForRestart(host, step, 0));
              begun.add(host);
            });
      }
      begun.forEach(host -> attempt(host, () -> folders.put(host, fetch(host))));
    }
    return folders;
  }

  private void attempt(String host, Runnable work) {
    try {
      work.run();
    } catch (TopologyException e) {
      logger.accept("the files of %s cannot be read: %s".formatted(host, e.getMessage()));
    }
  }

  private List<FolderVote.File> fetch(String host) {
    List<FolderVote.File> files = new ArrayList<>();
    while (true) {
      FolderListing.Page page =
          service.ask(new ForRestart(host, ForRestart.Step.PAGE, files.size())).page();
      if (page == null) {
        Wait.sleep(POLL_MS);
        continue;
      }
      files.addAll(page.files());
      if (page.isLast()) {
        servers.put(host, page.server());
        return files;
      }
    }
  }
}
