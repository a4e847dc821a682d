package io.quorate.hosts.stepfeed;

import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.ReplyDigest;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/** The steps that a server has been sent and has not finished, and the retries behind them. */
final class OpenSteps {

  /** An entry of the log, its offset, and the reply that a replay must give. */
  record Sent(long offset, LogEntry entry, ReplyDigest demanded) {}

  private final ArrayDeque<Sent> steps = new ArrayDeque<>();

  /** Retries wait for the steps before them, one of which may be their original. */
  private final ArrayDeque<Sent> retries = new ArrayDeque<>();

  private int bytes;

  void add(Sent step) {
    steps.add(step);
    bytes += step.entry().length();
  }

  void addRetry(long offset, LogEntry retry) {
    retries.add(new Sent(offset, retry, ReplyDigest.NONE));
  }

  Sent oldest() {
    return steps.element();
  }

  Sent removeOldest() {
    Sent step = steps.remove();
    bytes -= step.entry().length();
    assert steps.isEmpty() == (bytes == 0) : "the window has lost count of its bytes";
    return step;
  }

  /** Hands over the retries that no step is ahead of. */
  void releaseRetries(Consumer<Sent> answer) {
    while (!retries.isEmpty() && (isEmpty() || retries.element().offset() < oldest().offset())) {
      answer.accept(retries.remove());
    }
  }

  boolean isEmpty() {
    return steps.isEmpty();
  }

  int size() {
    return steps.size();
  }

  int bytes() {
    return bytes;
  }

  int retries() {
    return retries.size();
  }

  void clear() {
    steps.clear();
    retries.clear();
    bytes = 0;
  }
}
