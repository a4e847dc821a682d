package io.quorate.fabric.server;

import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Turns the mistakes of a user's model into a {@link ModelFailure}. The checker returns to earlier
 * states, so a model that changes a state in place would make a correct service look wrong.
 */
final class CheckedModel<S> implements ServiceModel<S> {
  /** The first steps get costly checks, which also work for states without a hash code. */
  private static final int THOROUGH_STEPS = 100;

  private static final String COPY =
      "a model must be a pure function, so copy the state and change the copy";
  private static final String ANY_STATE = "a model must take every request in every state";

  private final ServiceModel<S> model;

  /** Threads may lose an update, which only costs another thorough step. */
  private int thoroughSteps;

  CheckedModel(ServiceModel<S> model) {
    this.model = model;
  }

  @Override
  public S initial() {
    return model.initial();
  }

  @Override
  public Step<S> next(S state, String request) {
    boolean isThorough = thoroughSteps < THOROUGH_STEPS;
    int before = fingerprint(state, isThorough);
    Step<S> step = call(state, request);
    if (fingerprint(state, isThorough) != before) {
      throw new ModelFailure("changed its state in place", request, state, COPY, null);
    }
    if (isThorough) {
      thoroughSteps++;
      if (!Objects.equals(step.answer(), call(state, request).answer())) {
        throw new ModelFailure("changed its answer between two calls", request, state, COPY, null);
      }
    }
    return step;
  }

  private static int fingerprint(Object state, boolean withText) {
    int hash = Arrays.deepHashCode(new Object[] {state});
    return withText ? Objects.hash(hash, String.valueOf(state)) : hash;
  }

  private Step<S> call(S state, String request) {
    Step<S> step;
    try {
      step = model.next(state, request);
    } catch (RuntimeException | AssertionError | StackOverflowError thrown) {
      throw new ModelFailure("threw " + thrown, request, state, ANY_STATE, thrown);
    }
    if (step == null || step.state() == null) {
      throw new ModelFailure(
          "returned no state", request, state, "return a Step with the next state", null);
    }
    return step;
  }

  @Override
  public @Nullable Object part(String request) {
    try {
      return model.part(request);
    } catch (RuntimeException | AssertionError thrown) {
      throw new ModelFailure(
          "threw " + thrown + " in part()", request, initial(), ANY_STATE, thrown);
    }
  }
}
