package io.quorate.control.web;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import org.jspecify.annotations.Nullable;

/** Lets only so many requests work at a time; the others wait in their order. Thread-safe. */
final class Turns {

  private final SequencedSet<Runnable> waiting = new LinkedHashSet<>();
  private int free;

  Turns(int count) {
    this.free = count;
  }

  /** Runs the start now, or on the thread that passes a turn on. It must lead to {@link #pass}. */
  void await(Runnable start) {
    if (takeOrQueue(start)) {
      start.run();
    }
  }

  private synchronized boolean takeOrQueue(Runnable start) {
    if (free == 0) {
      waiting.add(start);
      return false;
    }
    free--;
    return true;
  }

  /** Returns false if it does not wait, so that it has been or is being started. */
  synchronized boolean withdraw(Runnable start) {
    return waiting.remove(start);
  }

  void pass() {
    Runnable next = nextOrFree();
    if (next != null) {
      next.run();
    }
  }

  private synchronized @Nullable Runnable nextOrFree() {
    if (waiting.isEmpty()) {
      free++;
      return null;
    }
    return waiting.removeFirst();
  }
}
