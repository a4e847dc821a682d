package io.quorate.control.apps;

import static java.util.Objects.requireNonNull;

import io.quorate.base.random.TextDigest;
import io.quorate.control.core.Upkeep;
import io.quorate.control.inventory.InterfaceRecord;
import io.quorate.control.inventory.TunnelWatch;
import io.quorate.control.inventory.TunnelWatch.Standing;
import io.quorate.control.records.Edit;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Keeps each switch's {@link TunnelWatch}. The switches form a ring, and each has BFD sessions with
 * its two neighbours, so their number grows only as that of the switches.
 *
 * <p>Say that s1 has the witnesses s2 and s3. If s1 loses only its controllers, they still hear it,
 * and nothing changes. If it loses the underlay too, nobody can tell it to give up its routers, but
 * its guard closes. Both witnesses report their sessions as down, so s1 is shunned: they delete the
 * sessions, lest the underlay's return open the guard again. When they have confirmed that, and a
 * session has had the time to end at s1 too, s1 is fenced and its routers may move. It becomes a
 * member again only after it has confirmed tables without them.
 *
 * <p>If s1 itself reports that it hears nobody, a controller still reaches it. Then it loses its
 * guard, since it may be the last switch alive, and gives up a router only when it is told to.
 */
final class Witnesses {
  /** Longer than a session takes to find that its other end has gone. */
  private static final Duration CLOSING = TunnelWatch.INTERVAL.multipliedBy(TunnelWatch.MISSES + 1);

  /** Longer than new sessions take to come up, at their first rate of a packet a second. */
  private static final Duration STARTING = Duration.ofSeconds(5);

  private final Edit edit;
  private final Upkeep.Means means;
  private final Map<String, SwitchState> switches;

  /** In the order of their names' digests, so that a rack's switches are seldom neighbours. */
  private final List<SwitchState> ring;

  private Witnesses(Edit edit, Upkeep.Means means, Map<String, SwitchState> switches) {
    this.edit = edit;
    this.means = means;
    this.switches = switches;
    this.ring =
        switches.values().stream()
            .filter(each -> !each.known().lost() && each.watch().isMember())
            .sorted(Comparator.comparingLong(each -> TextDigest.of(each.name())))
            .toList();
  }

  /** Nothing is watched while no router has a gateway switch. */
  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  static void review(Edit edit, Upkeep.Means means) {
    Map<String, SwitchState> watched =
        edit.under(GatewayChoice.PREFIX).isEmpty() ? new TreeMap<>() : SwitchState.all(edit);
    watched.values().removeIf(each -> each.address().isEmpty());
    for (String key : List.copyOf(edit.under(TunnelWatch.PREFIX).keySet())) {
      if (!watched.containsKey(key.substring(TunnelWatch.PREFIX.length()))) {
        edit.remove(key);
      }
    }
    new Witnesses(edit, means, watched).write();
  }

  private void write() {
    Map<String, TunnelWatch> next = new TreeMap<>();
    Map<String, Set<String>> peers = new TreeMap<>();
    for (SwitchState each : switches.values()) {
      List<String> neighbours = neighbours(each);
      TunnelWatch watch = advance(each, neighbours);
      next.put(each.name(), watch);
      for (String peer : union(neighbours, watch.possibleWitnesses())) {
        peers.computeIfAbsent(each.name(), _ -> new TreeSet<>()).add(peer);
        peers.computeIfAbsent(peer, _ -> new TreeSet<>()).add(each.name());
      }
    }
    next.forEach((name, watch) -> {
      List<String> addresses =
          peers.getOrDefault(name, new TreeSet<>()).stream()
              .filter(peer -> requireNonNull(next.get(peer)).isMember())
              .map(peer -> named(peer).address())
              .distinct()
              .toList();
      edit.put(
          TunnelWatch.key(name),
          new TunnelWatch(
              addresses,
              watch.witnesses(),
              watch.possibleWitnesses(),
              watch.guarded(),
              watch.isolated(),
              watch.standing(),
              watch.ticket()));
    });
  }

  private SwitchState named(String name) {
    return requireNonNull(switches.get(name));
  }

