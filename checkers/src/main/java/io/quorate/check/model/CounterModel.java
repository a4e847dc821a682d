package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Tagged;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/**
 * See {@link Models#counter}. Counts overflow into {@code BigInteger}. An addition may return the
 * count as {@code #new n} or {@code #old n}, or false if it was rejected.
 */
record CounterModel(long initial, Reading reading) implements Model<CounterModel.Count> {
  record Count(Number value) {
    @Override
    public String toString() {
      return Edn.print(value);
    }
  }

  @Override
  public String name() {
    return "counter";
  }

  @Override
  public Count init() {
    return new Count(initial);
  }

  @Override
  public Role role(Call call) {
    return switch (call.f()) {
      case "add" -> roleOfAdd(call);
      case "read" -> roleOfRead(call);
      default -> Role.FOREIGN;
    };
  }

  private static Role roleOfAdd(Call call) {
    if (!isWhole(call.input())) {
      return Role.FOREIGN;
    }
    if (call.outcome() == Outcome.FAIL || Boolean.FALSE.equals(call.output())) {
      return Role.IGNORED;
    }
    boolean changes = !Long.valueOf(0).equals(call.input());
    return changes ? Role.UPDATE : reply(call) == null ? Role.IGNORED : Role.OBSERVATION;
  }

  private Role roleOfRead(Call call) {
    Role role = reading.roleOfRead(call, Number.class);
    return role == Role.OBSERVATION && call.output() != null && !isWhole(call.output())
        ? Role.FOREIGN
        : role;
  }

  private static boolean isWhole(@Nullable Object value) {
    return value instanceof Long || value instanceof BigInteger;
  }

  @Override
  public @Nullable Count step(Count count, Call call) {
    if (call.f().equals("read")) {
      // A store may answer nil for a counter that it has not yet created.
      Object seen = call.output() == null && initial == 0 ? (Object) 0L : call.output();
      return count.value().equals(seen) ? count : null;
    }
    if (!(call.input() instanceof Number n)) {
      return null;
    }
    Number after = sum(count.value(), n);
    boolean possible =
        switch (reply(call)) {
          case Tagged(String tag, Object reply) when tag.equals("old") ->
              count.value().equals(reply);
          case Tagged(String _, Object reply) -> after.equals(reply);
          case null -> true;
        };
    return possible ? new Count(after) : null;
  }

  private static @Nullable Tagged reply(Call call) {
    return call.output() instanceof Tagged reply && reply.value() != null ? reply : null;
  }

  private static Number sum(Number a, Number b) {
    if (a instanceof Long x && b instanceof Long y) {
      long sum = x + y;
      boolean overflown = ((x ^ sum) & (y ^ sum)) < 0;
      if (!overflown) {
        return sum;
      }
    }
    BigInteger sum = exact(a).add(exact(b));
    return sum.bitLength() < Long.SIZE ? Long.valueOf(sum.longValue()) : sum;
  }

  private static BigInteger exact(Number n) {
    return n instanceof BigInteger large ? large : BigInteger.valueOf(n.longValue());
  }

  @Override
  public String vocabulary() {
    return "add n, read";
  }
}
