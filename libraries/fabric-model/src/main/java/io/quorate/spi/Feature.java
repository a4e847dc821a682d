package io.quorate.spi;

/**
 * What an {@link OrderingProtocol} does besides ordering requests. A trial checks each feature that
 * the protocol {@linkplain OrderingProtocol#features names}, and aims faults at it.
 */
public enum Feature {
  /** Members call {@link ProtocolNode#snapshot} and {@link ProtocolNode#restore}. */
  SNAPSHOTS,

  /** Members get {@link OrderingProtocol#read}, and call {@link ProtocolNode#answer}. */
  READS,

  /** Members get {@link OrderingProtocol#change}, and call {@link ProtocolNode#decidedVoters}. */
  CHANGES,

  /**
   * {@link ProtocolNode#send} takes messages of up to 1 MiB. One that is longer than a frame is
   * sent in parts, and arrives whole or not at all.
   */
  LONG_MESSAGES
}
