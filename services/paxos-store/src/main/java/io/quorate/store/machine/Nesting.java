package io.quorate.store.machine;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TxnRequest;
import java.nio.ByteBuffer;

/**
 * Messages with transactions that are nested more deeply than Protocol Buffers parses by default.
 *
 * <p>An older version refused such a command when it was already in the log, and a replay must
 * refuse it again. So a command that is to be executed has a mark before it.
 */
public final class Nesting {

  /** More than the usual limit on operations allows, so that this limit speaks first. */
  public static final int LEVELS_MAX = 160;

  private static final int UNMARKED_LEVELS_MAX = 48;

  /** No message begins with it. */
  private static final byte MARK = 0;

  private Nesting() {}

  /** Parses the bytes from an offset on. */
  public static <M> M parse(Parser<M> parser, byte[] bytes, int offset)
      throws InvalidProtocolBufferException {
    CodedInputStream in = CodedInputStream.newInstance(bytes, offset, bytes.length - offset);
    in.setRecursionLimit(2 * LEVELS_MAX + 4); // A level is an operation and its transaction.
    M message = parser.parseFrom(in);
    in.checkLastTagWas(0);
    return message;
  }

  /** A command as the log holds it. */
  public static byte[] encode(StoreCommand command) {
    byte[] bytes = command.toByteArray();
    return command.hasTxn() && levels(command.getTxn()) > UNMARKED_LEVELS_MAX
        ? ByteBuffer.allocate(1 + bytes.length).put(MARK).put(bytes).array()
        : bytes;
  }

  static StoreCommand decode(byte[] bytes) throws InvalidProtocolBufferException {
    return bytes.length > 0 && bytes[0] == MARK
        ? parse(StoreCommand.parser(), bytes, 1)
        : StoreCommand.parseFrom(bytes);
  }

  private static int levels(TxnRequest txn) {
    return Requests.operations(txn)
        .mapToInt(each -> each.hasRequestTxn() ? 1 + levels(each.getRequestTxn()) : 0)
        .max()
        .orElse(0);
  }
}
