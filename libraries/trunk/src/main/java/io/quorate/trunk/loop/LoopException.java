package io.quorate.trunk.loop;

/** A loop test could not finish; the message says why. */
public final class LoopException extends RuntimeException {

  private static final long serialVersionUID = 1;

  LoopException(String message) {
    super(message);
  }
}
