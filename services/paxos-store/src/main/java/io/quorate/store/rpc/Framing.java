package io.quorate.store.rpc;

import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.util.AsciiString;
import io.quorate.store.status.Code;
import io.quorate.store.status.StatusException;
import org.jspecify.annotations.Nullable;

/** How the messages and the status of one call are written in its HTTP exchange. */
sealed interface Framing permits GrpcFraming, JsonFraming {

  /** The longest request in its binary form, as in etcd. */
  int REQUEST_BYTES_MAX = 2 << 20;

  /** About how much of a long reply is encoded at a time. */
  int PIECE_BYTES = 64 << 10;

  static StatusException tooLarge(long bytes) {
    return Code.RESOURCE_EXHAUSTED.with(
        "grpc: received message larger than max (%d vs. %d)".formatted(bytes, REQUEST_BYTES_MAX));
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

  /** Writes the next piece of a reply. Returns true after the last; then another reply may come. */
  boolean writePiece(Reply reply);

  /** Ends the call after a whole reply; without a failure, it has succeeded. */
  void end(@Nullable StatusException failure);
}
