package io.quorate.hosts.packetfeed;

import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import java.util.ArrayDeque;

/** Retries that wait for the requests before them, so that a client gets its replies in order. */
final class WaitingRetries {
  private record Retry(Request request, LogEntry entry) {}

  private final Site site;
  private final ReplyMatcher matcher;
  private final HeldReplies held;
  private final ArrayDeque<Retry> waiting = new ArrayDeque<>();

  WaitingRetries(Site site, ReplyMatcher matcher, HeldReplies held) {
    this.site = site;
    this.matcher = matcher;
    this.held = held;
  }

  void add(long offset, LogEntry retry) {
    waiting.add(new Retry(Request.of(offset, retry.number(), retry.packet()), retry));
  }

  int size() {
    return waiting.size();
  }

  /** The offset of the first one; the longest if none waits. */
  long firstAt() {
    return waiting.isEmpty() ? Long.MAX_VALUE : waiting.element().request.offset();
  }

  /**
   * Answers those before the first unread entry. Returns when to call again, if no reply or look
   * comes first.
   */
  long answerBelow(long readAt) {
    for (; firstAt() < readAt; waiting.remove()) {
      Retry next = waiting.element();
      long doneNs = matcher.closesNs(next.request, next.entry.original());
      if (doneNs > site.nowNs()) {
        return doneNs;
      }
      held.repeat(next.request.offset(), next.entry);
    }
    return Long.MAX_VALUE;
  }

  /** The entries from this offset on will be sent again. */
  void forgetFrom(long offset) {
    waiting.removeIf(each -> each.request.offset() >= offset);
  }

  void giveUp() {
    waiting.forEach(_ -> site.output.count(Count.RETRY_UNANSWERED));
    waiting.clear();
  }
}
