package io.quorate.ovs.mininet;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.Link;
import io.quorate.ovs.mininet.AttachedLinks.End;
import io.quorate.ovs.port.Affinity;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps the frames on the service hosts' links in order. Outside deterministic mode, requests have
 * no numbers, so a server runs them as they arrive. Thread-safe once {@link #secure} has returned.
 */
public final class OrderedLinks {

  private static final String MONITOR = "tc-monitor";
  private static final Path PROCESSORS = Path.of("/sys/devices/system/cpu/online");
  private static final Pattern CLASSFUL = Pattern.compile("qdisc (?:htb|hfsc|prio) (\\S+)");

  /** The switch's port that sends a host's requests. */
  private record Watched(String link, String device, QueueOrder order) {}

  private final Shell shell;
  private final List<String> links;
  private final List<Watched> watched = new ArrayList<>();
  private InputStream changes = InputStream.nullInputStream();
  private String unread = "";
  private String disorder = "";

  /** {@code needsOrder} is false in deterministic mode, where any link will do. */
  OrderedLinks(Shell shell, Fabric fabric, boolean needsOrder) {
    this.shell = shell;
    List<String> hosts = fabric.hosts().stream().filter(fabric::serves).map(Host::name).toList();
    this.links =
        fabric.links().stream()
            .filter(each -> needsOrder && (hosts.contains(each.a()) || hosts.contains(each.b())))
            .map(Link::name)
            .toList();
  }

  /** True if the link must keep its order. */
  public boolean includes(String link) {
    return links.contains(link);
  }

  /**
   * Steers both ends of each link, and starts to watch the switches' ends.
   *
   * @param namespaces gives a host's namespace, and the switches' for the empty name
   * @throws TopologyException for a link that reorders by itself
   */
  void secure(AttachedLinks all, Function<String, Path> namespaces, Consumer<Undo> undo) {
    if (links.isEmpty()) {
      return;
    }
    var _ = shell.start(MONITOR, namespaces.apply(""), List.of("tc", "monitor"));
    changes = UncheckedIo.get(() -> Files.newInputStream(shell.log(MONITOR)));
    for (String link : links) {
      List<End> ends = all.bothEnds(link);
      for (End from : ends) {
        End to = ends.get(1 - ends.indexOf(from));
        boolean isSteered =
            steer(
                link,
                namespaces.apply(to.host()),
                to.device().name(),
                script -> undo.accept(new Undo(to.host(), script)));
        QueueOrder order = new QueueOrder(isSteered);
        refuseDisorder(link, namespaces.apply(from.host()), from.device().name(), order);
        if (!from.atHost()) {
          watched.add(new Watched(link, from.device().name(), order));
        }
      }
    }
  }

  /**
   * Steers an interface that the link's frames pass. Returns false if they may still be swapped.
   */
  boolean steer(String link, Path namespace, String device, Consumer<String> undo) {
    int[] allowed = Affinity.allowed();
    int processor = allowed.length == 0 ? 0 : allowed[links.indexOf(link) % allowed.length];
    return ReceiveSteering.pin(shell, namespace, device, processor, undo)
        || shell.attempt("", "cat", PROCESSORS.toString()).output().strip().equals("0");
  }

  private void refuseDisorder(String link, Path namespace, String device, QueueOrder order) {
    String qdiscs = shell.run(Shell.in(namespace, "tc qdisc show dev " + device));
    String asked =
        CLASSFUL
            .matcher(qdiscs)
            .results()
            .map(each -> "filter show dev %s parent %s\n".formatted(device, each.group(1)))
            .collect(Collectors.joining());
    String filters = asked.isEmpty() ? "" : shell.feed(asked, Shell.in(namespace, "tc -batch -"));
    Optional<String> cause =
        (qdiscs + filters).lines().flatMap(each -> order.disorderIn(each).stream()).findFirst();
    if (cause.isPresent()) {
      throw new TopologyException(
          "the link %s of a service host may reorder or repeat frames, because %s has %s; change the link, name other --hosts, or use --deterministic"
              .formatted(link, device, cause.get()));
    }
  }

  /** Names a link that its owner has changed so that it may reorder; empty while there is none. */
  public synchronized String disorder() {
    unread += new String(UncheckedIo.get(changes::readAllBytes), StandardCharsets.UTF_8);
    int whole = unread.lastIndexOf('\n') + 1;
    unread.substring(0, whole).lines().forEach(this::onChange);
    unread = unread.substring(whole);
    return disorder;
  }

  private void onChange(String line) {
    for (Watched each : watched) {
      if (disorder.isEmpty() && line.contains(" dev " + each.device + " ")) {
        disorder =
            each.order
                .disorderIn(line)
                .map(cause -> "the link %s now has %s".formatted(each.link, cause))
                .orElse("");
      }
    }
  }

  synchronized void close() {
    UncheckedIo.run(changes::close);
    changes = InputStream.nullInputStream();
  }
}
