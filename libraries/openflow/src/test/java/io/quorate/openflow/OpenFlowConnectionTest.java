package io.quorate.openflow;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.timeout.IdleStateEvent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What is said to a switch that answers late, or is asked too much. */
final class OpenFlowConnectionTest {

  private static final int HELLO = 0;
  private static final int ECHO_REQUEST = 2;
  private static final int ECHO_REPLY = 3;
  private static final int FEATURES_REQUEST = 5;
  private static final int SET_CONFIG = 9;
  private static final int BARRIER_REQUEST = 20;
  private static final int BARRIER_REPLY = 21;

  private final OpenFlowConnection connection =
      new OpenFlowConnection(List.of(OpenFlowVersion.V13), message -> {});
  private final EmbeddedChannel channel = new EmbeddedChannel(new MessageFramer(), connection);
  private int lastXid;

  @BeforeEach
  void greet() {
    hear(HELLO, 0);
    assertThat(said()).containsExactly(HELLO);
  }

  /** A message that is nothing but its header. */
  private void hear(int type, int xid) {
    ByteBuf message = Unpooled.buffer();
    message.writeByte(OpenFlowVersion.V13.wire()).writeByte(type).writeShort(8).writeInt(xid);
    channel.writeInbound(message);
  }

  /** The types of all messages since the last call. */
  private List<Integer> said() {
    channel.runPendingTasks();
    List<Integer> types = new ArrayList<>();
    for (ByteBuf out = channel.readOutbound(); out != null; out = channel.readOutbound()) {
      types.add((int) out.getUnsignedByte(1));
      lastXid = out.getInt(4);
      out.release();
    }
    return types;
  }

  private CompletableFuture<List<PendingRequest.Refusal>> tellInTwo() {
    return connection.tellInTwo(
        List.of(),
        List.of(new OpenFlowMessage.FeaturesRequest()),
        List.of(new OpenFlowMessage.SetConfig(0, 0)));
  }

  @Test
  void aSwitchIsKeptForAsLongAsItAnswersProbes() {
    for (int answered = 0; answered < 3; answered++) {
      channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
      assertThat(said()).containsExactly(ECHO_REQUEST);
      hear(ECHO_REPLY, lastXid);
    }
    channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
    assertThat(channel.isOpen()).isTrue();

    channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
    assertThat(channel.isOpen()).isFalse();
  }

  /** In each idle interval it reads 600 messages, and answers the probes among them. */
  @Test
  void aSwitchIsKeptWhileItReadsALongList() {
    var _ = connection.tell(Collections.nCopies(6_000, new OpenFlowMessage.SetConfig(0, 0)));
    List<Integer> waiting = said();

    for (int from = 0; from < 6_000; from += 600) {
      channel.pipeline().fireUserEventTriggered(IdleStateEvent.READER_IDLE_STATE_EVENT);
      assertThat(channel.isOpen()).isTrue();
      if (waiting.subList(from, from + 600).contains(ECHO_REQUEST)) {
        hear(ECHO_REPLY, 0);
      }
    }
  }

  @Test
  void whatIsToBeDoneIfAllWentWellIsDone() {
    var _ = tellInTwo();
    assertThat(said()).containsExactly(BARRIER_REQUEST);

    hear(BARRIER_REPLY, lastXid);
    assertThat(said()).containsExactly(FEATURES_REQUEST, BARRIER_REQUEST);
  }

  /** Who was told that it failed must not find it done later. */
  @Test
  void nothingIsDoneAnyMoreForOneWhoHasGivenUpWaiting() {
    CompletableFuture<List<PendingRequest.Refusal>> answer = tellInTwo();
    assertThat(said()).containsExactly(BARRIER_REQUEST);
    answer.completeExceptionally(new OpenFlowException("no answer within 2000 ms"));

    hear(BARRIER_REPLY, lastXid);
    assertThat(said()).containsExactly(SET_CONFIG, BARRIER_REQUEST);
  }

  @Test
  void whatIsTooMuchAtOnceIsRefusedWholeAndTheNextQuestionIsAsked() {
    OpenFlowMessage wish = new OpenFlowMessage.SetConfig(0, 0);
    CompletableFuture<List<PendingRequest.Refusal>> answer =
        connection.tell(Collections.nCopies(100_001, wish));

    assertThat(said()).isEmpty();
    assertThat(answer).isCompletedExceptionally();
    var _ = connection.tell(List.of(wish));
    assertThat(said()).containsExactly(SET_CONFIG, BARRIER_REQUEST);
  }
}
