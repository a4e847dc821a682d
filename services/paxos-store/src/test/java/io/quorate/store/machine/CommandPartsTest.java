package io.quorate.store.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.quorate.store.access.Access;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.StoreCommand;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class CommandPartsTest {

  private static final int PARTS = 3;

  private final StoreMachine machine = new StoreMachine();
  private final byte[] first = put("a");
  private final byte[] second = put("b");

  private static byte[] put(String key) {
    byte[] value = new byte[(PARTS - 1) * CommandParts.PART_BYTES];
    new Random(key.hashCode()).nextBytes(value);
    PutRequest.Builder put =
        PutRequest.newBuilder()
            .setKey(ByteString.copyFromUtf8(key))
            .setValue(ByteString.copyFrom(value));
    return StoreCommand.newBuilder().setCaller(Access.LOCAL).setPut(put).build().toByteArray();
  }

  private static void send(StoreMachine to, int member, long id, byte[] command, int part) {
    byte[] result =
        to.apply(CommandParts.encode(member, id, command, part * CommandParts.PART_BYTES));
    Results.read(result, EmptyResponse.getDefaultInstance());
  }

  private static StoreMachine after(byte[]... commands) {
    StoreMachine whole = new StoreMachine();
    for (byte[] command : commands) {
      whole.apply(command);
    }
    return whole;
  }

  private void tick(long timeMs) {
    machine.apply(
        StoreCommand.newBuilder()
            .setCaller(Access.LOCAL)
            .setTick(EmptyRequest.getDefaultInstance())
            .setTimeMs(timeMs)
            .build()
            .toByteArray());
  }

  @Test
  void theMixedPartsOfTwoMembersHaveTheEffectOfTheWholeCommands() {
    for (int part = 0; part < PARTS; part++) {
      assertThat(machine.keys().revision()).isOne();
      send(machine, 2, 7, second, part);
      send(machine, 1, 7, first, part);
    }

    assertThat(machine.snapshot()).isEqualTo(after(second, first).snapshot());
  }

  @Test
  void aSnapshotBetweenTwoPartsLosesNone() {
    send(machine, 1, 7, first, 0);
    StoreMachine copy = new StoreMachine();
    copy.restore(machine.snapshot());
    assertThat(copy.digest()).isEqualTo(machine.digest()).isNotEqualTo(after().digest());

    send(copy, 1, 7, first, 1);
    send(copy, 1, 7, first, 2);
    assertThat(copy.digest()).isEqualTo(after(first).digest());
  }

  @Test
  void aLatePartOfAnEarlierCommandIsRefusedAndHarmsNoLaterOne() {
    send(machine, 1, 7, first, 0);
    send(machine, 1, 8, second, 0);
    assertThatThrownBy(() -> send(machine, 1, 7, first, 1)).hasMessageContaining("timed out");
    send(machine, 1, 8, second, 1);
    send(machine, 1, 8, second, 2);

    assertThat(machine.digest()).isEqualTo(after(second).digest());
  }

  @Test
  void partsAreDroppedTenMinutesAfterTheLast() {
    send(machine, 1, 7, first, 0);
    tick(600_000);
    send(machine, 1, 7, first, 1);
    tick(1_200_001);

    assertThat(machine.image().parts()).isEmpty();
    assertThatThrownBy(() -> send(machine, 1, 7, first, 2)).hasMessageContaining("timed out");
  }
}
