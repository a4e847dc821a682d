package io.quorate.check.command;

import io.quorate.base.text.Printable;
import io.quorate.check.Recognition;
import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.History;
import io.quorate.check.model.ByKey;
import io.quorate.check.model.Model;
import io.quorate.check.model.Models;
import io.quorate.check.txn.Terms;
import io.quorate.check.txn.Workload;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Picks the model for a history, and builds it with the user's initial value and reading. */
final class ModelChoice {

  private final CheckSettings settings;
  private final String initial;

  /** Throws {@link CannotCheck} if the options do not fit the model that they name. */
  ModelChoice(CheckSettings settings) {
    this.settings = settings;
    this.initial = Objects.requireNonNullElse(settings.initial(), "nil");
    String name = settings.model();
    if (name == null) {
      builtIn("kv", null);
    } else {
      requireOptionsFit(Maelstrom.model(name), "");
    }
  }

  /** Returns the model that the user named, or else those that have all the calls. */
  List<String> namesFor(History history, String file) {
    String named = settings.model();
    if (named != null) {
      return List.of(Maelstrom.model(named));
    }
    List<String> names = Recognition.of(history);
    if (names.isEmpty()) {
      Call odd = Recognition.oddCall(history);
      throw new CannotCheck(
          file,
          String.format(
              "no model supports all of its calls: %s on line %s does not fit",
              Printable.quoted(odd.f()), history.lineOfInvocation(odd)),
          "see docs/test/checkers.md for the calls of each model");
    }
    if (names.size() == 1) {
      requireOptionsFit(names.getFirst(), ", the model of " + file);
    }
    return names;
  }

  private void requireOptionsFit(String model, String why) {
    Workload workload = Workload.named(model);
    if (isBuiltInObject(model)) {
      builtIn(model, null);
    } else if (workload != null && workload.acceptsInitial()) {
      builtIn("kv", null);
    } else if (!initial.equals("nil")) {
      throw new CannotCheck(
          "--initial " + initial, "does not apply to " + model + why, "leave it out");
    }
    for (String option : settings.modelOptions()) {
      if (!applies(option.split(" ", 2)[0], model)) {
        throw new CannotCheck(option, "does not apply to " + model + why, "leave it out");
      }
    }
  }

  private boolean applies(String option, String model) {
    return switch (option) {
      case "--level" -> model.equals("rw-register") || model.equals("list-append");
      case "--key-order" -> model.equals("rw-register");
      case "--outside-writers" -> List.of("rw-register", "long-fork", "set-full").contains(model);
      case "--total", "--overdraft" -> model.equals("bank");
      case "--prompt" -> model.equals("set-full");
      case "--reading" -> isBuiltInObject(model) && !model.equals("mutex");
      default -> throw new IllegalArgumentException(option + " is not an option of a model");
    };
  }

  private boolean isBuiltInObject(String model) {
    return Workload.named(model) == null && settings.ownModel() == null;
  }

  Model<?> model(String name, History history) {
    Model<?> own = settings.ownModel();
    return own == null ? builtIn(name, history) : own;
  }

  private Model<?> builtIn(String name, @Nullable History history) {
    try {
      return Models.named(name, initialFor(name, history), settings.readingOrDefault());
    } catch (IllegalArgumentException e) {
      throw new CannotCheck(
          "--initial " + initial, String.valueOf(e.getMessage()), "fix it or leave it out");
    }
  }

  /** Returns the terms of a workload, with its initial value. */
  Terms terms(History history) {
    Object value = initialValue(history);
    // An empty map states that every key starts as nil; null would let the checker infer it.
    // HistoryCheck has its own refusal of transactions that omit their reads.
    return settings
        .terms()
        .withUnrecordedReads()
        .withInitial(value == null && settings.initial() != null ? Map.of() : value);
  }

  /** Returns the initial value; for keyed registers, a map gives one value per key. */
  @Nullable Object initialFor(String model, @Nullable History history) {
    Object value = initialValue(history);
    return value instanceof Map<?, ?> values
            && !model.equals("multi-register")
            && history != null
            && history.calls().stream().anyMatch(call -> values.containsKey(call.key()))
        ? new ByKey(values)
        : value;
  }

  private @Nullable Object initialValue(@Nullable History history) {
    Object value = parse(initial);
    return value == null || history == null ? value : history.spelled(value);
  }

  /** Parses the text as EDN if it looks like EDN; otherwise it is a string. */
  private static @Nullable Object parse(String text) {
    if (!text.matches("(nil|true|false|-?\\d+(\\.\\d+)?|[\\[{(#:\"].*)")) {
      return text;
    }
    try {
      return Edn.parse(text);
    } catch (IllegalArgumentException e) {
      throw new CannotCheck(
          "--initial " + text, String.valueOf(e.getMessage()), "write it as EDN or as plain text");
    }
  }
}
