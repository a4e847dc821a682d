package io.quorate.fabric.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.message.Message.Refusal;
import io.quorate.paxos.message.Message.Refusal.Reason;
import io.quorate.paxos.wire.Decoded;
import io.quorate.sim.TestLan;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Two processes share a session, which so has two requests under way. */
final class SharedSessionTest {

  private static final int GROUP = 3;

  private static final class Heard implements RequestChannel.Receiver {
    final List<String> told = new ArrayList<>();

    @Override
    public void answered(int requestId, String answer) {
      told.add(requestId + ": " + answer);
    }

    @Override
    public void lost(int requestId, String reason) {
      throw new AssertionError("a session's answers are never lost");
    }

    @Override
    public void expired(int requestId) {
      told.add(requestId + " expired");
    }

    @Override
    public void abandoned(int requestId) {
      told.add(requestId + " abandoned");
    }

    @Override
    public void unmatched() {
      told.add("stranger");
    }
  }

  private final TestLan lan = new TestLan();
  private final SessionPlace place = SessionPlace.of(lan.left.mac(), 0, 1, 2);
  private final SharedSession session = new SharedSession(lan.left, GROUP, place.session(), 2);
  private final RequestChannel first = session.channel(0, true);
  private final RequestChannel second = session.channel(1, true);
  private final Heard firstHeard = new Heard();
  private final Heard secondHeard = new Heard();

  SharedSessionTest() {
    first.open(firstHeard);
    second.open(secondHeard);
  }

  private List<Long> sequences() {
    lan.run(1_000_000);
    return lan.framesFromLeft().stream()
        .map(bytes -> ((Decoded.Frame) PaxosFrame.read(bytes)).envelope().message())
        .map(message -> ((Message.Client) message).value().sequence())
        .toList();
  }

  private void tell(Message message) {
    Envelope envelope = new Envelope(GROUP, 1, 1, message);
    lan.right.transmit(PaxosFrame.of(lan.left.mac(), lan.right.mac(), envelope));
    lan.run(1_000_000);
  }

  private Message.Reply reply(long sequence, String answer) {
    byte[] bytes = answer.getBytes(StandardCharsets.ISO_8859_1);
    return new Message.Reply(Value.of(place.session(), sequence, bytes));
  }

  @Test
  void eachProcessIsToldOfItsOwnRequests() {
    first.send(1, "get a");
    second.send(1, "get b");
    first.send(1, "get a");
    List<Long> sent = sequences();
    tell(reply(sent.get(1), "ok b"));
    tell(reply(sent.get(0), "ok a"));

    assertThat(sent.get(2)).as("a repeat").isEqualTo(sent.get(0)).isNotEqualTo(sent.get(1));
    assertThat(firstHeard.told).containsExactly("1: ok a");
    assertThat(secondHeard.told).containsExactly("1: ok b");
  }

  @Test
  void whoWouldLeaveAnotherBehindWaits() {
    first.send(1, "put a 1");
    long stuck = sequences().getFirst();
    for (int request = 1; request <= 100; request++) {
      second.send(request, "put b " + request);
      tell(reply(sequences().getLast(), "ok"));
    }

    assertThat(sequences()).allMatch(sequence -> sequence - stuck < 64);
    tell(reply(stuck, "ok"));
    second.send(100, "put b 100");
    assertThat(firstHeard.told).containsExactly("1: ok");
    assertThat(sequences().getLast()).isGreaterThan(stuck + 62);
  }

  @Test
  void whoeverIsLeftBehindByAForgottenSessionIsTold() {
    first.send(1, "put a 1");
    second.send(1, "put b 1");
    List<Long> sent = sequences();
    tell(new Refusal(place.session(), sent.getFirst(), Reason.EXPIRED, 1, 500));
    tell(new Refusal(place.session(), sent.getLast(), Reason.STALE, 1));
    first.send(2, "put a 2");

    assertThat(firstHeard.told).containsExactly("1 expired");
    assertThat(secondHeard.told).containsExactly("1 expired");
    assertThat(sequences().getLast()).isGreaterThan(500);
  }
}
