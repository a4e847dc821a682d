package io.quorate.store.rpc;

import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.util.AsciiString;
import io.quorate.store.http.HttpExchange;
import io.quorate.store.status.Code;
import io.quorate.store.status.StatusException;
import org.jspecify.annotations.Nullable;

/** How the messages and the status of one call are written in its HTTP exchange. */
sealed interface Framing permits GrpcFraming, JsonFraming {

  static StatusException tooLarge(long bytes, int bytesMax) {
    return Code.RESOURCE_EXHAUSTED.with(
        "grpc: received message larger than max (%s vs. %s)".formatted(bytes, bytesMax));
  }

  /** A request is held as a command, for which a collector may take twice its length. */
  static long memoryOf(long length, long objectBytes) {
    return 2 * length + objectBytes;
  }

  /** Refuses a request that is short enough, but would become too many objects. */
  static void requireMemoryToParse(long bytes, HttpExchange exchange) {
    if (bytes > exchange.holdableBytes()) {
      throw Code.RESOURCE_EXHAUSTED.with(
          "parsing the request would take %s MiB, and this member has %s MiB for requests"
              .formatted(Math.ceilDiv(bytes, 1 << 20), exchange.holdableBytes() >> 20));
    }
  }

  @Nullable String metadata(AsciiString name);

  /**
   * Takes the next request from the body so far.
   *
   * @param isEnd whether the body is complete
   * @return null if there is none yet
   * @throws StatusException if it is malformed or too large
   */
  @Nullable Message read(ByteBuf body, boolean isEnd, Message prototype);

  /** Whether what {@link #read} has left of the body begins a request. */
  boolean isInRequest(ByteBuf body);

  /** About what the request that was read last takes of the heap until it is answered. */
  long requestMemory();

  /** Writes the next piece of a reply. Returns true after the last; then another reply may come. */
  boolean writePiece(Reply reply);

  /** Ends the call after a whole reply; without a failure, it has succeeded. */
  void end(@Nullable StatusException failure);
}
