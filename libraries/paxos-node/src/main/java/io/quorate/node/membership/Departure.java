package io.quorate.node.membership;

import io.quorate.node.RefusedException.Reason;
import io.quorate.node.engine.GroupHost;
import io.quorate.node.engine.GroupName;
import io.quorate.node.engine.LoopFuture;
import io.quorate.node.engine.NodeContext;
import io.quorate.node.log.GroupLog;
import io.quorate.node.log.SnapshotFiles;
import io.quorate.node.snapshots.DivergenceMark;
import io.quorate.node.snapshots.SnapshotOutput;
import io.quorate.node.spi.EventLoop;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Ends a group's member at this node, until its name can be joined again. A deletion erases first
 * its log and then its snapshot, which the log depends on.
 */
public final class Departure {

  private static final long POLL_NS = 10_000_000;

  private final NodeContext node;
  private final EventLoop loop;
  private final GroupName name;
  private final boolean erases;
  private final CompletableFuture<Void> done;

  public Departure(NodeContext node, GroupName name, boolean erases) {
    this.erases = erases;
    this.node = node;
    this.loop = node.environment().loop();
    this.name = name;
    this.done = new LoopFuture<>(loop);
  }

  public GroupName name() {
    return name;
  }

  public boolean erases() {
    return erases;
  }

  /** What is being done to the group. */
  public String participle() {
    return erases ? "deleted" : "left";
  }

  public CompletableFuture<Void> result() {
    return done.copy();
  }

  public boolean isOver() {
    return done.isDone();
  }

  public void fail(String message) {
    done.completeExceptionally(
        new IllegalStateException(
            "cannot %s group %s: %s".formatted(erases ? "delete" : "leave", name.text(), message)));
  }

  /** Stops the member if there is one, and runs {@code onStopped} when it takes no more frames. */
  public void start(@Nullable GroupHost host, Runnable onStopped) {
    if (host == null && !erases) {
      done.complete(null);
    } else {
      stopWhenReady(host, onStopped, loop.nanoTime());
    }
  }

  private void stopWhenReady(@Nullable GroupHost host, Runnable onStopped, long startNs) {
    long elapsedNs = loop.nanoTime() - startNs;
    if (host != null) {
      if (!erases && !host.prepareToStop(elapsedNs) && elapsedNs < GroupHost.STOP_NS) {
        loop.schedule(() -> stopWhenReady(host, onStopped, startNs), POLL_NS);
        return;
      }
      host.stop(Reason.CLOSED, "the group was " + participle() + " at this node", null);
    }
    onStopped.run();
    awaitSnapshots(host);
  }

  private void awaitSnapshots(@Nullable GroupHost host) {
    if (host != null && host.hasBackgroundTasks()) {
      loop.schedule(() -> awaitSnapshots(host), POLL_NS);
    } else if (!isOver()) {
      finishLog();
    }
  }

  /** A later start must find nothing in the log that a power cut could still take away. */
  private void finishLog() {
    GroupLog log = node.log().group(name.text());
    long ticket = erases ? log.drop() : log.appended();
    Runnable proceed =
        () -> {
          if (log.durable() >= ticket) {
            node.environment().background().execute(this::finishSnapshot);
          }
        };
    log.onDurable(proceed);
    proceed.run();
    node.log().sync();
  }

  private void finishSnapshot() {
    try {
      node.openSnapshots.stream()
          .filter(each -> each.isOf(name))
          .forEach(SnapshotOutput::closeFile);
      if (erases) {
        SnapshotFiles files = node.environment().disk().snapshots();
        files.delete(name.fileName());
        new DivergenceMark(files, name).delete();
      }
      loop.execute(() -> done.complete(null));
    } catch (IOException e) {
      loop.execute(() -> fail(e.toString()));
    }
  }
}
