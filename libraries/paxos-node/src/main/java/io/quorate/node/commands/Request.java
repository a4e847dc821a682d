package io.quorate.node.commands;

import io.quorate.node.RefusedException;
import io.quorate.node.RefusedException.Reason;
import io.quorate.node.RequestId;
import io.quorate.node.UnknownOutcomeException;
import io.quorate.node.engine.LoopFuture;
import io.quorate.node.spi.EventLoop;
import io.quorate.node.status.NodeCounters;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * A caller's operation, from its submission to its one outcome. The event loop owns it once
 * submitted.
 */
public final class Request {

  private static final byte[] NO_RESULT = new byte[0];

  private final OpenRequests owner;
  private final GroupOperation operation;
  private final int bytes;
  private final long deadlineNs;
  private final CompletableFuture<byte[]> future;
  private @Nullable RequestId id;
  private boolean mayTakeEffect;
  private boolean done;

  /** The links of the list in {@link OpenRequests}. */
  @Nullable Request older;

  @Nullable Request newer;
  boolean tracked;

  Request(
      OpenRequests owner, GroupOperation operation, int bytes, long deadlineNs, EventLoop loop) {
    this.owner = owner;
    this.operation = operation;
    this.bytes = bytes;
    this.deadlineNs = deadlineNs;
    this.future = new LoopFuture<>(loop);
    if (operation instanceof Command.Retry retry) {
      id = retry.original();
      mayTakeEffect = true;
    }
  }

  public GroupOperation operation() {
    return operation;
  }

  int bytes() {
    return bytes;
  }

  long deadlineNs() {
    return deadlineNs;
  }

  public CompletableFuture<byte[]> future() {
    return future;
  }

  public boolean isDone() {
    return done;
  }

  /** From now on a failure means an unknown outcome. */
  public void started() {
    mayTakeEffect = true;
  }

  /** As {@link #started}, for a command that has been given this id. */
  void sent(RequestId assigned) {
    started();
    if (operation instanceof Command.Apply) {
      id = assigned;
    }
  }

  public void answer(byte[] result) {
    answerWithOwn(result.clone());
  }

  /** Answers with an array that nobody else holds. */
  void answerWithOwn(byte[] result) {
    if (finish(NodeCounters.Outcome.ANSWERED)) {
      future.complete(result);
    }
  }

  public void answer() {
    answer(NO_RESULT);
  }

  /** Ends the request as refused if that is certain, and otherwise as unknown. */
  public void fail(Reason reason, String message) {
    if (!mayTakeEffect) {
      refuse(reason, message, null);
    } else if (finish(NodeCounters.Outcome.UNKNOWN)) {
      future.completeExceptionally(new UnknownOutcomeException(owner.describe(message), id));
    }
  }

  /** Ends a request that is known to have had no effect. */
  public void refuse(Reason reason, String message, @Nullable Throwable cause) {
    if (finish(NodeCounters.Outcome.REFUSED)) {
      future.completeExceptionally(new RefusedException(reason, owner.describe(message), cause));
    }
  }

  /** Ends a command about which a retry could tell no more. */
  void forgotten() {
    id = null;
    fail(Reason.TIMED_OUT, "the command will not run again, but its outcome is no longer kept");
  }

  /** Ends only the future, from any thread. The loop may resume, and then still send a command. */
  void abandon(String message) {
    future.completeExceptionally(
        operation instanceof GroupOperation.Read
                || operation instanceof GroupOperation.Barrier
                || operation instanceof GroupOperation.Report
            ? new RefusedException(Reason.CLOSED, owner.describe(message))
            : new UnknownOutcomeException(owner.describe(message), id));
  }

  private boolean finish(NodeCounters.Outcome outcome) {
    if (done) {
      return false;
    }
    done = true;
    owner.finished(this, outcome);
    return true;
  }
}
