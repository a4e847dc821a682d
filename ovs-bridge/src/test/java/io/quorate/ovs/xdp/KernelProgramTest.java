package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.ovs.Live;
import io.quorate.ovs.port.Bpf;
import io.quorate.ovs.run.TestFabric;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.AuthField;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kernel and the interpreter get the same frames, and replicas repeat what they did. */
@Live
final class KernelProgramTest {

  private static final Fabric FABRIC =
      FabricFile.read(TestFabric.SHIPPED.resolve("wan-three-volatile.yaml"));
  private static final int VALUE_BYTES_MAX = 1_396;

  private KernelProgram kernel;
  private TwinGroup group;

  @BeforeEach
  void load() {
    assumeTrue(XdpCache.obstacle().isEmpty(), XdpCache::obstacle);
    kernel = new KernelProgram(new Bpf());
    startGroup();
  }

  /** The replicas order the first request of a session themselves. */
  private void startGroup() {
    group = new TwinGroup(FABRIC, kernel);
    assertThat(group.deliver(request(1, 9))).isFalse();
    group.settle();
  }

  @AfterEach
  void unload() {
    if (kernel != null) {
      kernel.close();
    }
  }

  private static Value value(long sequence, int bytes) {
    byte[] content = new byte[bytes];
    new Random(sequence).nextBytes(content);
    return Value.of(77, sequence, content);
  }

  private static byte[] request(long sequence, int bytes) {
    Message request = new Message.Client(value(sequence, bytes));
    return PaxosFrame.of(Addressing.ofNode(1, 1), 9, new Envelope(1, 0, 0, request));
  }

  private static byte[] proposal(long slot, int bytes) {
    Message proposal = new Message.Accept(new Ballot(0, 1), slot, value(slot + 1, bytes), true);
    return PaxosFrame.of(Addressing.ofNode(1, 2), 9, new Envelope(1, 1, 1, proposal));
  }

  @Test
  void theProgramSendsAllFourMessagesOfASlotForValuesOfEveryLengthUpToItsLimit() {
    for (int bytes = 0; bytes <= 1_402; bytes++) {
      assertThat(group.deliver(request(2 + bytes, bytes))).isEqualTo(bytes <= VALUE_BYTES_MAX);
      group.settle();
    }

    assertThat(group.members).map(each -> each.replica.nextSlot()).containsOnly(1_404L);
    assertThat(group.members)
        .map(each -> each.fast.framesAhead())
        .containsExactly(2 * 1_397L, 1_397L, 1_397L);
  }

  @Test
  void aRetryAnEarlyRequestAndOneThatOverlapsAreLeftToTheReplica() {
    TwinProgram leader = group.members.getFirst().program;

    assertThat(LongStream.of(1, 3, 2, 2, 3))
        .map(each -> leader.run(VlanTag.tagged(request(each, 9), Programs.ON_CLIENT)) != null)
        .containsExactly(false, false, true, false, false);
  }

  @Test
  void aRequestThatIsCutPaddedDamagedOrMeantForAnotherProgramPassesUnchanged() {
    TwinProgram leader = group.members.getFirst().program;
    byte[] intact = VlanTag.tagged(request(2, 21), Programs.ON_CLIENT);

    for (int length = Ethernet.HEADER_BYTES; length < 1_600; length++) {
      if (length != intact.length) {
        assertThat(leader.run(Arrays.copyOf(intact, length))).as("%d bytes", length).isNull();
      }
    }
    for (int bit = 8 * 12; bit < 8 * intact.length; bit++) {
      assertThat(leader.run(flipped(intact, bit))).as("bit %d", bit).isNull();
    }
    assertThat(leader.run(request(2, 21))).as("without a tag").isNull();
    assertThat(leader.run(intact)).isNotNull();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theReplicaAgreesWithTheProgramWhicheverBitOfAValidHeaderDiffers(boolean isRequest) {
    int header = Ethernet.HEADER_BYTES;
    int taken = 0;
    for (int bit = 8 * header; bit < 8 * (header + 60); bit++) {
      startGroup();
      byte[] frame = flipped(isRequest ? request(2, 9) : proposal(1, 9), bit);
      if (AuthField.messageEnd(frame, header, frame.length) > 0) {
        AuthField.put(Ethernet.type(frame), frame, header, AuthField.get(frame, header));
      }

      taken += group.deliver(frame) ? 1 : 0;

      assertThatCode(() -> group.members.forEach(each -> each.fast.shut()))
          .as("bit %d", bit)
          .doesNotThrowAnyException();
    }
    assertThat(taken)
        .as("the code, and a proposal's session and sequence")
        .isEqualTo(isRequest ? 64 : 192);
  }

  private static byte[] flipped(byte[] frame, int bit) {
    byte[] copy = frame.clone();
    copy[bit / 8] ^= (byte) (1 << (bit % 8));
    return copy;
  }

  @Test
  void aFollowerWhoseProcessHasStoppedVotesSixtyFourTimesAndItsJournalHoldsThemAll() {
    kernel.memory().put(group.members.get(1).program.memory().array());
    ByteBuffer buffer = ByteBuffer.allocateDirect(2_048);

    for (int slot = 1; slot < 200; slot++) {
      byte[] frame = VlanTag.tagged(proposal(slot, VALUE_BYTES_MAX), Programs.ON_ACCEPT);
      assertThat(kernel.run(buffer.clear().put(frame).flip()))
          .isEqualTo(slot <= 64 ? TwinProgram.XDP_TX : TwinProgram.XDP_PASS);
    }

    int entries = 0;
    while (kernel.nextEntry() != null) {
      entries++;
    }
    assertThat(entries).isEqualTo(64);
  }
}
