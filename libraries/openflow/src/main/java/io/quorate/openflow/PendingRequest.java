package io.quorate.openflow;

import io.quorate.openflow.OpenFlowMessage.ErrorReply;
import io.quorate.openflow.OpenFlowMessage.StatisticsReply;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A request that awaits its reply. All methods run on the connection's thread. */
sealed interface PendingRequest {

  /** Accepts a message with this transaction id; returns true if it is the last. */
  boolean take(OpenFlowMessage message, OpenFlowVersion version);

  /** The connection is gone. */
  void fail(OpenFlowException reason);

  /** One answer, or an error. */
  record Single(String what, CompletableFuture<OpenFlowMessage> answer) implements PendingRequest {
    @Override
    public boolean take(OpenFlowMessage message, OpenFlowVersion version) {
      if (message instanceof ErrorReply error) {
        answer.completeExceptionally(refused(what, error, version));
      } else {
        answer.complete(message);
      }
      return true;
    }

    @Override
    public void fail(OpenFlowException reason) {
      answer.completeExceptionally(reason);
    }
  }

  /** Answers in parts, until one says that it is the last. */
  record Parts(String what, List<Object> soFar, CompletableFuture<List<Object>> answer)
      implements PendingRequest {
    private static final int ENTRIES_MAX = 2_000_000;

    Parts(String what, CompletableFuture<List<Object>> answer) {
      this(what, new ArrayList<>(), answer);
    }

    @Override
    public boolean take(OpenFlowMessage message, OpenFlowVersion version) {
      if (message instanceof StatisticsReply(boolean more, List<?> entries)) {
        soFar.addAll(entries);
        if (soFar.size() > ENTRIES_MAX) {
          throw new MalformedMessageException(
              "the answer to " + what + " has more than " + ENTRIES_MAX + " entries");
        }
        if (!more) {
          answer.complete(List.copyOf(soFar));
        }
        return !more;
      }
      OpenFlowException reason =
          message instanceof ErrorReply error
              ? refused(what, error, version)
              : new MalformedMessageException("the answer to " + what + " has an unexpected type");
      answer.completeExceptionally(reason);
      return true;
    }

    @Override
    public void fail(OpenFlowException reason) {
      answer.completeExceptionally(reason);
    }
  }

  /** A message that is answered only by an error; a barrier completes it. */
  record Told(int place, List<Refusal> refusals) implements PendingRequest {
    @Override
    public boolean take(OpenFlowMessage message, OpenFlowVersion version) {
      if (message instanceof ErrorReply error) {
        refusals.add(new Refusal(place, error));
      }
      return false;
    }

    @Override
    public void fail(OpenFlowException reason) {
      // The barrier behind it says so.
    }
  }

  /** The error for one message of a batch. */
  record Refusal(int place, ErrorReply error) {}

  private static OpenFlowException refused(String what, ErrorReply error, OpenFlowVersion version) {
    return new OpenFlowException(
        "the switch refused " + what + ": " + ErrorNames.text(version, error));
  }
}
