package io.quorate.check.model;

import io.quorate.check.history.Call;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A model with appends. Each order of concurrent appends gives another state, but calls read only a
 * few of those states. The model tells the search which states it need not tell apart.
 *
 * <p>Internal: may change in any version.
 */
public interface AppendModel<S> extends Model<S> {

  /**
   * What the calls of one partition read. A state is <em>unread</em> if no value that a call
   * returns or expects begins with it. So an append leaves an unread state unread.
   */
  interface Reads<S> {
    /** The group of a state that a call may read. */
    int READ = -1;

    /** Unread states of one group allow the same sequences of calls. */
    int group(S state);

    /**
     * True if updates learn nothing of the state. Each call is then an overwrite, an append that
     * every reachable state accepts, or an observation that every unread state refuses.
     */
    boolean areUpdatesBlind();
  }

  /** May return null if none of these calls is an append. */
  @Nullable Reads<S> reads(List<Call> calls);

  /** The {@link #reads} of any model; null if the model has no appends. */
  static <S> @Nullable Reads<S> readsOf(Model<S> model, List<Call> calls) {
    return model instanceof AppendModel<S> appends ? appends.reads(calls) : null;
  }
}
