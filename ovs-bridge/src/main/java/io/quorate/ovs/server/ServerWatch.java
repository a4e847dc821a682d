package io.quorate.ovs.server;

import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunningProcess;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Watches the processes of one user's server, and keeps its {@link ServerFacts} up to date. A
 * socket outlives its server under socket activation, or when a master replaces its worker, so only
 * the processes show such a restart. Thread-safe.
 */
final class ServerWatch {

  /** A process that holds the socket for a shorter time is a helper, or serves one request. */
  private static final long HOLDER_NS = 1_000_000_000;

  /** How often the processes are listed, and how long a new server is watched closely. */
  private static final long SEARCH_NS = 250_000_000;

  private static final long CALM_SEARCH_NS = 1_000_000_000;
  private static final long SEARCH_NS_PER_PROCESS = 200_000_000;
  private static final long YOUNG_NS = 5_000_000_000L;

  private static final Pattern DUAL_STACK = Pattern.compile("\\bino:(\\d+).*\\bv6only:0");

  private final Deployment live;
  private final ServicePort port;
  private final Path file;
  private final PortSockets sockets;
  private final KeptFiles keptFiles;
  private final boolean countsHolders;

  /** The processes that hold a socket on the port, and since when. */
  private final Map<RunningProcess, Long> holders = new LinkedHashMap<>();

  private ServerFacts facts;
  private Set<Long> inodes = Set.of();
  private long changedNs = System.nanoTime();
  private long searchedNs;
  private int processes;
  private boolean hasFailed;

  /** A server under the log's clock tells of its restarts itself, and its processes may end. */
  ServerWatch(Deployment live, ServicePort port, boolean countsHolders) {
    this.countsHolders = countsHolders;
    this.live = live;
    this.port = port;
    this.file = ServerFacts.file(live.runDirectory(), port);
    this.sockets = PortSockets.open(live, port);
    this.keptFiles = new KeptFiles();
    this.facts = ServerFacts.read(file);
    facts.holders().forEach(each -> holders.put(each, System.nanoTime() - HOLDER_NS));
  }

  /** Call between the end of a server that Quorate has ended and the start of the next. */
  synchronized void beforeStart() {
    update();
    keptFiles.nothingRuns();
    changedNs = System.nanoTime();
  }

  /** Returns true while the server is so new that the next call should come soon. */
  synchronized boolean update() {
    long nowNs = System.nanoTime();
    int restarts = facts.restartsByNow();
    Set<Long> bound = sockets.listeningInodes();
    boolean isReplaced = !inodes.isEmpty() && bound.stream().noneMatch(inodes::contains);
    if (restarts != facts.restarts() || isReplaced) {
      keptFiles.ended();
    }
    List<Long> dualStack = bound.equals(inodes) ? facts.dualStack() : dualStack();
    if (restarts != facts.restarts() || !bound.equals(inodes)) {
      changedNs = nowNs;
      searchedNs = nowNs - CALM_SEARCH_NS;
    }
    inodes = bound;
    boolean isYoung = nowNs - changedNs < YOUNG_NS;
    if (nowNs - searchedNs >= (isYoung ? SEARCH_NS : calmSearchNs())) {
      searchedNs = nowNs;
      findHolders(nowNs);
    }
    List<RunningProcess> counted =
        holders.keySet().stream()
            .filter(_ -> countsHolders)
            .filter(each -> holders.getOrDefault(each, nowNs) <= searchedNs - HOLDER_NS)
            .toList();
    publish(
        new ServerFacts(
            restarts,
            bound.stream().sorted().toList(),
            counted,
            isReplaced || bound.isEmpty() ? List.of() : facts.survivorsByNow(restarts),
            dualStack,
            bound.isEmpty() ? "" : keptFiles.found(isYoung)));
    return isYoung;
  }

  /**
   * Returns the normal interval between scans of /proc for the processes that hold the server's
   * socket. In deterministic mode a server reports its own restarts, so a machine with many
   * processes is scanned less often.
   */
  private long calmSearchNs() {
    return countsHolders
        ? CALM_SEARCH_NS
        : Math.max(CALM_SEARCH_NS, processes * SEARCH_NS_PER_PROCESS);
  }

  private void findHolders(long nowNs) {
    Map<RunningProcess, Long> before = Map.copyOf(holders);
    holders.clear();
    Set<Long> descendants = new TreeSet<>();
    List<RunningProcess> all = RunningProcess.in(live.hostNamespace(port.host().name()));
    processes = all.size();
    for (RunningProcess each : all) {
      OpenFiles open = OpenFiles.of(each.pid());
      if (inodes.stream().anyMatch(open::hasSocket)) {
        holders.put(each, before.getOrDefault(each, nowNs));
        if (!descendants.contains(each.pid())) {
          descendants.addAll(watchFiles(each, open));
        }
      }
    }
    // A holder that has ended during the search must still be counted, by the next update.
    facts.holders().stream()
        .filter(each -> !each.isAlive() && before.containsKey(each) && changedNs != nowNs)
        .forEach(each -> holders.put(each, before.getOrDefault(each, nowNs)));
  }

  /**
   * In deterministic mode the library holds the socket, and the server's processes descend from it.
   * Returns their ids, because each search for descendants reads all processes of the machine.
   */
  private List<Long> watchFiles(RunningProcess holder, OpenFiles open) {
    Path output = ServerOutput.fileOf(live.runDirectory(), port.host().name());
    keptFiles.watch(open, output);
    if (countsHolders) {
      return List.of();
    }
    List<Long> descendants =
        ProcessHandle.of(holder.pid()).stream()
            .flatMap(ProcessHandle::descendants)
            .map(ProcessHandle::pid)
            .toList();
    descendants.forEach(each -> keptFiles.watch(OpenFiles.of(each), output));
    return descendants;
  }

  /** The tables in /proc do not show the option IPV6_V6ONLY, but ss(8) does. */
  private List<Long> dualStack() {
    if (!sockets.hasWildcardOfIpv6()) {
      return List.of();
    }
    String namespace = "--net=" + live.hostNamespace(port.host().name());
    String listed =
        new Shell(live.runDirectory())
            .attempt("", "nsenter", namespace, "ss", "-6Hulne", "sport", "=", ":" + port.port())
            .output();
    return DUAL_STACK.matcher(listed).results().map(each -> Long.valueOf(each.group(1))).toList();
  }

  private void publish(ServerFacts now) {
    try {
      if (!now.equals(facts)) {
        now.write(file);
      }
      facts = now;
    } catch (IOException e) {
      if (!hasFailed) {
        System.err.println(LogLine.of("cannot write " + file + ": " + e.getMessage()));
      }
      hasFailed = true;
    }
  }
}