  /** The nearest in both directions; isolated ones only if there are no others. */
  private List<String> neighbours(SwitchState of) {
    int at = ring.indexOf(of);
    if (at < 0) {
      return List.of();
    }
    List<SwitchState> others =
        Stream.concat(ring.subList(at, ring.size()).stream(), ring.subList(0, at).stream())
            .filter(each -> !each.address().equals(of.address()))
            .toList();
    List<SwitchState> reaching = others.stream().filter(each -> !each.watch().isolated()).toList();
    List<SwitchState> chosen = reaching.isEmpty() ? others : reaching;
    return chosen.isEmpty()
        ? List.of()
        : union(List.of(chosen.getFirst().name()), List.of(chosen.getLast().name()));
  }

  /** All but the addresses, which depend on the other switches' results. */
  private TunnelWatch advance(SwitchState of, List<String> neighbours) {
    TunnelWatch was = of.watch();
    List<String> witnesses = witnesses(of, neighbours);
    boolean hasChanged = !witnesses.equals(was.witnesses());
    boolean isConfirmed = !hasChanged && of.hasConfirmed(was.ticket());
    List<String> possible =
        isConfirmed
            ? witnesses
            : union(was.possibleWitnesses(), witnesses).stream()
                .filter(switches::containsKey)
                .toList();
    boolean guarded = !witnesses.isEmpty() && (isConfirmed || was.guarded());
    Standing standing = standing(of, possible, guarded, isConfirmed);
    boolean isolated = witnesses.isEmpty() && isIsolated(of);
    if (isolated && !was.isolated()) {
      means.report("switch " + of.name() + " reaches no other switch by its tunnels");
    }
    if (standing == Standing.FENCED && was.standing() != standing) {
      means.report("switch " + of.name() + " is cut off, and other switches take its routers");
    }
    boolean isNews = hasChanged || (was.isMember() && standing != Standing.MEMBER);
    long ticket = isNews ? means.ticket() : was.ticket();
    return new TunnelWatch(List.of(), witnesses, possible, guarded, isolated, standing, ticket);
  }

  /** A witness comes when both ends hear each other, but goes only by the switch's own word. */
  private List<String> witnesses(SwitchState of, List<String> neighbours) {
    List<String> former = of.watch().witnesses();
    if (of.owner() == null) {
      return former;
    }
    List<String> heard =
        union(former, neighbours).stream()
            .filter(peer -> switches.containsKey(peer) && hears(of.name(), peer))
            .filter(peer -> former.contains(peer) || hears(peer, of.name()))
            .toList();
    List<String> near = heard.stream().filter(neighbours::contains).toList();
    return near.isEmpty() ? heard : near;
  }

  private boolean hears(String listener, String speaker) {
    String port = TunnelWatch.portName(named(speaker).address());
    return edit.find(InterfaceRecord.class, InterfaceRecord.key(listener, port))
        .filter(InterfaceRecord::up)
        .isPresent();
  }

  private Standing standing(
      SwitchState of, List<String> possible, boolean guarded, boolean isConfirmed) {
    TunnelWatch was = of.watch();
    if (was.isMember()) {
      boolean isSilent = guarded && possible.stream().noneMatch(peer -> hears(peer, of.name()));
      return isSilent ? Standing.SHUNNED : Standing.MEMBER;
    }
    if (!guarded) {
      return isConfirmed ? Standing.MEMBER : Standing.SHUNNED;
    }
    boolean isClosed =
        was.standing() == Standing.FENCED
            || (possible.stream().allMatch(peer -> named(peer).hasConfirmed(was.ticket()))
                && means.hasLasted("shunned " + of.name() + " " + was.ticket(), CLOSING));
    return isClosed ? Standing.FENCED : Standing.SHUNNED;
  }

  /** For a switch without witnesses. */
  private boolean isIsolated(SwitchState of) {
    return of.owner() != null
        && switches.values().stream()
            .anyMatch(other -> !other.known().lost() && !other.name().equals(of.name()))
        && (of.watch().isolated()
            || !of.watch().witnesses().isEmpty()
            || (isUnheard(of) && means.hasLasted("unheard " + of.name(), STARTING)));
  }

  /** True if it has sessions that exist at both ends, and none is up. */
  private boolean isUnheard(SwitchState of) {
    String port = TunnelWatch.portName(of.address());
    List<String> callers =
        switches.keySet().stream()
            .filter(peer -> edit.get(InterfaceRecord.key(peer, port)) != null)
            .toList();
    return !callers.isEmpty() && callers.stream().noneMatch(peer -> hears(of.name(), peer));
  }

  private static List<String> union(List<String> some, List<String> more) {
    return Stream.concat(some.stream(), more.stream()).distinct().sorted().toList();
  }
}
