package io.quorate.store.service;

import io.quorate.node.GroupReport;
import io.quorate.node.GroupStatus;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops a member that was removed, so that its clients choose another.
 *
 * <p>A new member is not among the members either, until it has caught up; so only one that has
 * been among them counts as removed. One that was down at the time never learns it from the log,
 * since the others no longer talk to it. So while it has no leader, it asks them.
 */
public final class RemovalWatch implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RemovalWatch.class);

  /** Also lets the answer to the removal reach its client. */
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private static final int INTERVALS_PER_QUESTION = 5;

  private final Backend backend;
  private final NodeConfig node;
  private final Thread thread;
  private volatile boolean wasMember;
  private volatile boolean isRemoved;

  public RemovalWatch(Backend backend, NodeConfig node) {
    this.backend = backend;
    this.node = node;
    this.wasMember = backend.machine().cluster().member(node.id()).isPresent();
    this.thread = Thread.ofVirtual().name("quorate-store-removal").unstarted(this::watch);
  }

  public void start() {
    backend.group().onChange(this::onStatus);
    thread.start();
  }

  public boolean isRemoved() {
    return isRemoved && backend.failure().isDone();
  }

  private void onStatus(GroupStatus status) {
    if (status.voters().contains(status.self()) || status.learners().contains(status.self())) {
      wasMember = true;
      isRemoved = false;
    } else if (wasMember && !status.voters().isEmpty()) {
      isRemoved = true;
    }
  }

  private void watch() {
    try {
      for (int leaderless = 0; !backend.failure().isDone(); ) {
        boolean wasRemoved = isRemoved;
        Thread.sleep(INTERVAL);
        leaderless = backend.hasLeader() ? 0 : leaderless + 1;
        boolean isDue = wasMember && leaderless % INTERVALS_PER_QUESTION == 2;
        if ((wasRemoved && isRemoved) || (isDue && othersSaySo())) {
          isRemoved = true;
          backend
              .failure()
              .complete("it was removed from the store, and its data is of no further use");
        }
      }
    } catch (InterruptedException _) {
      // The member is closed.
    }
  }

  private boolean othersSaySo() throws InterruptedException {
    try {
      GroupReport own = backend.group().report().get();
      return own.members().stream()
          .filter(member -> member.id() != node.id())
          .flatMap(member -> member.address().stream())
          .anyMatch(address -> saysSo(address, own));
    } catch (ExecutionException _) {
      return false; // It has not found the group, or is closing.
    }
  }

  /** Only a member that is further in the same log knows better. */
  private boolean saysSo(Address address, GroupReport own) {
    try {
      return Node.ask(node, address, Backend.GROUP)
          .report()
          .filter(other -> other.clusterId() == own.clusterId())
          .filter(other -> other.appliedSlot() > own.appliedSlot())
          .filter(other -> other.members().stream().noneMatch(each -> each.id() == node.id()))
          .isPresent();
    } catch (IOException | IllegalArgumentException e) {
      LOG.debug("the member at {} does not answer: {}", address, e.getMessage());
      return false;
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }
}
