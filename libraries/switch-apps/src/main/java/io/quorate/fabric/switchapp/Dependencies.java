package io.quorate.fabric.switchapp;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Records which inputs each computation has read, and runs again those whose inputs have changed.
 * An input is named by any value that has {@code equals}.
 */
final class Dependencies {

  /** Code that runs again when one of its inputs changes. */
  abstract static class Computation {
    /** Lower ranks run first. A computation must not change the inputs of a lower rank. */
    final int rank;

    private final List<Object> inputs = new ArrayList<>(2);
    private boolean stale;

    Computation(int rank) {
      this.rank = rank;
    }

    abstract void refresh();

    /**
     * Returns the computation that must run again.
     *
     * @param item the part of the input that has changed, if the input is a collection
     */
    Computation affectedBy(@Nullable Object item) {
      return this;
    }
  }

  /** A result that is an input of its readers. Without any, it is dropped when it goes stale. */
  private final class Memo extends Computation {
    private final Object key;
    private final Supplier<?> function;
    private @Nullable Object value;
    private @Nullable Throwable failure;

    Memo(int rank, Object key, Supplier<?> function) {
      super(rank);
      this.key = key;
      this.function = function;
    }

    @Override
    void refresh() {
      Object before = value;
      boolean failedBefore = failure != null;
      try {
        run(this, () -> value = function.get());
        failure = null;
      } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError e) {
        failure = e;
      }
      if (failedBefore || failure != null || !Objects.equals(before, value)) {
        changed(this, null);
      }
    }

    @Nullable Object get() {
      return switch (failure) {
        case null -> value;
        case Error error -> throw error;
        default -> throw (RuntimeException) failure;
      };
    }
  }

  private static final int UNREAD_MAX = 4_096;

  private final Map<Object, Set<Computation>> readers = new LinkedHashMap<>();
  private final List<ArrayDeque<Computation>> staleByRank = new ArrayList<>();
  private final Map<Object, Memo> memos = new LinkedHashMap<>();

  /** Memos that are no input of any computation, oldest first. {@code packetIn} may use them. */
  private final SequencedSet<Memo> unread = new LinkedHashSet<>();

  private @Nullable Computation running;
  private long reads;

  /** Runs code as this computation, whose inputs are then exactly what the code has read. */
  void run(Computation computation, Runnable code) {
    forget(computation);
    Computation outer = running;
    running = computation;
    try {
      code.run();
    } finally {
      running = outer;
    }
  }

  /** The computation has no inputs any more, and will not run again. */
  void forget(Computation computation) {
    computation.stale = false;
    for (Object input : computation.inputs) {
      Set<Computation> others = Objects.requireNonNull(readers.get(input));
      others.remove(computation);
      if (others.isEmpty()) {
        readers.remove(input);
        if (input instanceof Memo memo) {
          unread.add(memo);
        }
      }
    }
    computation.inputs.clear();
  }

  /** Makes this an input of the computation that runs, if one does. */
  void read(Object input) {
    reads++;
    if (running != null
        && readers.computeIfAbsent(input, _ -> new LinkedHashSet<>(2)).add(running)) {
      running.inputs.add(input);
    }
  }

  long reads() {
    return reads;
  }

  void changed(Object input, @Nullable Object item) {
    Set<Computation> affected = readers.get(input);
    if (affected != null) {
      affected.forEach(reader -> schedule(reader.affectedBy(item)));
    }
  }

  void schedule(Computation computation) {
    if (!computation.stale) {
      computation.stale = true;
      while (staleByRank.size() <= computation.rank) {
        staleByRank.add(new ArrayDeque<>());
      }
      staleByRank.get(computation.rank).add(computation);
    }
  }

  /**
   * The function's result, computed once for equal keys. Its readers run again only if it becomes
   * unequal. What the function throws, each reader gets.
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // Equal keys come with equal functions.
  <T> T memo(int rank, Object key, Supplier<T> function) {
    Memo memo = memos.get(key);
    if (memo == null) {
      memo = new Memo(rank, key, function);
      memo.refresh();
      memos.put(key, memo);
      unread.add(memo);
    } else if (((Computation) memo).stale) {
      memo.refresh();
    }
    if (running == null) {
      trimUnread();
    } else {
      unread.remove(memo);
      read(memo);
    }
    return (T) memo.get();
  }

  /** Runs computations until none is stale. */
  void settle() {
    for (int rank = 0; rank < staleByRank.size(); ) {
      Computation next = staleByRank.get(rank).poll();
      if (next == null) {
        rank++;
      } else if (next.stale) {
        next.stale = false;
        if (next instanceof Memo memo && unread.contains(memo)) {
          drop(memo);
        } else {
          next.refresh();
        }
        rank = 0;
      }
    }
    trimUnread();
  }

  private void trimUnread() {
    while (unread.size() > UNREAD_MAX) {
      drop(unread.getFirst());
    }
  }

  private void drop(Memo memo) {
    unread.remove(memo);
    memos.remove(memo.key, memo);
    forget(memo);
  }
}
