package io.quorate.control.core;

/** A transaction has not been answered. The message says whether it may still have happened. */
public final class StoreUnavailableException extends RuntimeException {

  private static final long serialVersionUID = 1;

  private final boolean isRefusal;

  StoreUnavailableException(String message, boolean isRefusal) {
    super(message);
    this.isRefusal = isRefusal;
  }

  /** True if the store answers, so that a transaction which only reads would succeed. */
  public boolean isRefusal() {
    return isRefusal;
  }
}
