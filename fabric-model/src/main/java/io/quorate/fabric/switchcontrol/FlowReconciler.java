package io.quorate.fabric.switchcontrol;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.plan.Routes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides the Paxos flow tables of one switch. The driver reports events, and then takes updates
 * from {@link #next} until there are none; it asks again at {@link #dueNs}. Safety never depends on
 * this class: a frame that wrong flows lose is sent again. Not thread-safe.
 *
 * <ul>
 *   <li>The own switch follows the leaders that its replicas trust, the participants and the links.
 *   <li>A new leader redirects every other participant once, because a switch whose process is dead
 *       would keep sending requests to the old leader. It retries for as long as it leads.
 *   <li>The own switch is checked periodically. Flows carry no ballots, so a deposed leader's
 *       redirect may land after a newer one. That is likeliest just after a change, so the checks
 *       start at a short interval then, and back off.
 * </ul>
 */
public final class FlowReconciler {

  /** From a change to the first check. The interval doubles with each check. */
  public static final long CHECK_MIN_NS = 50_000_000;

  public static final long CHECK_MAX_NS = 500_000_000;

  private record Target(String switchName, int serviceIndex) {}

  private final Fabric fabric;
  private final String switchName;
  private final List<Integer> leaders;
  private List<Participants> participants;
  private Set<String> linksDown = new LinkedHashSet<>();
  private Routes routes;

  /** Redirects to send now. */
  private final SequencedSet<Target> unsent = new LinkedHashSet<>();

  /** Redirects to repeat at the next check. */
  private final Set<Target> failed = new LinkedHashSet<>();

  private boolean changed = true;
  private long intervalNs = CHECK_MIN_NS;
  private long checkNs;

  /** Starts with no leaders and all links up; the first update installs the tables. */
  public FlowReconciler(Fabric fabric, String switchName, List<Participants> participants) {
    this.fabric = fabric;
    this.switchName = switchName;
    this.participants = List.copyOf(participants);
    this.leaders = new ArrayList<>(Collections.nCopies(participants.size(), 0));
    this.routes = new Routes(fabric, _ -> true);
  }

  /** The node that the switch's replica trusts, for each service; 0 for none. */
  public List<Integer> leaders() {
    return List.copyOf(leaders);
  }

  /** The switch's replica trusts this node; 0 if it trusts none or restarts. */
  public void leaderChanged(int serviceIndex, int leader) {
    leaders.set(serviceIndex, leader);
    changed = true;
    unsent.removeIf(target -> target.serviceIndex() == serviceIndex);
    failed.removeIf(target -> target.serviceIndex() == serviceIndex);
    if (leads(serviceIndex)) {
      for (String member : participants.get(serviceIndex).members()) {
        if (!member.equals(switchName)) {
          unsent.add(new Target(member, serviceIndex));
        }
      }
    }
  }

  private boolean leads(int serviceIndex) {
    int node = fabric.services().get(serviceIndex).group().node(switchName);
    return node > 0 && leaders.get(serviceIndex) == node;
  }

  /** The participants of each service's group. */
  public void participantsChanged(List<Participants> all) {
    changed |= !all.equals(participants);
    participants = List.copyOf(all);
  }

  /** The names of all links between switches that have no carrier. */
  public void linksChanged(Set<String> down) {
    if (!down.equals(linksDown)) {
      linksDown = new LinkedHashSet<>(down);
      routes = new Routes(fabric, link -> !down.contains(link.name()));
      changed = true;
    }
  }

  /** The switch may have lost or missed entries: it reconnected, or reported a deleted flow. */
  public void tablesInDoubt() {
    changed = true;
  }

  /** A redirect did not reach its switch. The own switch needs no report: each check retries. */
  public void redirectFailed(FlowUpdate.Redirect redirect) {
    if (leads(redirect.serviceIndex())) {
      failed.add(new Target(redirect.switchName(), redirect.serviceIndex()));
    }
  }

  /**
   * The next update, or null if none is due. They come one at a time so that a leader which is
   * deposed while its driver waits for a switch sends no further redirects.
   */
  public @Nullable FlowUpdate next(long nowNs) {
    if (changed || nowNs >= checkNs) {
      intervalNs = changed ? CHECK_MIN_NS : Math.min(2 * intervalNs, CHECK_MAX_NS);
      checkNs = nowNs + intervalNs;
      changed = false;
      unsent.addAll(failed);
      failed.clear();
      return new FlowUpdate.Synchronise(leaders(), routes, participants);
    }
    if (unsent.isEmpty()) {
      return null;
    }
    Target target = unsent.removeFirst();
    int serviceIndex = target.serviceIndex();
    return new FlowUpdate.Redirect(
        target.switchName(),
        serviceIndex,
        leaders.get(serviceIndex),
        participants.get(serviceIndex));
  }

  /** The time of the next check, once {@link #next} has returned null. */
  public long dueNs() {
    return checkNs;
  }
}
