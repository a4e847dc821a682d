package io.quorate.check.model;

import io.quorate.check.history.Operation;

/** A history has a call that the model does not support. The message is one line for a user. */
public final class ModelMismatch extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ModelMismatch(Model<?> model, Operation operation) {
    super(
        String.format(
            "%s, is not a call of model %s (%s); choose the model that fits the history",
            operation.introduction(), model.name(), model.vocabulary()));
  }
}
