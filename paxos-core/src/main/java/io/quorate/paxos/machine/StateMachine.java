package io.quorate.paxos.machine;

/**
 * A deterministic service: the same commands in the same order lead to the same state and the same
 * results on every replica. Called from the replica's own step, so it must not block; one whose
 * state may be many megabytes should be a {@link PiecewiseStateMachine}.
 */
public interface StateMachine {

  /**
   * Executes one command. If it throws, this replica has missed what others may have executed, and
   * stops for good ({@link io.quorate.paxos.Replica#step}).
   *
   * @param command as the client sent it; hostile, so anything must have an answer. The array is
   *     the machine's own, unless {@link #changesCommands} is false.
   * @return the result for the client; kept and not copied, so never change it afterwards
   */
  byte[] apply(byte[] command);

  /**
   * Whether the machine may ever change the array of a command. If not, {@link #apply} may get the
   * log's own array, which saves a copy; it may keep that, but must not write to it.
   */
  default boolean changesCommands() {
    return true;
  }

  /**
   * Answers a question without changing anything: digest and snapshot are the same afterwards.
   *
   * @param question as the client sent it; hostile, so anything must have an answer
   * @return the answer for the client; not copied, so never change it afterwards
   */
  byte[] query(byte[] question);

  /**
   * A digest of the whole state. Equal states must have equal digests in every JVM, so do not use
   * the {@code hashCode} of an array or an enum. A node stops if its digest differs from the
   * majority's. Commands wait for this call, so a large state should keep its digest up to date.
   */
  long digest();

  /** The whole state in bytes: the same on every replica that executed the same commands. */
  byte[] snapshot();

  /**
   * Replaces the whole state with a snapshot.
   *
   * @throws IllegalArgumentException if no machine of this kind wrote it; then nothing has changed
   */
  void restore(byte[] snapshot);
}
