package io.quorate.fabric.server;

import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.breach.ServiceFailure;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Uses a single, unreplicated instance of a service as its sequential specification. A state is the
 * list of requests so far. It caches an instance that has executed exactly that list, so a search
 * that never backtracks executes each request once.
 */
public final class LoneCopy implements ServiceModel<LoneCopy.Requests> {

  private final Supplier<? extends TextService> copies;

  public LoneCopy(Supplier<? extends TextService> copies) {
    this.copies = copies;
  }

  /** The requests so far, the last one first. */
  static final class Requests {
    private final @Nullable Requests before;
    private final String last;
    private final int count;
    private final int hash;

    /** An instance in this state; null after a successor state has taken it over. */
    private @Nullable TextService copy;

    /**
     * The last request tried in this state. Its step is cached because searches often repeat it.
     */
    private String tried = "";

    private @Nullable Step<Requests> step;

    private Requests(@Nullable Requests before, String last, @Nullable TextService copy) {
      this.before = before;
      this.last = last;
      this.count = before == null ? 0 : before.count + 1;
      this.hash = before == null ? 0 : 31 * before.hash + last.hashCode();
      this.copy = copy;
    }

    @Override
    public boolean equals(@Nullable Object object) {
      if (!(object instanceof Requests other) || count != other.count || hash != other.hash) {
        return false;
      }
      Requests one = this;
      while (one != null && other != null && one != other) {
        if (!one.last.equals(other.last)) {
          return false;
        }
        one = one.before;
        other = other.before;
      }
      return one == other;
    }

    @Override
    public int hashCode() {
      return hash;
    }

    @Override
    public String toString() {
      return "after " + count + " requests";
    }
  }

  @Override
  public Requests initial() {
    return new Requests(null, "", copies.get());
  }

  @Override
  public Step<Requests> next(Requests state, String request) {
    synchronized (state) {
      Step<Requests> known = state.step;
      if (known == null || !state.tried.equals(request)) {
        known = execute(state, request);
        state.tried = request;
        state.step = known;
      }
      return known;
    }
  }

  private Step<Requests> execute(Requests state, String request) {
    TextService copy = state.copy == null ? executed(state) : state.copy;
    state.copy = null;
    return new Step<>(new Requests(state, request, copy), answer(copy, request));
  }

  private static String answer(TextService copy, String request) {
    try {
      return OwnService.answering(copy).apply(request);
    } catch (ServiceFailure e) {
      return e.getCause() == null
          ? "null"
          : "threw " + e.getCause(); // The run's verdict reports the exception.
    }
  }

  private TextService executed(Requests state) {
    List<String> requests = new ArrayList<>();
    for (Requests each = state; each.before != null; each = each.before) {
      requests.add(each.last);
    }
    TextService copy = copies.get();
    requests.reversed().forEach(request -> answer(copy, request));
    return copy;
  }
}
