package io.quorate.trunk;

/**
 * The messages in one direction, over all connections to a peer. Heartbeats are not counted.
 *
 * @param messages how many messages
 * @param frames how many frames carried them
 * @param plainBytes the size of these frames without compression, headers included
 * @param wireBytes their size as they were sent
 */
public record Traffic(long messages, long frames, long plainBytes, long wireBytes) {

  static final Traffic NONE = new Traffic(0, 0, 0, 0);

  /** Plain bytes for each byte sent; 1 without compression. */
  public double compressionRatio() {
    return wireBytes == 0 ? 1 : (double) plainBytes / wireBytes;
  }

  Traffic plusFrame(int messageCount, int plain, int wire) {
    return new Traffic(messages + messageCount, frames + 1, plainBytes + plain, wireBytes + wire);
  }
}
