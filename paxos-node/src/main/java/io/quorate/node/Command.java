package io.quorate.node;

/** An operation that goes through the log, and that every member executes. */
@SuppressWarnings("ArrayRecordComponent") // Commands are never compared.
sealed interface Command extends GroupOperation {

  /** A command for the user's state machine. */
  record Apply(byte[] bytes) implements Command {}

  /** Applies the bytes unless the original has been applied; has the original's result. */
  record Retry(RequestId original, byte[] bytes) implements Command {}

  /** Puts a node on the roster. The result is empty, or the reason for a refusal. */
  record Add(int node, PeerAddress address) implements Command {}

  /** Takes a node off the roster. The result is empty, or the reason for a refusal. */
  record Remove(int node) implements Command {}

  /** Raises the group's format. */
  record Upgrade(int format) implements Command {}
}
