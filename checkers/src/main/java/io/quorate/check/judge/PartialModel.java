package io.quorate.check.judge;

import io.quorate.check.history.Call;
import io.quorate.check.model.Model;

/**
 * A model that specifies the correct reply for only some requests, and accepts any reply to the
 * other requests.
 */
public interface PartialModel<S> extends Model<S> {

  /** False if the model accepts any reply to this call in this state. */
  boolean checksReply(S state, Call call);
}
