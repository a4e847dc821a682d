package io.quorate.check.model;

import io.quorate.check.history.Edn;
import io.quorate.check.model.Kind.Container;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The built-in models. Unless stated otherwise, a failed call is ignored, a crashed update may take
 * effect at any time after its invocation or never, and a crashed read is ignored. {@link Reading}
 * controls what nil reads, failed cas calls and failed dequeues reveal.
 */
public final class Models {
  private static final List<String> NAMES =
      List.of(
          "register",
          "cas-register",
          "kv",
          "multi-register",
          "mutex",
          "fifo-queue",
          "unordered-queue",
          "priority-queue",
          "set",
          "stack",
          "counter",
          "log");

  private Models() {}

  /** The names that {@link #named} knows, in the order in which a help text should show them. */
  public static List<String> names() {
    return NAMES;
  }

  /** The model of this name with initial value nil and the default reading. */
  public static Model<?> named(String name) {
    return named(name, null, Reading.DEFAULT);
  }

  /**
   * Returns the model with this name.
   *
   * @param initial the initial value of the register, counter or each key; a map for a
   *     multi-register; a {@link ByKey} for values per key; null for models that start empty
   * @throws IllegalArgumentException if the name or the initial value is invalid
   */
  public static Model<?> named(String name, @Nullable Object initial, Reading reading) {
    return switch (name) {
      case "register" -> register(initial, reading);
      case "cas-register" -> casRegister(initial, reading);
      case "kv" -> keyValue(initial, reading);
      case "multi-register" -> multiRegister(initial, reading);
      case "mutex" -> empty(name, initial, mutex());
      case "fifo-queue" -> empty(name, initial, fifoQueue(reading));
      case "unordered-queue" -> empty(name, initial, unorderedQueue(reading));
      case "priority-queue" -> empty(name, initial, priorityQueue(reading));
      case "set" -> empty(name, initial, set(reading));
      case "stack" -> empty(name, initial, stack(reading));
      case "counter" -> counter(initial, reading);
      case "log" -> empty(name, initial, log(reading));
      default ->
          throw new IllegalArgumentException(
              "no model is named " + name + "; choose one of " + String.join(", ", NAMES));
    };
  }

  /** A register with {@code read} and {@code write v}. */
  public static Model<Held> register(@Nullable Object initial, Reading reading) {
    return RegisterModel.plain(held(initial), reading);
  }

  /** A register that has {@code cas [from to]} too. */
  public static Model<Held> casRegister(@Nullable Object initial, Reading reading) {
    return RegisterModel.withCas(held(initial), reading);
  }

  /**
   * A key-value store with {@code get}, {@code put v}, {@code append v}, {@code cas [from to]} and
   * {@code delete}, checked per key. A cas that returns false saw another value. Append creates or
   * extends a string or list. Delete leaves nil, or the initial value if that is empty, and
   * succeeds on an absent key.
   */
  public static Model<Held> keyValue(@Nullable Object initial, Reading reading) {
    return RegisterModel.keyValue(held(initial), reading);
  }

  private static Held held(@Nullable Object initial) {
    return new Held(initial instanceof Integer n ? (Object) n.longValue() : initial);
  }

  /**
   * Registers accessed atomically by {@code txn [[:r k v] [:w k v] …]}, {@code read {k v …}} and
   * {@code write {k v …}}. The initial value is a map, or one value for all registers.
   */
  public static Model<?> multiRegister(@Nullable Object initial, Reading reading) {
    return new MultiRegister(
        initial instanceof Map<?, ?> ? initial : held(initial).value(), reading);
  }

  /** A lock with {@code acquire} and {@code release} that does not track its holder. */
  public static Model<?> mutex() {
    return new Mutex();
  }

  /**
   * A FIFO queue of non-nil values with {@code enqueue v} and {@code dequeue}. A dequeue that
   * returns nil found the queue empty; a crashed one took the head or nothing.
   */
  public static Model<?> fifoQueue(Reading reading) {
    return new ContainerModel(
        "fifo-queue", Container.QUEUE, PersistentQueue.EMPTY, ContainerModel.QUEUE, reading);
  }

  /** Like {@link #fifoQueue}, but a dequeue may take any value. */
  public static Model<?> unorderedQueue(Reading reading) {
    return new ContainerModel(
        "unordered-queue", Container.BAG, Bag.EMPTY, ContainerModel.QUEUE, reading);
  }

  /** Like {@link #fifoQueue}, with {@code insert n} and {@code delete-min} on integers. */
  public static Model<?> priorityQueue(Reading reading) {
    return new ContainerModel(
        "priority-queue", Container.PRIORITY_QUEUE, Heap.EMPTY, ContainerModel.PRIORITY, reading);
  }

  /** Like {@link #fifoQueue}, but last in, first out, with {@code push v} and {@code pop}. */
  public static Model<?> stack(Reading reading) {
    return new ContainerModel(
        "stack", Container.STACK, PersistentStack.EMPTY, ContainerModel.STACK, reading);
  }

  /** A set with {@code add v}, {@code remove v}, {@code contains v} and {@code read} of all. */
  public static Model<?> set(Reading reading) {
    return new ElementSet(reading);
  }

  /**
   * A counter with {@code add n} and {@code read}. If it starts at 0, a read of nil means 0.
   *
   * @throws IllegalArgumentException unless {@code initial} is an integer, or null for 0
   */
  public static Model<?> counter(@Nullable Object initial) {
    return counter(initial, Reading.DEFAULT);
  }

  private static Model<?> counter(@Nullable Object initial, Reading reading) {
    return switch (held(initial).value()) {
      case null -> new CounterModel(0, reading);
      case Long n -> new CounterModel(n, reading);
      default ->
          throw new IllegalArgumentException(
              "a counter must start as a whole number, not " + Edn.print(initial));
    };
  }

  /** An append-only log with {@code append v} and {@code read} of all values in order. */
  public static Model<?> log(Reading reading) {
    return new Log(reading);
  }

  private static Model<?> empty(String name, @Nullable Object initial, Model<?> model) {
    if (initial != null) {
      throw new IllegalArgumentException(
          "model "
              + name
              + " has no initial value; it starts "
              + (name.equals("mutex") ? "free" : "empty"));
    }
    return model;
  }
}
