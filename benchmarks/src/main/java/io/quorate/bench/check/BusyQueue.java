package io.quorate.bench.check;

import io.quorate.check.history.History;
import io.quorate.check.history.HistoryRecorder;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/**
 * Makes histories of a FIFO queue with clients that take {@link Turns}: half of the operations
 * enqueue, each a value of its own, and half dequeue. A dequeue that finds the queue empty fails.
 */
final class BusyQueue extends Turns<BusyQueue.Client> {

  static final class Client extends Turns.Client {
    boolean enqueues;
    long value;
    @Nullable Object dequeued;
  }

  private final int operations;
  private final HistoryRecorder recorder = new HistoryRecorder();
  private final Deque<Long> queue = new ArrayDeque<>();
  private long nextValue = 1;

  private BusyQueue(int operations, long seed) {
    super(seed);
    this.operations = operations;
  }

  /** A history of a queue that is empty at first. */
  static History history(int clients, int operations, long seed) {
    BusyQueue made = new BusyQueue(operations, seed);
    made.run(clients);
    return made.recorder.history();
  }

  @Override
  Client newClient() {
    return new Client();
  }

  @Override
  boolean wantsMore() {
    return recorder.operations() < operations;
  }

  @Override
  void invoke(Client client) {
    client.enqueues = random.nextBoolean();
    if (client.enqueues) {
      client.value = nextValue++;
      recorder.invoke(client.process, "enqueue", client.value, 0);
    } else {
      recorder.invoke(client.process, "dequeue", null, 0);
    }
  }

  @Override
  void takeEffect(Client client) {
    if (client.enqueues) {
      queue.add(client.value);
    } else {
      client.dequeued = queue.poll();
    }
  }

  @Override
  void complete(Client client) {
    if (client.enqueues) {
      recorder.ok(client.process, 0);
    } else if (client.dequeued != null) {
      recorder.ok(client.process, client.dequeued, 0);
    } else {
      recorder.fail(client.process, null, 0);
    }
  }
}
