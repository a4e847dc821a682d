package io.quorate.simulations.store;

import io.quorate.check.history.Call;
import io.quorate.check.history.Outcome;
import io.quorate.check.model.Model;
import io.quorate.check.model.Role;
import io.quorate.spi.Step;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The {@link Specification} as the checker's model, for commands that carry their time. */
final class StoreModel implements Model<Specification> {

  @Override
  public String name() {
    return "store";
  }

  @Override
  public Specification init() {
    return Specification.EMPTY;
  }

  /** Reads may take no slot, and only observations are placed without a search. */
  @Override
  public Role role(Call call) {
    if (!String.valueOf(call.input()).startsWith("get ")) {
      return Model.super.role(call);
    }
    return call.outcome() == Outcome.OK ? Role.OBSERVATION : Role.IGNORED;
  }

  @Override
  public @Nullable Specification step(Specification state, Call call) {
    Step<Specification> step = next(state, call);
    boolean fits =
        call.outcome() != Outcome.OK || String.valueOf(call.output()).equals(step.answer());
    return fits ? step.state() : null;
  }

  @Override
  public String refusal(Specification state, Call call) {
    return "the right answer is \"" + next(state, call).answer() + '"';
  }

  @Override
  public String describe(Specification state) {
    Specification.Revision latest = state.latest();
    return AnswerText.at(
        latest.number(),
        AnswerText.range(List.copyOf(latest.keys().values()), latest.keys().size(), false));
  }

  private static Step<Specification> next(Specification state, Call call) {
    StoreRequest request = StoreRequest.parse(String.valueOf(call.input()));
    return state.at(request.command().getTimeMs()).next(request);
  }
}
