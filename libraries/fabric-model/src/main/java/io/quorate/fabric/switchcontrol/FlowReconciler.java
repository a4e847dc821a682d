package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import io.quorate.fabric.plan.SteeringEdges;
import io.quorate.fabric.switchcontrol.FlowUpdate.Trust;
import io.quorate.paxos.Ballot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides the Paxos flow tables of one switch. The driver reports events, and then takes updates
 * from {@link #next} until there are none; it asks again at {@link #dueNs}. Safety never depends on
 * this class: a frame that wrong flows lose is sent again. Not thread-safe.
 *
 * <ul>
 *   <li>A leader claims and redirects every participant and the {@link SteeringEdges}, again at
 *       each check, because a switch's own member may be dead, stuck or unable to hear it. It
 *       releases its claims when it stops leading. A leader of a user's protocol that names no term
 *       claims only the edges.
 *   <li>The own switch follows the participants, the links, and the highest ballot that its replica
 *       trusts or that claims it. So neither a member that has missed an election nor a deposed
 *       leader undoes a redirect.
 *   <li>The own switch is checked periodically. Reading a switch and changing it are two steps, so
 *       an outdated change may still land last. That is likeliest just after a change, so the
 *       checks start at a short interval then, and back off.
 * </ul>
 */
public final class FlowReconciler {

  /** From a change to the first check. The interval doubles with each check. */
  public static final long CHECK_MIN_NS = 50_000_000;

  public static final long CHECK_MAX_NS = 500_000_000;

  /**
   * How long a claim lasts unless it is renewed. Without an end, a ballot that the group has lost
   * with its disks could keep every later leader from its clients.
   */
  public static final long CLAIM_NS = 4 * CHECK_MAX_NS;

  /** After so long without a change, a leader renews its claims only half as often. */
  private static final long SETTLED_NS = 20 * CHECK_MAX_NS;

  /** The time between two checks from then on. */
  private static final long SETTLED_CHECK_NS = 4 * CHECK_MAX_NS;

  private record Target(String switchName, int serviceIndex) {}

  private final FlowBook book;
  private final String switchName;
  private final List<Trust> trusts = new ArrayList<>();

  private List<Participants> participants;
  private Routes routes;

  /** The switches to redirect now, or to release if this one does not lead. */
  private final SequencedSet<Target> unsent = new LinkedHashSet<>();

  private boolean changed = true;
  private long intervalNs = CHECK_MIN_NS;
  private long changedNs;
  private long checkNs;
  private long claimNs;

  /**
   * Starts with no leaders and all links up. The first update installs the tables, and the next
   * ones release what an earlier process of this switch may have claimed.
   */
  public FlowReconciler(FlowBook book, String switchName, List<Participants> participants) {
    this.book = book;
    this.switchName = switchName;
    this.participants = List.copyOf(participants);
    this.routes = book.routes();
    for (int serviceIndex = 0; serviceIndex < participants.size(); serviceIndex++) {
      trusts.add(new Trust(group(serviceIndex).node(switchName), null));
      if (trusts.getLast().self() > 0) {
        enqueue(serviceIndex, group(serviceIndex).members());
      }
    }
  }

  private PaxosGroup group(int serviceIndex) {
    return book.fabric().services().get(serviceIndex).group();
  }

  /** The node that the switch's replica trusts, for each service; 0 for none. */
  public List<Integer> leaders() {
    return trusts.stream().map(Trust::leader).toList();
  }

  /** The switch's replica trusts this node in this round; node 0 if it trusts none or restarts. */
  public void leaderChanged(int serviceIndex, int leader, int round) {
    boolean led = leads(serviceIndex);
    Ballot ballot = leader == 0 ? null : new Ballot(round, leader);
    trusts.set(serviceIndex, new Trust(trusts.get(serviceIndex).self(), ballot));
    changed = true;
    if (leads(serviceIndex)) {
      unsent.removeIf(target -> target.serviceIndex() == serviceIndex);
    } else if (led) {
      enqueue(serviceIndex, group(serviceIndex).members());
    }
  }

  private boolean leads(int serviceIndex) {
    Trust trust = trusts.get(serviceIndex);
    return trust.self() > 0 && trust.leader() == trust.self();
  }

  /** Adds the edges too. The own switch comes last: its check has pointed it already. */
  private void enqueue(int serviceIndex, List<String> switches) {
    Stream.concat(switches.stream(), book.plans().get(serviceIndex).edges().stream())
        .sorted(Comparator.comparing(switchName::equals))
        .forEach(each -> unsent.add(new Target(each, serviceIndex)));
  }

  /** The participants of each service's group. */
  public void participantsChanged(List<Participants> all) {
    changed |= !all.equals(participants);
    participants = List.copyOf(all);
  }

  /** The names of all links between switches that have no carrier. */
  public void linksChanged(Set<String> down) {
    if (!down.equals(routes.linksDown())) {
      routes = book.routes().withLinksDown(down);
      changed = true;
    }
  }

  /** Some switch may have lost or missed entries: it reconnected, or reported a deleted flow. */
  public void tablesInDoubt() {
    changed = true;
  }

  /**
   * The next update, or null if none is due. They come one at a time so that a leader which is
   * deposed while its driver waits for a switch sends no further redirects. A driver drops an
   * update that does not reach its switch: checks and redirects are repeated, and claims end.
   */
  public @Nullable FlowUpdate next(long nowNs) {
    if (changed || nowNs >= checkNs) {
      changedNs = changed ? nowNs : changedNs;
      intervalNs = changed ? CHECK_MIN_NS : Math.min(2 * intervalNs, CHECK_MAX_NS);
      changed = false;
      boolean isSettled = nowNs - changedNs >= SETTLED_NS;
      checkNs = nowNs + (isSettled ? SETTLED_CHECK_NS : intervalNs);
      claim(isSettled ? nowNs + CLAIM_NS / 2 : checkNs);
      return new FlowUpdate.Check(List.copyOf(trusts), routes, participants);
    }
    if (nowNs >= claimNs) {
      claim(checkNs);
    }
    return unsent.isEmpty() ? null : update(unsent.removeFirst());
  }

  private void claim(long againNs) {
    claimNs = againNs;
    for (int serviceIndex = 0; serviceIndex < trusts.size(); serviceIndex++) {
      if (leads(serviceIndex)) {
        boolean isOverAll =
            !group(serviceIndex).hasOwnProtocol()
                || Objects.requireNonNull(trusts.get(serviceIndex).ballot()).round() > 0;
        enqueue(serviceIndex, isOverAll ? participants.get(serviceIndex).members() : List.of());
      }
    }
  }

  private FlowUpdate update(Target target) {
    int serviceIndex = target.serviceIndex();
    Trust trust = trusts.get(serviceIndex);
    return leads(serviceIndex)
        ? new FlowUpdate.Redirect(
            target.switchName(),
            serviceIndex,
            Objects.requireNonNull(trust.ballot()),
            participants.get(serviceIndex))
        : new FlowUpdate.Release(target.switchName(), serviceIndex, trust.self());
  }

  /** When to ask again, once {@link #next} has returned null. */
  public long dueNs() {
    return claimNs;
  }
}
