package io.quorate.fabric.view;

import io.quorate.base.file.TextFile;
import io.quorate.check.report.HistoryPart;
import io.quorate.check.report.Page;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Position;
import io.quorate.fabric.Tenant;
import io.quorate.fabric.cause.Cause;
import io.quorate.fabric.cause.ClientNames;
import io.quorate.fabric.cause.SavedRun;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes the page of a run directory; see {@code docs/test/view.md}. */
public final class RunPage {

  /** The page's name in a run directory. */
  public static final String NAME = "view.html";

  /** Starts the page's events wherever they show the failure, or else at the run's start. */
  public static final long ANYWHERE = -1;

  /** So many events make a page of about 5 MB. */
  public static final int EVENTS_MAX = 600_000;

  /** What {@code events.js} reads as {@code run}. */
  private record Run(
      String outcome,
      boolean live,
      boolean plain,
      boolean hasTimeline,
      long endNs,
      long framesLost,
      String summary,
      List<Node> nodes,
      List<Link> links,
      List<Member> members,
      @Nullable Cause cause,
      int causeHistory) {}

  /** The kind is {@code client}, {@code switch} or {@code host}. */
  private record Node(String name, String kind, @Nullable Position position) {}

  /** The number is the member's node id in messages and ballots. */
  private record Member(String node, int group, int number) {}

  private record Link(String name, String a, String b, boolean backup, long latencyNs) {}

  /** What {@code network.js} reads. */
  private record Network(
      List<Node> nodes, List<Link> links, List<Member> members, List<String> leaders) {}

  private RunPage() {}

  /** Writes the page of a fabric that has not run: only its network. */
  public static void write(Fabric fabric, Path file) {
    Page page = new Page(fabric.name());
    List<String> leaders = fabric.services().stream().map(each -> each.group().leader()).toList();
    page.json("network", new Network(nodes(fabric), links(fabric), members(fabric), leaders));
    page.write(file, RunPage.class, "view/network.js");
  }

  /**
   * Writes the page, replacing the file atomically. It keeps at most {@code eventsMax} consecutive
   * events, from {@code fromNs} on.
   *
   * @param cause the result of {@link Cause#of} for the run
   * @throws io.quorate.base.file.BadFile if a file of the run is damaged
   * @throws java.io.UncheckedIOException if the page cannot be written
   */
  public static void write(
      SavedRun run, @Nullable Cause cause, Path file, long fromNs, int eventsMax) {
    Page page = new Page(String.valueOf(run.file(".").toAbsolutePath().normalize().getFileName()));
    TimelinePart timeline = new TimelinePart(cause, fromNs, eventsMax);
    ClientNames clients = new ClientNames();
    run.forEachEvent((event, position) -> {
      timeline.add(event, position);
      clients.add(event);
    });
    HistoryPart histories = new HistoryPart(page, run.endNs());
    for (SavedRun.CheckedHistory each : run.histories()) {
      String name = run.histories().size() == 1 ? "" : "group " + each.group();
      histories.add(name, each.history(), each.findings(), 0, clients.of(each.history()));
    }
    histories.finish();
    timeline.addTo(page, run);
    page.json("run", describe(run, cause));
    page.write(file, RunPage.class, "view/run.js");
  }

  private static Run describe(SavedRun run, @Nullable Cause cause) {
    Fabric fabric = run.fabric();
    List<String> files = run.histories().stream().map(SavedRun.CheckedHistory::file).toList();
    return new Run(
        run.outcome(),
        run.isLive(),
        fabric != null && !fabric.hasPaxos(),
        run.hasTimeline(),
        run.endNs(),
        run.framesLost(),
        run.has("summary.txt") ? TextFile.read(run.file("summary.txt")).text() : "",
        fabric == null ? List.of() : nodes(fabric),
        fabric == null ? List.of() : links(fabric),
        fabric == null || !fabric.hasPaxos() ? List.of() : members(fabric),
        cause,
        cause == null ? -1 : files.indexOf(cause.history()));
  }

  /** In the order in which a request meets them. */
  private static List<Node> nodes(Fabric fabric) {
    List<Node> nodes = new ArrayList<>();
    List<Node> hosts = new ArrayList<>();
    for (Host host : fabric.hosts()) {
      if (fabric.hasPaxos() && host.role() == Host.Role.CLIENT) {
        nodes.add(new Node(host.name(), "client", null));
      } else {
        hosts.add(new Node(host.name(), "host", null));
      }
    }
    fabric.switches().forEach(each -> nodes.add(new Node(each.name(), "switch", each.position())));
    nodes.addAll(hosts);
    return nodes;
  }

  private static List<Member> members(Fabric fabric) {
    List<Member> members = new ArrayList<>();
    for (Tenant service : fabric.services()) {
      PaxosGroup group = service.group();
      group.members().forEach(name -> members.add(new Member(name, group.id(), group.node(name))));
    }
    return members;
  }

  private static List<Link> links(Fabric fabric) {
    return fabric.links().stream()
        .map(link ->
            new Link(link.name(), link.a(), link.b(), link.backup(), link.latency().minNs()))
        .toList();
  }
}
