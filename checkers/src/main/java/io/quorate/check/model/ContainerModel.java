package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A queue, a stack, a priority queue or a bag.
 *
 * <ul>
 *   <li>A put has a non-nil value as its argument; a take has the value as its result.
 *   <li>A take that returned <b>nil</b> found the container empty, under every reading.
 *   <li>A <b>failed</b> put is ignored. So is a failed take, except that under {@link
 *       FailedTake#SAW_EMPTY} it found the container empty.
 *   <li>A <b>crashed</b> put or take may take effect at any time after its invocation, or never.
 *       Such a take removes the next value (any value from a bag), or nothing if there is none.
 * </ul>
 */
record ContainerModel(String name, Kind kind, ContainerState init, Verbs verbs, Reading reading)
    implements Model<ContainerState> {
  record Verbs(Set<String> puts, Set<String> takes, String vocabulary) {}

  static final Verbs QUEUE =
      new Verbs(Set.of("enqueue", "enq"), Set.of("dequeue", "deq"), "enqueue v, dequeue");
  static final Verbs STACK = new Verbs(Set.of("push"), Set.of("pop"), "push v, pop");
  static final Verbs PRIORITY =
      new Verbs(
          Set.of("insert", "enqueue", "add"),
          Set.of("delete-min", "dequeue", "poll"),
          "insert n, delete-min");

  @Override
  public Role role(Call call) {
    if (verbs.puts().contains(call.f())) {
      boolean known = isValue(call.input());
      return !known ? Role.FOREIGN : call.outcome() == Outcome.FAIL ? Role.IGNORED : Role.UPDATE;
    }
    return verbs.takes().contains(call.f()) ? roleOfTake(call) : Role.FOREIGN;
  }

  private Role roleOfTake(Call call) {
    return switch (call.outcome()) {
      case OK -> call.output() == null ? Role.OBSERVATION : roleOfTaken(call.output());
      case INFO -> Role.UPDATE;
      case FAIL -> reading.failedTake() == FailedTake.SAW_EMPTY ? Role.OBSERVATION : Role.IGNORED;
    };
  }

  private Role roleOfTaken(Object value) {
    return isValue(value) ? Role.UPDATE : Role.FOREIGN;
  }

  private boolean isValue(@Nullable Object value) {
    return kind == Kind.Container.PRIORITY_QUEUE ? value instanceof Long : value != null;
  }

  @Override
  public @Nullable ContainerState step(ContainerState contents, Call call) {
    return switch (move(call)) {
      case Move.Put put -> contents.plus(put.value());
      case Move.Take take -> contents.take(take.value());
      case Move.FindEmpty f -> contents.isEmpty() ? contents : null;
      case Move.TakeUnknown t -> contents.isEmpty() ? null : contents.rest();
      case null, default -> null;
    };
  }

  @Override
  public @Nullable Move move(Call call) {
    Object input = call.input();
    if (verbs.puts().contains(call.f())) {
      return input == null ? null : new Move.Put(input);
    }
    if (call.outcome() == Outcome.INFO) {
      return new Move.TakeUnknown();
    }
    Object output = call.outcome() == Outcome.FAIL ? null : call.output();
    return output == null ? new Move.FindEmpty() : new Move.Take(output);
  }

  @Override
  public long footprintBytes(ContainerState contents) {
    return contents.footprintBytes();
  }

  @Override
  public String vocabulary() {
    return verbs.vocabulary();
  }
}
