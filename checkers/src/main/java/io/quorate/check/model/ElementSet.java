package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Outcome;
import java.util.Collection;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * See {@link Models#set}. An add or remove that returns true or 1 changed the set; false or 0 means
 * that it did not. Other results, and echoes of the argument, are ignored.
 */
record ElementSet(Reading reading) implements Model<ValueMap<Boolean>> {

  @Override
  public String name() {
    return "set";
  }

  @Override
  public ValueMap<Boolean> init() {
    return ValueMap.empty();
  }

  @Override
  public Role role(Call call) {
    return switch (call.f()) {
      case "add", "remove" -> roleOfChange(call);
      case "contains" -> roleOfContains(call);
      case "read" -> reading.roleOfRead(call, Collection.class);
      default -> Role.FOREIGN;
    };
  }

  private static Role roleOfChange(Call call) {
    if (call.outcome() == Outcome.FAIL) {
      return Role.IGNORED;
    }
    return Boolean.FALSE.equals(changed(call)) ? Role.OBSERVATION : Role.UPDATE;
  }

  /** Whether an addition or removal changed the set; null if it does not say. */
  private static @Nullable Boolean changed(Call call) {
    boolean says = call.outcome() == Outcome.OK && !Objects.equals(call.output(), call.input());
    return switch (says ? call.output() : null) {
      case Boolean did -> did;
      case Long many when many == 0 || many == 1 -> many == 1;
      case null, default -> null;
    };
  }

  private static Role roleOfContains(Call call) {
    if (call.outcome() != Outcome.OK) {
      return Role.IGNORED;
    }
    return call.output() instanceof Boolean ? Role.OBSERVATION : Role.FOREIGN;
  }

  @Override
  public @Nullable ValueMap<Boolean> step(ValueMap<Boolean> set, Call call) {
    return switch (call.f()) {
      case "add", "remove" -> change(set, call);
      case "contains" ->
          Boolean.valueOf(set.get(call.input()) != null).equals(call.output()) ? set : null;
      default -> {
        Set<?> seen = elements(call);
        yield seen != null && holds(set, seen) ? set : null;
      }
    };
  }

  private static @Nullable ValueMap<Boolean> change(ValueMap<Boolean> set, Call call) {
    boolean adds = call.f().equals("add");
    boolean changes = adds == (set.get(call.input()) == null);
    Boolean reply = changed(call);
    if (reply != null && reply != changes) {
      return null;
    }
    return !changes ? set : adds ? set.with(call.input(), true) : set.without(call.input());
  }

  private static boolean holds(ValueMap<Boolean> set, Set<?> elements) {
    if (set.size() != elements.size()) {
      return false;
    }
    for (Object element : elements) {
      if (set.get(element) == null) {
        return false;
      }
    }
    return true;
  }

  /** Returns null if the read lists an element twice, which no set does. */
  private static @Nullable Set<?> elements(Call call) {
    return switch (call.output()) {
      case Set<?> set -> set;
      case Collection<?> list -> {
        Set<?> set = new HashSet<>(list);
        yield set.size() == list.size() ? set : null;
      }
      case null, default -> Set.of();
    };
  }

  @Override
  public Kind kind() {
    return new Kind.Set();
  }

  @Override
  public @Nullable Move move(Call call) {
    return switch (call.f()) {
      case "add" ->
          Boolean.FALSE.equals(changed(call))
              ? new Move.Touch(call.input())
              : new Move.Add(call.input());
      case "read" -> {
        Set<?> seen = elements(call);
        yield seen == null ? null : new Move.ReadSet(seen);
      }
      case "remove", "contains" -> new Move.Touch(call.input());
      default -> null;
    };
  }

  @Override
  public long footprintBytes(ValueMap<Boolean> set) {
    return set.footprintBytes();
  }

  @Override
  public String vocabulary() {
    return "add v, remove v, contains v, read";
  }

  @Override
  public String describe(ValueMap<Boolean> set) {
    return Edn.print(set.toMap().keySet());
  }
}
