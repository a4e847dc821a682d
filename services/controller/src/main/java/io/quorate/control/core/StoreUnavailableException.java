package io.quorate.control.core;

/** A transaction has not been answered. The message says whether it may still have happened. */
public final class StoreUnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1;

  StoreUnavailableException(String message) {
    super(message);
  }
}
