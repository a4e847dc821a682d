package io.quorate.check.knossos;

import clojure.java.api.Clojure;
import clojure.lang.AFn;
import clojure.lang.IFn;
import clojure.lang.ILookup;
import clojure.lang.PersistentArrayMap;
import clojure.lang.PersistentHashSet;
import clojure.lang.PersistentVector;
import clojure.lang.Var;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.Symbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/** Calls Knossos through Clojure's Java API. Loaded only if Clojure is present. */
final class Interop {
  /** The most final paths to compute per analysis; each takes factorial time. */
  private static final int FINAL_MOMENTS_MAX = 32;

  private static final int PENDING_MAX = 4;

  /** Limits the states that Knossos memoizes up front, which takes minutes for a queue. */
  private static final long STATES_EXPLORED_MAX = 1024;

  private static final long STATES_OF_A_QUEUE_EXPLORED_MAX = 16;

  /** A strong reference, because a collected logger loses its level. */
  private static final Logger LOGGER = Logger.getLogger("knossos");

  private static @Nullable Interop instance;

  private final IFn results;
  private final IFn abort;
  private final AtomicInteger finalMoments = new AtomicInteger();

  private Interop() {
    IFn require = Clojure.var("clojure.core", "require");
    for (String namespace : List.of("model", "search", "wgl", "linear")) {
      require.invoke(Clojure.read("knossos." + namespace));
    }
    this.results = Clojure.var("knossos.search", "results");
    this.abort = Clojure.var("knossos.search", "abort!");
    boundFinalMoments();
    if (LOGGER.getLevel() == null) {
      LOGGER.setLevel(Level.WARNING);
    }
  }

  static synchronized Interop get() {
    if (instance == null) {
      instance = new Interop();
    }
    return instance;
  }

  /**
   * Limits Knossos' explanations to small cases. They enumerate all orders of the pending calls and
   * cannot be aborted. The verdict does not depend on them.
   */
  private void boundFinalMoments() {
    if (!(Clojure.var("knossos.analysis", "final-paths-for-config") instanceof Var var)
        || !var.isBound()) {
      return;
    }
    IFn original = (IFn) var.getRawRoot();
    var.bindRoot(
        new AFn() {
          @Override
          public Object invoke(Object prefix, Object last, Object calls) {
            boolean small = count(calls) <= PENDING_MAX;
            return small && finalMoments.incrementAndGet() <= FINAL_MOMENTS_MAX
                ? original.invoke(prefix, last, calls)
                : PersistentHashSet.EMPTY;
          }
        });
  }

  private static int count(Object calls) {
    return ((Number) Clojure.var("clojure.core", "count").invoke(calls)).intValue();
  }

  private static void boundExploration(long states) {
    if (Clojure.var("knossos.model.memo", "max-state-space") instanceof Var var && var.isBound()) {
      var.bindRoot(states);
    }
  }

  /** Starts an analysis, {@code wgl} or {@code linear}, on threads of Knossos' own. */
  Object start(String analysis, Query query) {
    finalMoments.set(0);
    return Clojure.var("knossos." + analysis, "start-analysis")
        .invoke(model(query.model()), history(query.lines()));
  }

  private static Object model(Query.Specification specification) {
    return switch (specification) {
      case Query.OfKnossos own -> {
        boundExploration(
            own.name().endsWith("queue") ? STATES_OF_A_QUEUE_EXPLORED_MAX : STATES_EXPLORED_MAX);
        IFn constructor = Clojure.var("knossos.model", own.name());
        Object initial = own.initial();
        yield initial == null ? constructor.invoke() : constructor.invoke(toClojure(initial));
      }
      case Query.InJava given -> {
        // Turn off Knossos's precomputation of state transitions. It tries every call in every
        // state, and a user's model may be slow.
        boundExploration(0);
        yield new ModelAdapter<>(given.model(), given.calls()).initial();
      }
    };
  }

  /** Returns the result, or null after the timeout. Rethrows the analysis's exception. */
  @Nullable ILookup result(Object search, long waitMs) {
    return (ILookup) results.invoke(search, waitMs, null);
  }

  void abort(Object search) {
    abort.invoke(search, keyword("quorate"));
  }

  static @Nullable Object field(Object map, String name) {
    return ((ILookup) map).valAt(keyword(name));
  }

  static String describe(@Nullable Object model) {
    for (String content : List.of("pending", "s")) {
      Object elements = model instanceof ILookup state ? state.valAt(keyword(content)) : null;
      if (elements != null) {
        return String.valueOf(Clojure.var("clojure.core", "vec").invoke(elements));
      }
    }
    // Knossos's MultiRegister has no readable toString, so it is printed as a map.
    Object shown =
        model instanceof Map<?, ?> registers
                && model.getClass().getSimpleName().equals("MultiRegister")
            ? PersistentArrayMap.create(registers)
            : model;
    return String.valueOf(shown).replace(":quorate/nil", "nil");
  }

  private static Object history(List<KnossosOp> lines) {
    List<Object> events = new ArrayList<>(lines.size());
    for (int index = 0; index < lines.size(); index++) {
      KnossosOp line = lines.get(index);
      events.add(
          PersistentArrayMap.createAsIfByAssoc(
              new Object[] {
                keyword("process"), (long) line.process(),
                keyword("type"), keyword(line.type().word()),
                keyword("f"), keyword(line.f()),
                keyword("value"), toClojure(line.value()),
                keyword("index"), (long) index
              }));
    }
    return PersistentVector.create(events);
  }

  private static Object toClojure(Object value) {
    return switch (value) {
      case Keyword k -> keyword(k.name());
      case Symbol s -> clojure.lang.Symbol.intern(null, s.name());
      case List<?> list -> PersistentVector.create(list.stream().map(Interop::toClojure).toList());
      case Map<?, ?> map -> {
        List<Object> entries = new ArrayList<>();
        map.forEach((k, v) -> entries.addAll(List.of(toClojure(k), toClojure(v))));
        yield PersistentArrayMap.createAsIfByAssoc(entries.toArray());
      }
      case Set<?> set -> PersistentHashSet.create(set.stream().map(Interop::toClojure).toList());
      default -> value;
    };
  }

  private static clojure.lang.Keyword keyword(String name) {
    return clojure.lang.Keyword.intern(clojure.lang.Symbol.intern(name));
  }
}
