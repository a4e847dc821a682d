package io.quorate.check.knossos;

import io.quorate.check.engine.Partitions;
import io.quorate.check.history.EventType;
import io.quorate.check.history.History;
import io.quorate.check.history.Operation;
import io.quorate.check.model.Model;
import io.quorate.check.model.ModelMismatch;
import io.quorate.check.model.Models;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Rewrites a history as one query per key. Knossos has no keys, drops failed calls, and rejects
 * processes that continue after a crash and completions that change the value. So each invocation
 * carries its result, and crashed operations complete with {@code info} at the end.
 */
final class Queries {
  private final History history;
  private final Model<?> model;

  /**
   * The name of Knossos's built-in equivalent of the model being checked; empty if there is none.
   */
  private final String name;

  private final Translator translator;

  private Queries(History history, Model<?> model) {
    this.history = history;
    this.model = model;
    this.name = nameOf(model);
    this.translator = new Translator(name, !name.isEmpty() && InitialState.nilSaysNothing(model));
  }

  /**
   * Returns the name of Knossos's equivalent of a model, or an empty string. A user's model never
   * has an equivalent, even if it has the name of a built-in model.
   */
  private static String nameOf(Model<?> model) {
    if (model.getClass().getPackage() != Models.class.getPackage()) {
      return "";
    }
    return switch (model.name()) {
      case "register",
          "cas-register",
          "mutex",
          "fifo-queue",
          "unordered-queue",
          "set",
          "multi-register" ->
          model.name();
      case "kv" -> "cas-register";
      default -> "";
    };
  }

  /**
   * Translates a history into one Knossos query for each independent partition, such as a key. A
   * partition in which no operation completed is always valid, and is left out. May throw {@link
   * ModelMismatch}.
   */
  static List<Query> of(History history, Model<?> model) {
    Queries queries = new Queries(history, model);
    Partitions partitions = new Partitions(history, model);
    int[][] ids = partitions.operations();
    return IntStream.range(0, ids.length)
        .mapToObj(part -> queries.query(partitions.name(part), ids[part]))
        .filter(query -> query.completed() > 0)
        .toList();
  }

  /**
   * Builds the Knossos query for one partition of the history. The query uses Knossos's own model
   * if possible, so that a bug in Quorate's models cannot affect the second opinion.
   */
  private Query query(@Nullable Object partition, int[] ids) {
    int completed =
        (int) IntStream.of(ids).filter(id -> history.returnedAt(id) != History.NEVER).count();
    List<Translated> translated = new ArrayList<>();
    for (int id : ids) {
      Translator.Op op = translator.of(history.call(id), model);
      if (op == null) {
        List<Translated> numbered = IntStream.of(ids).mapToObj(this::numbered).toList();
        return new Query(
            partition, new Query.InJava(model, history.calls()), lines(numbered), completed);
      }
      translated.add(new Translated(history.operation(id), op));
    }
    Object initial = InitialState.of(model, partition, history, translator);
    return new Query(partition, new Query.OfKnossos(name, initial), lines(translated), completed);
  }

  private Translated numbered(int id) {
    return new Translated(
        history.operation(id), new Translator.Op("call", (long) history.callOf(id)));
  }

  private record Translated(Operation operation, Translator.Op op) {
    KnossosOp line(EventType type, int process) {
      return new KnossosOp(process, type, op.f(), op.value(), operation.id());
    }
  }

  /** Returns the events in history order. A process gets a new number after each crash. */
  private List<KnossosOp> lines(List<Translated> operations) {
    List<KnossosOp> lines = new ArrayList<>();
    Map<Integer, Integer> processes = new HashMap<>();
    int crashes = 0;
    for (Translated each : operations) {
      int client = each.operation().process();
      int fresh = processes.size() + crashes;
      int process = processes.computeIfAbsent(client, _ -> fresh);
      boolean crashed = each.operation().returnedAt() == History.NEVER;
      lines.add(each.line(EventType.INVOKE, process));
      lines.add(each.line(crashed ? EventType.INFO : EventType.OK, process));
      if (crashed) {
        processes.remove(client);
        crashes++;
      }
    }
    lines.sort(Comparator.comparingInt(this::indexOf));
    return lines;
  }

  private int indexOf(KnossosOp line) {
    int op = line.operation();
    return line.type() == EventType.INVOKE ? history.invokedAt(op) : history.returnedAt(op);
  }
}
