package io.quorate.fabric.traffic;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.ReplyClaims;
import io.quorate.check.history.Tagged;
import io.quorate.check.model.Held;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.model.Reading;
import io.quorate.check.model.Role;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A key-value model whose keys may begin with any value, for servers that ran before the history
 * began. A key is unknown until an operation reveals or overwrites it.
 */
public final class UnknownStart implements Model<Held> {

  public static final String NAME = "kv-unknown-start";

  private static final Tagged ABSENT = new Tagged(ReplyClaims.EXISTED, false);

  /** An unknown value, or none, with {@code suffix} appended. */
  private record Unknown(String suffix) {
    boolean mayBe(@Nullable Object value) {
      return suffix.isEmpty() || (value instanceof String text && text.endsWith(suffix));
    }
  }

  private final Model<Held> store = Models.keyValue(null, Reading.DEFAULT);

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public Held init() {
    return new Held(new Unknown(""));
  }

  /** Even a read may change the state, by revealing it. */
  @Override
  public Role role(Call call) {
    Role role = store.role(call);
    return role == Role.OBSERVATION ? Role.UPDATE : role;
  }

  @Override
  public @Nullable Held step(Held state, Call call) {
    return state.value() instanceof Unknown unknown ? step(unknown, call) : store.step(state, call);
  }

  private @Nullable Held step(Unknown before, Call call) {
    if (call.output() instanceof Tagged claim
        && (claim.tag().equals(ReplyClaims.OLD) || claim.equals(ABSENT))) {
      Object value = claim.equals(ABSENT) ? null : claim.value();
      return before.mayBe(value) ? store.step(new Held(value), call) : null;
    }
    if (call.outcome() == Outcome.FAIL) {
      boolean isImpossible =
          call.output() instanceof Tagged claim && claim.tag().equals(ReplyClaims.IMPOSSIBLE);
      return isImpossible ? null : new Held(before);
    }
    return switch (call.f()) {
      case "get" -> before.mayBe(call.output()) ? new Held(call.output()) : null;
      case "append" -> {
        Unknown after = new Unknown(before.suffix + call.input());
        if (call.output() instanceof Tagged(String _, String value)) {
          yield after.mayBe(value) ? new Held(value) : null;
        }
        yield new Held(after);
      }
      case "cas" -> {
        if (call.input() instanceof List<?> pair && !Boolean.FALSE.equals(call.output())) {
          yield before.mayBe(pair.getFirst()) ? new Held(pair.getLast()) : null;
        }
        yield new Held(before);
      }
      default -> new Held(call.input());
    };
  }
}
