package io.quorate.fabric.client;

/** A simulated connection, whose client can misbehave, and can see how far its bytes have come. */
public interface WatchedStream extends ClientStream {
  /** The client sends no more, and may still read. */
  void shutdownOutput();

  /** The client stops reading, or goes on. */
  void pause(boolean on);

  /** The client resets the connection or, if {@code isSilent}, is gone without a word. */
  void abort(boolean isSilent);

  /** True if the server's socket has taken all that the client has written, or is full. */
  boolean isInputTaken();

  /** True if the client has read all that the server has sent so far. */
  boolean isOutputRead();
}
