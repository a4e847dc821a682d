package io.quorate.fabric.switchcontrol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.auth.FrameSeal;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a reader of the link sees of a port that encrypts. */
final class PaxosPortTest {

  private static final GroupKey KEY = GroupKey.of(new byte[16]);
  private static final String SEED = "sixteen bytes...";
  private static final int CHECKSUM = Ethernet.HEADER_BYTES + 60;

  private final List<byte[]> link = new ArrayList<>();
  private final PaxosPort sender = port("wan-three", KEY);
  private final PaxosPort receiver = port("wan-three", KEY);

  PaxosPortTest() {
    sender.encrypt(true);
  }

  private PaxosPort port(String fabric, GroupKey key) {
    return new PaxosPort(
        TestFabrics.shipped(fabric),
        true,
        key,
        (frame, length) -> link.add(Arrays.copyOf(frame, length)));
  }

  private static byte[] accept(long slot) {
    Value value = Value.of(5, 6, SEED.getBytes(ISO_8859_1));
    return PaxosFrame.of(
        1, 2, new Envelope(1, 1, 3, new Message.Accept(new Ballot(4, 1), slot, value)));
  }

  private static byte[] sealed(byte[] frame) {
    new FrameSeal(KEY, FrameSeal.Clients.AT_INGRESS).seal(frame);
    return frame;
  }

  private List<byte[]> received(PaxosPort port) {
    List<byte[]> messages = new ArrayList<>();
    link.forEach(each -> port.receive(each, messages::add));
    return messages;
  }

  private static String valueOf(byte[] frame) {
    return new String(frame, frame.length - SEED.length(), SEED.length(), ISO_8859_1);
  }

  @Test
  void everyWayOutHidesTheValueAndLeavesTheProgramsFrameReadable() {
    byte[] own = accept(7);
    sender.emit(own);
    sender.relay(accept(8));
    sender.flush();
    link.add(sender.sealedCopy(accept(9)));

    assertThat(link)
        .extracting(PaxosPortTest::valueOf)
        .doesNotContain(SEED)
        .doesNotHaveDuplicates();
    assertThat(valueOf(own)).isEqualTo(SEED);
    assertThat(received(receiver))
        .containsExactly(sealed(accept(7)), sealed(accept(8)), sealed(accept(9)));
  }

  @Test
  void messagesStillShareAFrame() {
    sender.emit(accept(7));
    sender.emit(accept(8));
    sender.flush();

    assertThat(link).hasSize(1);
    assertThat(new String(link.getFirst(), ISO_8859_1)).doesNotContain(SEED);
    assertThat(received(receiver)).containsExactly(sealed(accept(7)), sealed(accept(8)));
  }

  /** Machines of later releases must read these bytes. */
  @Test
  void theCodeAndTheValueHaveKnownBytesAndThereIsNoChecksum() {
    byte[] frame = sender.sealedCopy(accept(7));

    assertThat(HexFormat.of().formatHex(frame, CHECKSUM - Long.BYTES, frame.length))
        .isEqualTo("7cfc247352ce7c5d" + "00000000" + "41d0c10a761d0b4dea17c457daa4d12d");
  }

  @Test
  void aChangedBitOrAnotherKeyIsRefused() {
    byte[] whole = sender.sealedCopy(accept(7));
    for (int bit = 8 * Ethernet.HEADER_BYTES; bit < 8 * whole.length; bit++) {
      byte[] frame = whole.clone();
      frame[bit / 8] ^= (byte) (1 << bit % 8);
      link.add(frame);
    }
    assertThat(received(receiver)).isEmpty();
    assertThat(receiver.refused()).isEqualTo(link.size());

    link.add(whole);
    assertThat(received(port("wan-three", GroupKey.of(SEED.getBytes(ISO_8859_1))))).isEmpty();
  }

  @Test
  void duringAnUpgradeAPortSendsAndReadsTheFramesOfEarlierReleases() {
    link.add(sealed(accept(7)));
    assertThat(received(sender)).containsExactly(sealed(accept(7)));

    sender.encrypt(false);
    assertThat(sender.sealedCopy(accept(7))).isEqualTo(sealed(accept(7)));
  }

  @Test
  void theMessagesOfAStateMachineStayReadableForItsClients() {
    PaxosPort port = port("wan-three-kv", KEY);
    port.encrypt(true);

    assertThat(port.sealedCopy(accept(7))).isEqualTo(sealed(accept(7)));
  }
}
