package io.quorate.trunk;

/** Handles the messages of an endpoint. */
@FunctionalInterface
public interface Receiver {

  /**
   * Handles a message, which is valid only during the call. Runs on the trunk's thread and must not
   * block. A runtime exception is counted and logged, and the next message is delivered.
   */
  void receive(TrunkMessage message);
}
