package io.quorate.check.knossos;

import io.quorate.check.history.Call;
import io.quorate.check.history.Edn;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Outcome;
import io.quorate.check.history.Symbol;
import io.quorate.check.model.Model;
import io.quorate.check.model.Move;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Translates calls for Knossos' models. Knossos treats a nil read as a wildcard, so nil becomes
 * {@code :quorate/nil}. Values that Clojure compares differently become unique symbols.
 */
final class Translator {
  record Op(String f, Object value) {}

  private static final Keyword NIL = new Keyword("quorate/nil");

  private static final Keyword READ = new Keyword("read");
  private static final Keyword WRITE = new Keyword("write");

  private final String model;
  private final boolean nilSaysNothing;
  private final Map<Object, Symbol> symbols = new HashMap<>();
  private final Set<String> names = new HashSet<>();

  Translator(String model, boolean nilSaysNothing) {
    this.model = model;
    this.nilSaysNothing = nilSaysNothing;
  }

  /**
   * Translates a call for Knossos; null if Knossos's model cannot express the call or its result.
   */
  @Nullable Op of(Call call, Model<?> ours) {
    return switch (model) {
      case "register", "cas-register" -> register(call, ours);
      case "mutex" -> mutex(call);
      case "fifo-queue", "unordered-queue" -> queue(call);
      case "set" -> set(call);
      case "multi-register" -> transaction(call);
      default -> null;
    };
  }

  /** Knossos cannot express a failed comparison, an append, or a write that returns a value. */
  private @Nullable Op register(Call call, Model<?> ours) {
    return switch (ours.move(call)) {
      case Move.Read read -> new Op("read", value(read.value()));
      case Move.Write write -> new Op("write", value(write.value()));
      case Move.Cas cas -> new Op("cas", List.of(value(cas.from()), value(cas.to())));
      case null, default -> null;
    };
  }

  /** Knossos cannot express a failed try-lock. */
  private static @Nullable Op mutex(Call call) {
    if (call.outcome() == Outcome.OK && Boolean.FALSE.equals(call.output())) {
      return null;
    }
    return switch (call.f()) {
      case "acquire", "lock" -> new Op("acquire", true);
      case "release", "unlock" -> new Op("release", true);
      default -> null;
    };
  }

  /**
   * Translates a queue operation for Knossos. Returns null if Knossos's queue model cannot express
   * the operation, such as a dequeue that found nothing or whose result is unknown.
   */
  private @Nullable Op queue(Call call) {
    return switch (call.f()) {
      case "enqueue", "enq" -> new Op("enqueue", value(call.input()));
      case "dequeue", "deq" ->
          call.output() == null || call.outcome() != Outcome.OK
              ? null
              : new Op("dequeue", value(call.output()));
      default -> null;
    };
  }

  private @Nullable Op set(Call call) {
    return switch (call.f()) {
      case "add" -> addition(call);
      case "read" -> new Op("read", elements(call.output()));

      default -> null;
    };
  }

  /** Knossos' set takes every addition for a success. */
  private @Nullable Op addition(Call call) {
    boolean toldMore = call.output() instanceof Boolean && !call.output().equals(call.input());
    if (call.outcome() != Outcome.OK || !toldMore) {
      return new Op("add", value(call.input()));
    }
    return null;
  }

  private Object elements(@Nullable Object elements) {
    Set<Object> converted = new LinkedHashSet<>();
    for (Object element : elements instanceof Collection<?> all ? all : List.of()) {
      converted.add(value(element));
    }
    return converted;
  }

  /** Drops the reads that carry no information. */
  private Op transaction(Call call) {
    List<Object> converted = new ArrayList<>();
    for (Micro micro : Micro.of(call)) {
      if (micro.writes()) {
        converted.add(List.of(WRITE, value(micro.key()), value(micro.value())));
      } else if (Micro.hasResult(call) && (micro.value() != null || !nilSaysNothing)) {
        converted.add(List.of(READ, value(micro.key()), value(micro.value())));
      }
    }
    return new Op("txn", converted);
  }

  /** Translates a value, preserving equality. */
  Object value(@Nullable Object value) {
    return switch (value) {
      case null -> NIL;
      case Long n -> n;
      case String s -> s;
      case Boolean b -> b;
      case Keyword k -> k;
      case BigInteger n -> n;
      case List<?> list -> list(list);
      default -> symbols.computeIfAbsent(value, this::symbol);
    };
  }

  private Object list(List<?> list) {
    List<Object> converted = new ArrayList<>(list.size());
    for (Object element : list) {
      converted.add(value(element));
    }
    return converted;
  }

  private Symbol symbol(Object value) {
    String text = Edn.print(value);
    while (!names.add(text)) {
      text = text + "'";
    }
    return new Symbol(text);
  }
}
