package io.quorate.fabric.switchcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Udp;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class CoalescerTest {

  private static final int MTU_BYTES = 1_500;
  private static final Ballot BALLOT = new Ballot(1, 1);
  private static final String REPEAT = "round %d of ./test --only CoalescerTest";

  private final List<byte[]> wire = new ArrayList<>();
  private final Coalescer coalescer = new Coalescer(MTU_BYTES, this::transmit);

  private void transmit(byte[] frame, int length) {
    wire.add(Arrays.copyOf(frame, length));
  }

  private static byte[] frame(long to, Message message) {
    return PaxosFrame.of(to, 1, new Envelope(1, 1, 1, message));
  }

  private static byte[] accept(long to, long slot, int valueBytes) {
    return frame(to, new Message.Accept(BALLOT, slot, Value.of(5, slot, new byte[valueBytes])));
  }

  private static byte[] learn(long slot) {
    return frame(2, new Message.Learn(BALLOT, slot));
  }

  private static byte[] reply() {
    return frame(9, new Message.Reply(Value.of(5, 1, new byte[8])));
  }

  private List<byte[]> sent(byte[]... frames) {
    Stream.of(frames).forEach(coalescer::send);
    coalescer.flush();
    List<byte[]> sent = List.copyOf(wire);
    wire.clear();
    return sent;
  }

  private static List<byte[]> split(byte[] frame) {
    List<byte[]> parts = new ArrayList<>();
    new Coalescer(0, (_, _) -> {}).receive(frame, parts::add);
    return parts;
  }

  @Test
  void proposalsShareAFrameButOvertakeNoHeartbeat() {
    byte[] trust = frame(2, new Message.Trust(BALLOT, 7, 0, 0));

    List<byte[]> sent =
        sent(accept(2, 7, 9), accept(3, 7, 9), accept(2, 8, 9), trust, accept(2, 9, 9));

    assertThat(split(sent.getFirst())).containsExactly(accept(2, 7, 9), accept(2, 8, 9));
    assertThat(sent).hasSize(4).endsWith(accept(3, 7, 9), trust, accept(2, 9, 9));
    assertThat(coalescer.framesSaved()).isOne();
  }

  @Test
  void aDurableLeadersProposalsAndVotesShareFramesAndNoVotePrecedesItsProposal() {
    List<byte[]> sent = sent(learn(6), accept(2, 7, 9), learn(7), accept(2, 8, 9), learn(8));

    assertThat(sent)
        .hasSize(3)
        .flatMap(CoalescerTest::split)
        .containsExactly(learn(6), accept(2, 7, 9), accept(2, 8, 9), learn(7), learn(8));
  }

  @Test
  void aFrameIsFilledToTheMtuAndNoFurther() {
    assertThat(sent(accept(2, 1, 686), accept(2, 2, 686)).getFirst()).hasSize(14 + MTU_BYTES);
    assertThat(sent(accept(2, 1, 686), accept(2, 2, 687))).hasSize(2);
  }

  @Test
  void votesShareAFrameOnlyAfterProposalsHaveArrivedInOne() {
    assertThat(sent(learn(1), learn(2))).hasSize(2);
    Coalescer leader = new Coalescer(MTU_BYTES, this::transmit);
    leader.send(accept(2, 3, 9));
    leader.send(accept(2, 4, 9));
    leader.flush();

    coalescer.receive(wire.removeFirst(), _ -> {});

    assertThat(sent(learn(3), learn(4))).hasSize(1);
  }

  @Test
  void repliesShareAFrameOnTheWayToASwitchAndNeverToAClient() {
    byte[] datagram = Udp.frame(9, 1, 2, 3, 4, 5, new byte[200]);
    sent(accept(2, 1, 9), accept(2, 2, 9));

    assertThat(sent(reply(), reply())).hasSize(2);
    Stream.of(reply(), reply(), datagram, datagram).forEach(coalescer::relay);
    assertThat(sent()).hasSize(3).endsWith(datagram, datagram);
    assertThat(split(datagram)).containsExactly(datagram);
  }

  @Test
  void requestsThatReturnToDifferentFlowsStayApart() {
    byte[] request = frame(2, new Message.Client(Value.of(5, 1, new byte[8])));
    byte[] first = VlanTag.tagged(request, 2);
    byte[] other = VlanTag.tagged(request, 3);

    List<byte[]> sent = sent(first, first, other, request);

    assertThat(split(VlanTag.untagged(sent.getFirst()))).containsExactly(request, request);
    assertThat(sent).hasSize(3).endsWith(other, request);
  }

  @Test
  void paddingIsNoMessage() {
    byte[] padded = Arrays.copyOf(learn(1), learn(1).length + 63);

    assertThat(split(padded)).containsExactly(padded);
  }

  @Test
  void noMessageIsPutBehindPadding() {
    byte[] padded = Arrays.copyOf(accept(2, 2, 9), accept(2, 2, 9).length + 4);
    byte[][] frames = {accept(2, 1, 9), padded, padded, accept(2, 3, 9)};

    assertThat(sent(frames)).hasSize(3).flatMap(CoalescerTest::split).containsExactly(frames);
  }

  @Test
  void eachDestinationGetsAllItsProposalsAndHeartbeatsInOrder() {
    Random random = new Random(53);
    for (int round = 0; round < 200; round++) {
      byte[][] frames = new byte[random.nextInt(300)][];
      Arrays.setAll(
          frames,
          slot ->
              random.nextInt(4) == 0
                  ? frame(2, new Message.Trust(BALLOT, slot, 0, 0))
                  : accept(2 + random.nextInt(3), slot, random.nextInt(900)));

      Stream<byte[]> arrived = sent(frames).stream().flatMap(each -> split(each).stream());

      assertThat(byDestination(arrived))
          .as(REPEAT, round)
          .isEqualTo(byDestination(Stream.of(frames)));
    }
  }

  private static Map<Long, List<String>> byDestination(Stream<byte[]> frames) {
    return frames.collect(
        Collectors.groupingBy(
            Ethernet::destination,
            Collectors.mapping(HexFormat.of()::formatHex, Collectors.toList())));
  }

  @Test
  void aDamagedFrameYieldsOnlyMessagesThatWereSentAndOneToCountAsMalformed() {
    byte[][] frames = {accept(2, 1, 0), accept(2, 2, 70), accept(2, 3, 9)};
    List<Decoded> intact = Stream.of(frames).map(PaxosFrame::read).toList();
    byte[] whole = sent(frames).getFirst();

    for (int bit = 8 * Ethernet.HEADER_BYTES; bit < 8 * whole.length; bit++) {
      byte[] damaged = whole.clone();
      damaged[bit / 8] ^= (byte) (1 << (bit % 8));

      assertThat(split(damaged).stream().map(PaxosFrame::read))
          .as(REPEAT, bit)
          .anyMatch(Decoded.Malformed.class::isInstance)
          .allMatch(each -> each instanceof Decoded.Malformed || intact.contains(each));
    }
  }

  @Test
  void noiseOfAnyLengthIsHandedOnWhole() {
    Random random = new Random(53);
    for (int round = 0; round < 5_000; round++) {
      byte[] noise = Arrays.copyOf(learn(1), Ethernet.HEADER_BYTES + random.nextInt(600));
      for (int at = Ethernet.HEADER_BYTES; at < noise.length; at += 1 + random.nextInt(4)) {
        noise[at] = (byte) (random.nextBoolean() ? random.nextInt(3) : random.nextInt());
      }

      assertThat(split(noise).stream().mapToInt(each -> each.length - Ethernet.HEADER_BYTES).sum())
          .as(REPEAT, round)
          .isEqualTo(noise.length - Ethernet.HEADER_BYTES);
    }
  }
}
