package io.quorate.control.core;

import io.quorate.control.store.ControlStore;

/** A transaction writes more than one commit can hold. Nothing was changed. */
public final class TooLargeException extends RuntimeException {

  private static final long serialVersionUID = 1;

  TooLargeException() {
    super(
        "the request changes more than "
            + ControlStore.WRITES_MAX
            + " records or "
            + ControlStore.BYTES_MAX
            + " bytes; divide it");
  }
}
