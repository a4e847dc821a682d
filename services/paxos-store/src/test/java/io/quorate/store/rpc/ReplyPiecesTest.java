package io.quorate.store.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.quorate.fixture.Rounds;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.PutResponse;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.ResponseOp;
import io.quorate.store.proto.TxnResponse;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random answers, cut at random places, beside what Protocol Buffers writes at once. */
final class ReplyPiecesTest {

  private static final int ROOM_MAX = 400;

  private final Random random = new Random(49);

  private ByteString bytes() {
    byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 4 : 20_000)];
    random.nextBytes(bytes);
    return ByteString.copyFrom(bytes);
  }

  private KeyValue key() {
    return KeyValue.newBuilder()
        .setKey(bytes())
        .setVersion(random.nextInt(2))
        .setValue(bytes())
        .build();
  }

  private TxnResponse.Builder txn(int levels) {
    TxnResponse.Builder txn = TxnResponse.newBuilder().setSucceeded(random.nextBoolean());
    if (random.nextBoolean()) {
      txn.setHeader(ResponseHeader.newBuilder().setRevision(random.nextInt(3)));
    }
    for (int left = random.nextInt(4); left > 0; left--) {
      ResponseOp.Builder each = ResponseOp.newBuilder();
      txn.addResponses(
          switch (random.nextInt(levels > 0 ? 3 : 2)) {
            case 0 -> each.setResponsePut(PutResponse.newBuilder().setPrevKv(key()));
            case 1 ->
                each.setResponseRange(
                    RangeResponse.newBuilder().addKvs(key()).addKvs(key()).setCount(2));
            default -> each.setResponseTxn(txn(levels - 1));
          });
    }
    return txn;
  }

  private byte[] joined(ReplyPieces pieces) {
    ByteBuf all = Unpooled.buffer();
    while (pieces.hasNext()) {
      ByteBuf piece = pieces.next(random.nextInt(3, ROOM_MAX));
      assertThat(piece.readableBytes()).isLessThan(4 * ROOM_MAX);
      all.writeBytes(piece);
    }
    return ByteBufUtil.getBytes(all);
  }

  @Tag("slow")
  @Test
  void piecesAreShortAndMakeUpTheWholeMessage() throws InvalidProtocolBufferException {
    for (int round = 0; round < Rounds.of(200); round++) {
      TxnResponse whole = txn(3).build();
      Reply reply =
          random.nextBoolean()
              ? Reply.of(whole)
              : Reply.of(
                  whole.toBuilder().clearResponses().build(),
                  TxnResponse.RESPONSES_FIELD_NUMBER,
                  whole.getResponsesList());

      ByteBuf grpc = Unpooled.wrappedBuffer(joined(new GrpcPieces(reply)));
      assertThat(grpc.skipBytes(1).readInt()).isEqualTo(grpc.readableBytes());
      assertThat(TxnResponse.parseFrom(ByteBufUtil.getBytes(grpc))).isEqualTo(whole);
      assertThat(new String(joined(new JsonPieces(reply, true)), UTF_8))
          .isEqualTo("{\"result\":" + JsonPieces.print(whole) + "}\n");
    }
  }
}
