package io.quorate.paxos.catchup;

import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.MessageSizes;
import io.quorate.paxos.state.EffectSink;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;

/**
 * Limits the rate of repair messages, so that clients do not wait for lagging replicas. All askers
 * share one budget per tick, plus what was recently unused. Requests beyond it wait, and are served
 * in turn.
 */
final class RepairQueue {

  /** With ticks of a millisecond and frames of 1,500 bytes, 48 MB a second. */
  static final int EACH_TICK = 32;

  /** A burst fills at most half of a port queue of 256 frames, and so displaces no proposal. */
  private static final int SAVED_MOST = 4 * EACH_TICK;

  /** An answer that consists of several messages. */
  @FunctionalInterface
  interface Answer {

    /** Sends the next message and returns its {@link MessageSizes#weight}; 0 if there is none. */
    int sendNext(EffectSink out);
  }

  private record Waiting(Message question, Answer answer) {}

  private final NavigableMap<Integer, Queue<Waiting>> byAsker = new TreeMap<>();
  private int left = SAVED_MOST;
  private int served;

  /** Queues an answer, unless the same request is already waiting. */
  void add(int asker, Message question, Answer answer, EffectSink out) {
    Queue<Waiting> own = byAsker.computeIfAbsent(asker, _ -> new ArrayDeque<>());
    boolean isRepeated = own.stream().anyMatch(each -> each.question().equals(question));
    if (!isRepeated && own.size() < FlowControl.BATCHES_MOST) {
      own.add(new Waiting(question, answer));
    }
    serve(out);
  }

  /** True if nothing waits for the next tick. */
  boolean isEmpty() {
    return byAsker.isEmpty();
  }

  void tick(EffectSink out) {
    left = Math.min(SAVED_MOST, left + EACH_TICK);
    serve(out);
  }

  private void serve(EffectSink out) {
    while (left > 0 && !byAsker.isEmpty()) {
      Map.Entry<Integer, Queue<Waiting>> next = byAsker.higherEntry(served);
      if (next == null) {
        next = byAsker.firstEntry();
      }
      Queue<Waiting> own = next.getValue();
      int weight = own.element().answer().sendNext(out);
      if (weight > 0) {
        served = next.getKey();
        left -= weight;
      } else {
        own.remove();
      }
      if (own.isEmpty()) {
        byAsker.remove(next.getKey());
      }
    }
  }
}
