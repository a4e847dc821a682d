package io.quorate.check.model;

import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import org.jspecify.annotations.Nullable;

/**
 * The sequential specification of an object: a deterministic state machine. Write your own by
 * implementing {@link #name}, {@link #init} and {@link #step}; the rest have defaults that fit
 * immutable states with value equality.
 *
 * <p>All methods are pure functions of their arguments, and states are never modified. An object
 * whose behaviour is not deterministic is modelled by a state that is the set of the states it may
 * be in. Methods may be called from any thread.
 *
 * <p>Outcomes: a call with outcome {@code OK} has a result that the model must accept; a call with
 * outcome {@code FAIL} changed nothing; a call with outcome {@code INFO} has no result, and its
 * {@code step} says what it does <em>if</em> it takes effect, which the engine may also choose
 * never to happen.
 *
 * @param <S> the state, never null
 */
public interface Model<S> {
  /** The name by which a user asks for the model, such as {@code cas-register}. */
  String name();

  /** The state of the object, or of each partition of it, before any call. */
  S init();

  /** Returns the state after the call, or null if the call is illegal in this state. */
  @Nullable S step(S state, Call call);

  /** Classifies the call. By default failed calls are ignored and all others are updates. */
  default Role role(Call call) {
    return switch (call.outcome()) {
      case FAIL -> Role.IGNORED;
      case OK, INFO -> Role.UPDATE;
    };
  }

  /**
   * The part of the object that a call is about. Calls of different parts must be independent; each
   * part starts from {@link #init} and is checked by itself. By default the call's key.
   */
  default @Nullable Object partition(Call call) {
    return call.key();
  }

  /**
   * Returns the data type if a monitor may check this model, otherwise null. A model that names a
   * kind must behave exactly like it and implement {@link #move}.
   */
  default @Nullable Kind kind() {
    return null;
  }

  /** Translates a call that is neither ignored nor foreign; null if no {@link Move} fits. */
  default @Nullable Move move(Call call) {
    return null;
  }

  /** Whether two states are the same. Must agree with {@link #hash}. */
  default boolean equal(S a, S b) {
    return a.equals(b);
  }

  default int hash(S state) {
    return state.hashCode();
  }

  /** Roughly how many bytes a state occupies, so that an engine can keep its memory budget. */
  default long footprintBytes(S state) {
    return 64;
  }

  /** Lists the supported calls, for error messages. */
  default String vocabulary() {
    return "calls of " + name();
  }

  /** Explains why {@link #step} rejected the call, such as "the model answers 5"; may be null. */
  default @Nullable String refusal(S state, Call call) {
    return null;
  }

  /** Describes a state for explanations. */
  default String describe(S state) {
    return Edn.print(state);
  }

  /** Describes a call for explanations. */
  default String describe(Call call) {
    return call.toString();
  }
}
