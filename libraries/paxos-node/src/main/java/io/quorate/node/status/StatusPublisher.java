package io.quorate.node.status;

import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import io.quorate.node.Registration;
import io.quorate.node.engine.GroupContext;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Holds a group's status, and reports changes to listeners, the logger and the flight recorder. */
public final class StatusPublisher {

  private static final Logger LOG = LoggerFactory.getLogger(Group.class);

  private final GroupContext group;
  private final StatusListeners<GroupStatus> listeners;
  private final StatusListeners<Long> appliedListeners;
  private long appliedSlot;
  private volatile GroupStatus current;
  private volatile boolean ended;

  public StatusPublisher(GroupContext group) {
    this.group = group;
    this.listeners = new StatusListeners<>(group, false);
    this.appliedListeners = new StatusListeners<>(group, true);
    this.current = inactive(group.self(), null);
  }

  public GroupStatus current() {
    Optional<String> blocked = ended ? Optional.empty() : group.node().health().loopProblem();
    return blocked.isEmpty() ? current : with(current, current.leader(), blocked);
  }

  public synchronized Registration addListener(Consumer<GroupStatus> listener) {
    return listeners.add(listener, current);
  }

  public synchronized Registration addAppliedListener(LongConsumer listener) {
    return appliedListeners.add(listener::accept, appliedSlot);
  }

  /** Publishes that every slot below this one is applied. */
  public void publishApplied(long slot) {
    if (slot != appliedSlot) {
      synchronized (this) {
        appliedSlot = slot;
        appliedListeners.tell(slot);
      }
    }
  }

  public void publish(GroupStatus next) {
    if (!next.equals(current)) {
      report(current, next);
      set(next);
    }
  }

  /** Publishes that the member has stopped; the caller logs why. */
  public void publishLast(@Nullable String problem) {
    ended = true;
    set(with(current, 0, Optional.ofNullable(problem)));
  }

  private static GroupStatus with(GroupStatus status, int leader, Optional<String> problem) {
    return new GroupStatus(
        status.self(), leader, status.voters(), status.learners(), status.format(), problem);
  }

  private synchronized void set(GroupStatus next) {
    current = next;
    listeners.tell(next);
  }

  private void report(GroupStatus before, GroupStatus next) {
    if (next.leader() != before.leader()) {
      LOG.info(
          "{}: the leader is {}", group, next.leader() == 0 ? "unknown" : "node " + next.leader());
      group.node().counters().leaderChanges.add(next.leader() == 0 ? 0 : 1);
      FlightEvents.leaderChanged(group, next);
    }
    if (!next.voters().equals(before.voters()) || !next.learners().equals(before.learners())) {
      LOG.info("{}: voters {}, learners {}", group, next.voters(), next.learners());
      FlightEvents.membersChanged(group, next);
    }
    if (before.format() != 0 && next.format() != before.format()) {
      LOG.info("{}: upgraded to format {}", group, next.format());
    }
    if (!next.problem().equals(before.problem())) {
      next.problem().ifPresent(problem -> LOG.warn("{}: {}", group, problem));
    }
  }

  /** The status of a member that is not running. */
  public static GroupStatus inactive(int self, @Nullable String problem) {
    return new GroupStatus(self, 0, List.of(), List.of(), 0, Optional.ofNullable(problem));
  }
}
