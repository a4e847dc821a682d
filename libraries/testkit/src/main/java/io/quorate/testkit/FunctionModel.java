package io.quorate.testkit;

import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import java.util.function.BiFunction;

/** A model that is given as its initial state and a function. */
record FunctionModel<S>(S initial, BiFunction<? super S, String, Step<S>> function)
    implements ServiceModel<S> {

  @Override
  public Step<S> next(S state, String request) {
    return function.apply(state, request);
  }
}
