package io.quorate.check.knossos;

import clojure.java.api.Clojure;
import io.quorate.check.history.Call;
import io.quorate.check.model.Model;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Presents the states of a {@link Model} as instances of {@code knossos.model.Model}. Clojure
 * creates that interface when it loads Knossos, so the instances are dynamic proxies.
 */
final class ModelAdapter<S> {

  private final Model<S> model;
  private final List<Call> calls;
  private final Object inconsistent =
      Clojure.var("knossos.model", "inconsistent").invoke("the model rejects the call");
  private final Class<?> type =
      Stream.of(inconsistent.getClass().getInterfaces())
          .filter(each -> each.getName().equals("knossos.model.Model"))
          .findFirst()
          .orElseThrow();

  /**
   * Adapts a model for Knossos. Knossos identifies each operation by an index into {@code calls}.
   */
  ModelAdapter(Model<S> model, List<Call> calls) {
    this.model = model;
    this.calls = calls;
  }

  Object initial() {
    return proxy(model.init());
  }

  private Object proxy(S state) {
    return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, new State(state));
  }

  private final class State implements InvocationHandler {
    private final S state;

    State(S state) {
      this.state = state;
    }

    @Override
    public Object invoke(Object self, Method method, Object[] arguments) {
      return switch (method.getName()) {
        case "step" -> step(arguments[0]);
        case "equals" -> self.getClass().isInstance(arguments[0]) && isSameAs(arguments[0]);
        case "hashCode" -> model.hash(state);
        case "toString" -> model.describe(state);
        default -> throw new UnsupportedOperationException(method.toString());
      };
    }

    private Object step(Object operation) {
      Number call = (Number) Objects.requireNonNull(Interop.field(operation, "value"));
      S next = model.step(state, calls.get(call.intValue()));
      return next == null ? inconsistent : proxy(next);
    }

    // The cast is safe, because Knossos only compares states of the same model.
    @SuppressWarnings("unchecked")
    private boolean isSameAs(Object other) {
      return model.equal(state, ((State) Proxy.getInvocationHandler(other)).state);
    }
  }
}
