package io.quorate.check.command;

import io.quorate.check.Engine;
import io.quorate.check.history.Answers;
import io.quorate.check.history.FieldNames;
import io.quorate.check.model.Model;
import io.quorate.check.model.Reading;
import io.quorate.check.txn.Terms;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to check histories. A null component was not given by the user.
 *
 * @param model the name of a model or workload, or else it is inferred from each history
 * @param ownModel the user's implementation of {@code model}
 * @param initial the initial value as the user wrote it
 * @param budget the time for each history
 * @param modelOptions the given options that apply to some models only, such as {@code --total 5}
 */
public record CheckSettings(
    @Nullable String model,
    @Nullable Model<?> ownModel,
    @Nullable String initial,
    @Nullable Reading reading,
    Answers answers,
    FieldNames fields,
    Engine engine,
    Duration budget,
    Terms terms,
    List<String> modelOptions) {

  public CheckSettings withEngine(Engine other) {
    return new CheckSettings(
        model, ownModel, initial, reading, answers, fields, other, budget, terms, modelOptions);
  }

  /**
   * Returns a copy of these settings that checks histories against another model. {@code own} is
   * the user's model object, or null if {@code name} selects a built-in model.
   */
  public CheckSettings withModel(String name, @Nullable Model<?> own) {
    return new CheckSettings(
        name, own, initial, reading, answers, fields, engine, budget, terms, modelOptions);
  }

  Reading readingOrDefault() {
    return reading == null ? Reading.DEFAULT : reading;
  }
}
