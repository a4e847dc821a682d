package io.quorate.node.commands;

import io.quorate.node.NodeConfig;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupContext;
import io.quorate.node.spi.EventLoop;
import io.quorate.node.status.NodeCounters;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** The unanswered requests of one group at this node: enforces their limits and their deadlines. */
public final class OpenRequests {

  private final GroupContext group;
  private final NodeConfig config;
  private final EventLoop loop;
  private final AtomicInteger count = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private @Nullable Request oldest;
  private @Nullable Request newest;

  /** No tracked request has an earlier deadline. */
  private long earliestNs;

  public OpenRequests(GroupContext group) {
    this.group = group;
    this.config = group.node().config();
    this.loop = group.node().environment().loop();
  }

  /** Makes a request, on the caller's thread. It has already failed if it exceeds a limit. */
  public Request create(GroupOperation operation, int length, long timeoutNs) {
    boolean fits = length <= Formats.COMMAND_BYTES_MAX;
    Request request =
        new Request(this, operation, fits ? length : 0, loop.nanoTime() + timeoutNs, loop);
    int countNow = count.incrementAndGet();
    long bytesNow = bytes.addAndGet(request.bytes());
    if (!fits) {
      request.fail(
          Reason.TOO_LARGE, "a request of " + length + " bytes exceeds the limit of 2 MiB");
    } else if (countNow > config.queueRequests()) {
      request.fail(
          Reason.QUEUE_FULL, "the queue is full (queue-requests: " + config.queueRequests() + ")");
    } else if (bytesNow > config.queueBytes()) {
      request.fail(
          Reason.QUEUE_FULL, "the queue is full (queue-bytes: " + config.queueBytes() + ")");
    }
    return request;
  }

  public int count() {
    return count.get();
  }

  public long bytes() {
    return bytes.get();
  }

  String describe(String message) {
    return group + ": " + message;
  }

  /** Starts watching the deadline of a request that has reached the event loop. */
  public synchronized void track(Request request) {
    if (newest == null || request.deadlineNs() - earliestNs < 0) {
      earliestNs = request.deadlineNs();
    }
    if (newest == null) {
      oldest = request;
    } else {
      newest.newer = request;
    }
    request.older = newest;
    request.tracked = true;
    newest = request;
  }

  public boolean isEmpty() {
    return oldest == null;
  }

  void finished(Request request, NodeCounters.Outcome outcome) {
    count.decrementAndGet();
    bytes.addAndGet(-request.bytes());
    group.node().counters().requests(outcome).increment();
    if (request.tracked) {
      unlink(request);
    }
  }

  private synchronized void unlink(Request request) {
    if (request.older == null) {
      oldest = request.newer;
    } else {
      request.older.newer = request.newer;
    }
    if (request.newer == null) {
      newest = request.older;
    } else {
      request.newer.older = request.older;
    }
    request.older = null;
    request.newer = null;
  }

  /** The requests whose deadline has passed; the caller must end them. */
  public List<Request> overdue() {
    if (oldest == null) {
      return List.of();
    }
    long now = loop.nanoTime();
    if (now - earliestNs < 0) {
      return List.of();
    }
    List<Request> overdue = new ArrayList<>();
    long shortestNs = config.requestTimeout().toNanos();
    for (Request each = oldest; each != null; each = each.newer) {
      long leftNs = each.deadlineNs() - now;
      if (leftNs <= 0) {
        overdue.add(each);
      } else {
        shortestNs = Math.min(shortestNs, leftNs);
      }
    }
    earliestNs = now + shortestNs;
    return overdue;
  }

  public void failAll(Reason reason, String message) {
    while (oldest != null) {
      oldest.fail(reason, message);
    }
  }

  /**
   * As {@link #failAll}, for another thread than the loop. Changes of the list are locked for it.
   */
  public void abandon(String message) {
    List<Request> open = new ArrayList<>();
    synchronized (this) {
      for (Request each = oldest; each != null; each = each.newer) {
        open.add(each);
      }
    }
    open.forEach(request -> request.abandon(message));
  }
}
