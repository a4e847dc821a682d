package io.quorate.fabric.traffic;

import io.quorate.check.history.Call;
import io.quorate.check.history.Keyword;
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
  private static final Held UNKNOWN = new Held(new Keyword("unknown"));

  private final Model<Held> store = Models.keyValue(null, Reading.DEFAULT);

  @Override
  public String name() {
    return "kv with unknown initial values";
  }

  @Override
  public Held init() {
    return UNKNOWN;
  }

  /** Even a read may change the state, by revealing it. */
  @Override
  public Role role(Call call) {
    Role role = store.role(call);
    return role == Role.OBSERVATION ? Role.UPDATE : role;
  }

  @Override
  public @Nullable Held step(Held state, Call call) {
    return state.equals(UNKNOWN) ? revealed(call) : store.step(state, call);
  }

  private static Held revealed(Call call) {
    return switch (call.f()) {
      case "get" -> new Held(call.output());
      case "put", "delete" -> new Held(call.input());
      case "cas" -> call.input() instanceof List<?> pair ? new Held(pair.getLast()) : UNKNOWN;
      default -> UNKNOWN;
    };
  }
}
