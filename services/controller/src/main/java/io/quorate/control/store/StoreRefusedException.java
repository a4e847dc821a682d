package io.quorate.control.store;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The store has answered that it does not take a commit: it is full, or the user may not write.
 * Some stores say so of a commit that they have just made, so the controller looks before it tells
 * its clients.
 */
public final class StoreRefusedException extends IOException {

  private static final long serialVersionUID = 1;

  /** The message is one line. */
  public StoreRefusedException(String message, @Nullable Throwable cause) {
    super(message, cause);
  }
}
