package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.fabric.Nodes.HostDraft;
import io.quorate.fabric.Nodes.SwitchDraft;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The links of a fabric file and the ports that they make. A host's link need not be written: where
 * none is, the host's own entry makes it, after all written ones.
 */
final class Wiring {

  /**
   * An entry under {@code links}.
   *
   * <dl>
   *   <dt>{@code between}
   *   <dd>The two ends. Two switches may have several links. Required.
   *   <dt>{@code name}
   *   <dd>What fault files call it. Default: {@code A-B}, and {@code A-B.2} for a second link.
   *   <dt>{@code latency}
   *   <dd>The propagation delay, drawn for each frame; at most 60s. Default: 100us.
   *   <dt>{@code bandwidth}
   *   <dd>In each direction. Default: 10Gbit/s.
   *   <dt>{@code queue}
   *   <dd>The frames that may wait in each direction; a further one is dropped. Default: 256.
   *   <dt>{@code loss}
   *   <dd>The probability that a frame is lost without any fault. Default: 0%.
   *   <dt>{@code burst}
   *   <dd>Makes the link a token bucket of this size, like that of Linux's {@code tc}. A frame then
   *       takes no time to send, and stays in the queue during its latency. Default: none.
   *   <dt>{@code backup}
   *   <dd>With {@code yes}, it is used only where no other path exists. Default: {@code no}.
   *   <dt>{@code bfd}
   *   <dd>The interval, 100ms to 60s, of the BFD packets that reveal a silent failure, or {@code
   *       no}. Default: that of the top level.
   * </dl>
   */
  private static final List<String> LINK_KEYS = linkKeys();

  /** Open vSwitch sends BFD packets at most this often. */
  private static final long BFD_NS_MIN = 100_000_000;

  private static final long BFD_NS_MAX = 60_000_000_000L;

  private final Nodes nodes;
  private final long bfdDefaultNs;
  private final DeclaredNames linkNames = new DeclaredNames("a link");
  private final Map<String, HostDraft> hosts = new LinkedHashMap<>();
  private final Set<String> defaultNames = new LinkedHashSet<>();
  private final List<Link> links = new ArrayList<>();

  /** For each node, the other end of each of its links, in link order. */
  private final Map<String, List<String>> neighbours = new LinkedHashMap<>();

  /** Where the last link of each host is written. */
  private final Map<String, Entry> written = new LinkedHashMap<>();

  /**
   * {@code bfd} is the default of all links, except those of hosts that have only one. A fabric on
   * several machines has BFD without it, because a tunnel never loses its carrier.
   */
  Wiring(Nodes nodes, @Nullable Entry linkList, @Nullable Entry bfd, boolean spansMachines) {
    this.nodes = nodes;
    nodes.hosts().forEach(host -> hosts.put(host.name(), host));
    this.bfdDefaultNs = bfd != null ? bfdIntervalNs(bfd) : spansMachines ? BFD_NS_MIN : 0;
    if (linkList != null) {
      for (Entry entry : linkList.list("a list of links")) {
        readLink(entry);
      }
    }
    for (HostDraft host : nodes.hosts()) {
      wire(host);
    }
  }

  List<Link> links() {
    return links;
  }

  /** The switch with its ports numbered. */
  Switch numbered(SwitchDraft draft, List<Switch.Port> running) {
    Entry mark = draft.isHost();
    boolean isHost = mark != null && mark.yesOrNo();
    if (mark != null && isHost && !isLeaf(draft.name())) {
      throw mark.bad("a member's host has exactly one link to a switch", "remove this key");
    }
    return new Switch(
        draft.name(),
        new PortNumberReader(draft.name(), of(draft.name())).read(draft.ports(), running),
        isHost,
        draft.position());
  }

  /** True if the switch has exactly one link to another switch. */
  boolean isLeaf(String switchName) {
    return of(switchName).stream().filter(nodes::isSwitch).count() == 1;
  }

  /** Refuses the first switch that has no path to the given one. */
  void requireAllReachableFrom(String node) {
    HostDraft host = hosts.get(node);
    String start = host == null ? node : host.on();
    SequencedSet<String> reached = new LinkedHashSet<>(List.of(start));
    Deque<String> border = new ArrayDeque<>(reached);
    while (!border.isEmpty()) {
      for (String peer : of(border.remove())) {
        if (nodes.isSwitch(peer) && reached.add(peer)) {
          border.add(peer);
        }
      }
    }
    for (SwitchDraft declared : nodes.switches()) {
      if (!reached.contains(declared.name())) {
        throw nodes
            .where(declared.name())
            .bad(
                "switch " + Entry.quoted(declared.name()) + " cannot be reached from " + start,
                "add a link, like {between: [" + start + ", " + declared.name() + "]}");
      }
    }
  }

