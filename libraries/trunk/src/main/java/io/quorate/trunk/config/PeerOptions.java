package io.quorate.trunk.config;

/**
 * How a trunk treats one peer. Each frame says how it was sent, so the two ends need not agree.
 *
 * @param compress compress frames with LZ4; one that does not shrink is sent plain
 * @param batch send the messages that are waiting in one frame and one write
 * @param autobind let the peer's first message to an unknown endpoint bind that endpoint
 * @param sequence number the messages, so that the peer detects loss, repetition and reordering
 * @param checksum protect the body of each frame with a CRC32C; headers always have one
 */
public record PeerOptions(
    boolean compress, boolean batch, boolean autobind, boolean sequence, boolean checksum) {

  /** Batches, sequence numbers and checksums; no compression and no autobind. */
  public static final PeerOptions DEFAULT = new PeerOptions(false, true, false, true, true);

  public PeerOptions withCompress(boolean compress) {
    return new PeerOptions(compress, batch, autobind, sequence, checksum);
  }

  public PeerOptions withBatch(boolean batch) {
    return new PeerOptions(compress, batch, autobind, sequence, checksum);
  }

  public PeerOptions withAutobind(boolean autobind) {
    return new PeerOptions(compress, batch, autobind, sequence, checksum);
  }

  public PeerOptions withSequence(boolean sequence) {
    return new PeerOptions(compress, batch, autobind, sequence, checksum);
  }

  public PeerOptions withChecksum(boolean checksum) {
    return new PeerOptions(compress, batch, autobind, sequence, checksum);
  }
}
