package io.quorate.store.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.quorate.node.StreamingStateMachine.View;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.PutResponse;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.StoreCommand;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What the machine does so that older states and large answers fit beside the present state. */
final class CompactedHistoryTest {

  private static final int VALUE_BYTES = 100_000;

  private static final StoreCommand PUT =
      StoreCommand.newBuilder()
          .setPut(
              PutRequest.newBuilder()
                  .setKey(ByteString.copyFromUtf8("k"))
                  .setValue(ByteString.copyFrom(new byte[VALUE_BYTES]))
                  .setPrevKv(true))
          .build();

  private final StoreMachine machine = new StoreMachine();
  private final CompactedHistory history = machine.compactedHistory();

  CompactedHistoryTest() {
    history.setRoom(21 * VALUE_BYTES);
  }

  private void put(int times) {
    for (int i = 0; i < times; i++) {
      machine.apply(PUT.toByteArray());
    }
  }

  private void compact() {
    CompactionRequest.Builder all =
        CompactionRequest.newBuilder().setRevision(machine.keys().revision());
    machine.apply(StoreCommand.newBuilder().setCompact(all).build().toByteArray());
  }

  @Test
  void anOldStateFitsUntilNewWritesNeedWhatWasCompacted() {
    put(15);
    long before = history.mark();
    compact();
    long after = history.mark();
    put(5);
    assertThat(history.fits(before)).isTrue();

    put(1);

    assertThat(history.fits(before)).isFalse();
    assertThat(history.fits(after)).isTrue();
  }

  @Test
  void ownWritesWaitForASnapshotAndThoseOfOthersEndIt() throws IOException {
    put(15);
    View snapshot = machine.freeze();
    compact();
    assertThat(history.roomToGrow()).isDone();
    put(6);
    CompletableFuture<?> room = history.roomToGrow();
    assertThat(room).isNotDone();
    snapshot.writeTo(OutputStream.nullOutputStream());
    assertThat(room).isDone();

    View next = machine.freeze();
    compact();
    put(18);

    assertThatThrownBy(() -> next.writeTo(OutputStream.nullOutputStream()))
        .hasMessageContaining("new writes need the memory");
    assertThat(history.roomToGrow()).isDone();
  }

  @Test
  void aLargeStateIsLetGoBeforeASnapshotIsLoadedAndNothingIsReadMeanwhile() throws IOException {
    put(15);
    byte[] snapshot = machine.snapshot();
    long digest = machine.digest();
    List<Keyspace> during = new ArrayList<>();

    machine.restore(
        new ByteArrayInputStream(snapshot) {
          @Override
          public synchronized int read(byte[] bytes, int offset, int length) {
            during.add(machine.keys());
            assertThatThrownBy(
                    () -> new RangeQuery(machine.keys(), RangeRequest.getDefaultInstance()))
                .hasMessageContaining("loading a snapshot");
            return super.read(bytes, offset, length);
          }
        });

    assertThat(during).isNotEmpty().allMatch(keys -> keys.bytes() == 0 && keys.revision() == 16);
    assertThat(machine.keys().bytes()).isGreaterThan(15L * VALUE_BYTES);
    assertThat(machine.digest()).isEqualTo(digest);
  }

  /** Commands of older versions have no ticket. */
  @Test
  void onlyACommandWithATicketGetsItsLargeAnswerBesideTheResult() {
    List<Message> beside = new ArrayList<>();
    machine.onLargeAnswer((answer, _) -> beside.add(answer));
    put(1);

    assertThat(machine.apply(PUT.toByteArray())).hasSizeGreaterThan(VALUE_BYTES);
    assertThat(beside).isEmpty();
    assertThat(machine.apply(PUT.toBuilder().setTicket(7).build().toByteArray()))
        .hasSizeLessThan(100);
    assertThat(((PutResponse) beside.getFirst()).getPrevKv().getValue().size())
        .isEqualTo(VALUE_BYTES);
  }
}
