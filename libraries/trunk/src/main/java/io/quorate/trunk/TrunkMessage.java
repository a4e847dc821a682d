package io.quorate.trunk;

import java.nio.ByteBuffer;

/** A view of a received message, valid only during {@link Receiver#receive}. */
public interface TrunkMessage {

  /** The id of the trunk that sent it. */
  int peer();

  /** The endpoint at the peer. */
  int source();

  /** The endpoint at this trunk. */
  int destination();

  /** The {@link TrunkEnvelope#kind}. */
  int kind();

  /** The sender's process id. */
  int processId();

  /** When it was sent by the sender's clock, in microseconds since 1970. */
  long timeMicros();

  /** The version of the application that the two trunks agreed on. */
  int applicationVersion();

  /** The length of the payload in bytes. */
  int length();

  /** A read-only view of the payload. */
  ByteBuffer payload();

  /** Copies the payload into an array. */
  void copyTo(byte[] target, int offset);

  /** A copy of the payload, which the caller may keep. */
  default byte[] toByteArray() {
    byte[] copy = new byte[length()];
    copyTo(copy, 0);
    return copy;
  }

  /**
   * Counts the message as {@link Refusal#UNKNOWN_ENDPOINT}, here and in the sender's statistics.
   */
  void refuse(String reason);
}
