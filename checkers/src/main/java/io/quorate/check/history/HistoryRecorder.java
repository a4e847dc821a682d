package io.quorate.check.history;

import org.jspecify.annotations.Nullable;

/**
 * Records a history as it happens. Events are ordered by the calls to this class; timestamps do not
 * affect verdicts. Not thread-safe.
 *
 * <p>Values may be null, booleans, numbers, strings, {@link Keyword}s, and lists, maps and sets of
 * these. Integers become {@code Long} and collections are copied. Other values cause an {@code
 * IllegalArgumentException}, and an event out of sequence an {@code IllegalStateException}. A
 * process may continue after {@link #info}; the crashed operation stays open forever.
 */
public final class HistoryRecorder {
  private final HistoryBuilder builder = new HistoryBuilder();

  /** A process calls {@code f} on the history's only object; returns the operation's number. */
  public int invoke(int process, String f, @Nullable Object value, long timeNs) {
    return invoke(process, f, null, value, timeNs);
  }

  /** A process calls {@code f} on {@code key}; returns the operation's number in the history. */
  public int invoke(
      int process, String f, @Nullable Object key, @Nullable Object value, long timeNs) {
    builder.appendOrThrow(
        event(EventType.INVOKE, process, f, Canonical.of(key), value, null, timeNs));
    return builder.operations() - 1;
  }

  /** Completes the pending operation with a result. For a write, Jepsen repeats the argument. */
  public void ok(int process, @Nullable Object value, long timeNs) {
    builder.appendOrThrow(
        event(EventType.OK, process, builder.pendingF(process), null, value, null, timeNs));
  }

  /** The pending operation returned, and its argument stands for its result. */
  public void ok(int process, long timeNs) {
    ok(process, builder.pendingInput(process), timeNs);
  }

  /** The pending operation was refused and changed nothing, for this reason. */
  public void fail(int process, @Nullable Object error, long timeNs) {
    fail(process, null, error, timeNs);
  }

  void fail(int process, @Nullable Object claim, @Nullable Object error, long timeNs) {
    builder.appendOrThrow(
        event(EventType.FAIL, process, builder.pendingF(process), null, claim, error, timeNs));
  }

  /** Completes the pending operation with an indeterminate outcome. */
  public void info(int process, @Nullable Object error, long timeNs) {
    builder.appendOrThrow(
        event(EventType.INFO, process, builder.pendingF(process), null, null, error, timeNs));
  }

  /**
   * Sets an operation's position in the system's own order, from 0, such as its log slot. Pass the
   * number that {@link #invoke} returned. The last position set wins.
   */
  public void position(int operation, long position) {
    if (operation < 0 || operation >= builder.operations() || position < 0) {
      throw new IllegalArgumentException(
          "invalid position " + position + " for operation " + operation);
    }
    builder.setPosition(operation, position);
  }

  /** A fault was injected or healed: an annotation, written as a line of Jepsen's nemesis. */
  public void fault(String f, @Nullable Object value, long timeNs) {
    builder.annotate("nemesis", EventType.INFO, f, Canonical.of(value), timeNs, Event.NO_INDEX);
  }

  public boolean isPending(int process) {
    return builder.isPending(process);
  }

  public int operations() {
    return builder.operations();
  }

  /** Returns the history so far, in which pending operations count as crashed. */
  public History history() {
    return builder.build();
  }

  private static Event event(
      EventType type,
      int process,
      String f,
      @Nullable Object key,
      @Nullable Object value,
      @Nullable Object error,
      long timeNs) {
    return new Event(
        type, process, f, key, Canonical.of(value), Canonical.of(error), timeNs, Event.NO_INDEX);
  }
}
