package io.quorate.store.machine;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorate.node.StreamingStateMachine;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.Caller;
import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.LeaseGrantRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What simulated clients never send: malformed commands, users, alarms, and damaged snapshots. */
final class StoreMachineTest {
  private static final long[] NUMBERS = {0, 1, 1, 2, 2, 3, 5, -1, Long.MIN_VALUE, Long.MAX_VALUE};
  private static final List<String> TEXTS = List.of("", "\0", "a", "a", "b", "c", "root", "root");
  private static final Caller LOCAL = Caller.newBuilder().setIsLocal(true).build();
  private static final int DEPTH_MAX = 5;

  private final RandomGenerator random = new SplittableRandom(1);
  private final StoreMachine machine = new StoreMachine();

  @Tag("long")
  @Test
  void anyCommandHasAnAnswerAndARestoredCopyGoesOnAlike() {
    for (int run = 0; run < 40; run++) {
      StoreMachine original = new StoreMachine();
      StoreMachine copy = new StoreMachine();
      for (int i = 0; i < 300; i++) {
        byte[] command = random.nextInt(8) == 0 ? damaged(command(i)) : command(i);
        long digest = original.digest();
        assertThat(original.query(command)).isNotEmpty();
        assertThat(original.digest()).isEqualTo(digest);
        assertThat(copy.apply(command)).isEqualTo(original.apply(command));
        if (random.nextInt(20) == 0) {
          copy.apply(command(i));
          copy.restore(original.snapshot());
        }
        assertThat(copy.digest()).isEqualTo(original.digest());
      }
      assertThat(copy.snapshot()).isEqualTo(original.snapshot());
    }
  }

  @Test
  void aDeeplyNestedTransactionIsRefused() {
    TxnRequest txn = TxnRequest.getDefaultInstance();
    for (int depth = 0; depth < 200; depth++) {
      txn = TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(txn)).build();
    }

    byte[] result = apply(StoreCommand.newBuilder().setTxn(txn));

    assertThatThrownBy(() -> Results.read(result, TxnResponse.getDefaultInstance()))
        .hasMessageContaining("nested too deeply");
  }

  @Test
  void aDamagedSnapshotIsRestoredOrRefusedWithoutAChange() {
    grant(1, 0);
    for (int i = 0; i < 12; i++) {
      put("k" + i % 4, i % 2);
    }
    apply(StoreCommand.newBuilder().setCompact(CompactionRequest.newBuilder().setRevision(6)));
    byte[] snapshot = machine.snapshot();
    long digest = machine.digest();

    for (int length = 0; length < snapshot.length; length++) {
      byte[] cut = Arrays.copyOf(snapshot, length);
      assertThatThrownBy(() -> machine.restore(cut)).isInstanceOf(IllegalArgumentException.class);
    }
    for (int i = 0; i < 2_000; i++) {
      Throwable refusal = catchThrowable(() -> machine.restore(damaged(snapshot)));
      if (refusal == null) {
        assertThat(machine.snapshot()).isNotEmpty();
        machine.restore(snapshot);
      } else {
        assertThat(refusal).isInstanceOf(IllegalArgumentException.class);
      }
      assertThat(machine.digest()).isEqualTo(digest);
    }
  }

  @Test
  void aFrozenViewKeepsItsMoment() throws IOException {
    grant(1, 0);
    put("a", 1);
    byte[] before = machine.snapshot();
    StreamingStateMachine.View view = machine.freeze();

    put("b", 0);
    tick(10_000);
    apply(StoreCommand.newBuilder().setCompact(CompactionRequest.newBuilder().setRevision(4)));
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    view.writeTo(written);

    assertThat(machine.keys().compacted()).isEqualTo(4);
    assertThat(written.toByteArray()).isEqualTo(before);
  }

  @Test
  void leasesThatEndTogetherEndOverSeveralCommandsAndNotEarly() {
    for (int id = 1; id <= 2_500; id++) {
      grant(id, 0);
      put("k" + id, id);
    }

    tick(2_000);
    assertThat(keyCount()).isEqualTo(2_500);
    tick(2_001);
    assertThat(keyCount()).isEqualTo(500);
    assertThat(machine.untilNextExpiryMs()).isZero();
    tick(2_001);
    assertThat(keyCount()).isZero();
    assertThat(machine.untilNextExpiryMs()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aLeaseOutlastsACommandWithAnAbsurdTime() {
    grant(1, Long.MAX_VALUE);
    put("a", 1);

    assertThat(keyCount()).isOne();
  }

  private long keyCount() {
    return machine.keys().count(KeyRange.ALL, machine.keys().revision());
  }

  private void grant(long id, long timeMs) {
    LeaseGrantRequest.Builder grant = LeaseGrantRequest.newBuilder().setID(id).setTTL(2);
    apply(StoreCommand.newBuilder().setLeaseGrant(grant).setTimeMs(timeMs));
  }

  private void put(String key, long lease) {
    PutRequest.Builder put = PutRequest.newBuilder().setKey(copyFromUtf8(key)).setLease(lease);
    apply(StoreCommand.newBuilder().setPut(put));
  }

  private void tick(long timeMs) {
    apply(StoreCommand.newBuilder().setTick(EmptyRequest.getDefaultInstance()).setTimeMs(timeMs));
  }

  private byte[] apply(StoreCommand.Builder command) {
    return machine.apply(command.build().toByteArray());
  }

  private byte[] damaged(byte[] bytes) {
    byte[] damaged = bytes.clone();
    damaged[random.nextInt(damaged.length)] =
        (byte) random.nextInt(random.nextBoolean() ? 16 : 256);
    return damaged;
  }

  /** A command of any kind, with any values in any of its fields. */
  private byte[] command(int number) {
    StoreCommand.Builder command = StoreCommand.newBuilder();
    List<FieldDescriptor> kinds = StoreCommand.getDescriptor().getOneofs().getFirst().getFields();
    fill(command, kinds.get(random.nextInt(random.nextBoolean() ? 3 : kinds.size())), 0);
    command.setCaller(random.nextInt(8) == 0 ? Caller.getDefaultInstance() : LOCAL);
    command.setQuotaBytes(random.nextInt(16) == 0 ? 1 : 0);
    return command.setTimeMs(100L * number).build().toByteArray();
  }

  private void fill(Message.Builder message, FieldDescriptor field, int depth) {
    if (!field.isRepeated()) {
      message.setField(field, value(message, field, depth));
    }
    for (int left = field.isRepeated() ? random.nextInt(4) : 0; left > 0; left--) {
      message.addRepeatedField(field, value(message, field, depth));
    }
  }

  private Object value(Message.Builder parent, FieldDescriptor field, int depth) {
    long number = NUMBERS[random.nextInt(NUMBERS.length)];
    String text = TEXTS.get(random.nextInt(TEXTS.size()));
    return switch (field.getJavaType()) {
      case LONG -> number;
      case INT -> (int) number;
      case BOOLEAN -> random.nextInt(3) == 0;
      case STRING -> text;
      case BYTE_STRING -> ByteString.copyFromUtf8(text);
      case ENUM -> field.getEnumType().findValueByNumberCreatingIfUnknown(random.nextInt(6));
      case MESSAGE -> message(parent.newBuilderForField(field), depth + 1);
      case FLOAT, DOUBLE -> throw new AssertionError(field);
    };
  }

  private Message message(Message.Builder message, int depth) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      if (depth < DEPTH_MAX && random.nextBoolean()) {
        fill(message, field, depth);
      }
    }
    return message.build();
  }
}