  private void readLink(Entry entry) {
    Fields fields = entry.fields("a link", LINK_KEYS);
    Entry between = fields.need("between", "between: [S1, S2]");
    List<Entry> ends = between.list("the two ends, like [S1, S2]");
    if (ends.size() != 2) {
      throw between.bad("a list of " + ends.size(), "a link has two ends, like [S1, S2]");
    }
    String a = nodes.use(ends.get(0));
    String b = nodes.use(ends.get(1));
    refuseWrongEnds(ends.get(1), a, b);
    boolean ofHost = !nodes.isSwitch(a) || !nodes.isSwitch(b);
    LinkFields properties =
        LinkFields.read(fields, ofHost ? LinkFields.OF_HOST : LinkFields.BETWEEN_SWITCHES);
    Entry given = fields.get("name");
    String name =
        given == null ? defaultName(a, b) : DeclaredNames.ofNetwork(given, 3 * NodeNames.CHARS_MAX);
    Entry backup = fields.get("backup");
    boolean spare = backup != null && backup.yesOrNo();
    Entry bfd = fields.get("bfd");
    HostDraft host = hosts.get(nodes.isSwitch(a) ? b : a);
    boolean onlyLink = host != null && host.switches().size() == 1;
    if (onlyLink && bfd != null) {
      throw bfd.bad("a host with one link does not run BFD", "remove it");
    }
    long bfdNs = bfd != null ? bfdIntervalNs(bfd) : onlyLink ? 0 : bfdDefaultNs;
    Entry where = given == null ? ends.get(0) : given;
    add(properties.link(name, a, b, spare, bfdNs), where);
    written.put(nodes.isSwitch(a) ? b : a, where);
  }

  private static long bfdIntervalNs(Entry entry) {
    return entry.word("an interval, like 100ms, or no").equals("no")
        ? 0
        : Units.timeNs(entry, BFD_NS_MIN, BFD_NS_MAX);
  }

  /**
   * {@code A-B}; further links between the same nodes are {@code A-B.2} and so on. So is a link
   * whose name other ends have, as {@code a-b} and {@code c} share theirs with {@code a} and {@code
   * b-c}.
   */
  private String defaultName(String a, String b) {
    for (int number = Collections.frequency(of(a), b) + 1; true; number++) {
      String name = a + "-" + b + (number == 1 ? "" : "." + number);
      if (defaultNames.add(name)) {
        return name;
      }
    }
  }

  private void refuseWrongEnds(Entry second, String a, String b) {
    if (a.equals(b)) {
      throw second.bad("a link from " + Entry.quoted(a) + " to itself", "name two different nodes");
    }
    if (!nodes.isSwitch(a) && !nodes.isSwitch(b)) {
      throw second.bad("two hosts cannot be linked directly", "attach each to a switch");
    }
    HostDraft host = hosts.get(nodes.isSwitch(a) ? b : a);
    if (host != null) {
      requireUnwired(second, host, nodes.isSwitch(a) ? a : b);
    }
  }

  private void requireUnwired(Entry where, HostDraft host, String to) {
    if (unwired(host).contains(to)) {
      return;
    }
    String what =
        host.switches().contains(to)
            ? " has no further link to " + to
            : " is on " + String.join(" and ", host.switches());
    throw where.bad(
        "host " + Entry.quoted(host.name()) + what,
        "remove this link: only an ordinary host can have two, like {host: pc, on: [%s, %s]}"
            .formatted(host.on(), to));
  }

  /** The switches under a host's {@code on} to which it has no link yet. */
  private List<String> unwired(HostDraft host) {
    List<String> rest = new ArrayList<>(host.switches());
    of(host.name()).forEach(rest::remove);
    return rest;
  }

  /** The host's own links, unless they are written out. */
  private void wire(HostDraft host) {
    Entry link = written.get(host.name());
    for (String key : LinkFields.KEYS) {
      Entry needless = host.fields().key(key);
      if (link != null && needless != null) {
        throw needless.bad(
            "the link of %s is described on %s"
                .formatted(Entry.quoted(host.name()), needless.lineOf(link)),
            "put its " + key + " there");
      }
    }
    LinkFields properties = LinkFields.read(host.fields(), LinkFields.OF_HOST);
    long bfdNs = host.switches().size() == 1 ? 0 : bfdDefaultNs;
    for (String to : unwired(host)) {
      add(
          properties.link(defaultName(host.name(), to), host.name(), to, false, bfdNs),
          host.where());
    }
  }

  private void add(Link link, Entry where) {
    linkNames.declare(where, link.name());
    links.add(link);
    neighbours.computeIfAbsent(link.a(), _ -> new ArrayList<>()).add(link.b());
    neighbours.computeIfAbsent(link.b(), _ -> new ArrayList<>()).add(link.a());
  }

  private List<String> of(String node) {
    return neighbours.getOrDefault(node, List.of());
  }

  private static List<String> linkKeys() {
    List<String> keys = new ArrayList<>(List.of("between", "name", "backup", "bfd"));
    keys.addAll(LinkFields.KEYS);
    return List.copyOf(keys);
  }
}
