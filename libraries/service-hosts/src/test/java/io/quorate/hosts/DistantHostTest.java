package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.RequestId;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** h3 is far from its switch, and one client sends a request in each millisecond. */
final class DistantHostTest {

  private static final int REQUESTS = 200;
  private static final long DISTANCE_MS = 8;

  /** Speaks the built-in protocol, and has the same answer to everything. */
  private static Function<String, List<String>> builtIn(String host) {
    return request -> List.of(request.replace("put", "ok"));
  }

  private static void sendsEach(Rack rack, int copies, Function<Integer, String> request) {
    for (int number = 1; number <= REQUESTS; number++) {
      for (int copy = 0; copy < copies; copy++) {
        rack.send(request.apply(number));
      }
      rack.run(1);
    }
    rack.run(5 * DISTANCE_MS);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void itKeepsUpWithTheBuiltInProtocolAlsoIfRequestsAreRepeated(int copies) {
    Rack rack = new Rack("majority", DistantHostTest::builtIn).started();
    rack.server("h3").delayNs = DISTANCE_MS * Rack.MS;

    sendsEach(rack, copies, number -> "me " + number + " put");

    assertThat(rack.server("h3").handled)
        .hasSize(copies * REQUESTS)
        .isEqualTo(rack.server("h1").handled);
    rack.assertAllInStep();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRetryThatIsNotExecutedHoldsNoRequestUp(boolean isStepped) {
    Rack rack = new Rack("majority", _ -> List::of, isStepped);
    rack.requestId = new RequestId(5, 3);
    rack.started();
    rack.server("h2").delayNs = DISTANCE_MS * Rack.MS;
    rack.server("h3").delayNs = DISTANCE_MS * Rack.MS;

    sendsEach(rack, 2, number -> "echo " + (100 + number));

    assertThat(rack.replies).hasSize(2 * REQUESTS);
    assertThat(IntStream.range(0, REQUESTS))
        .allMatch(each -> rack.replies.get(2 * each).equals(rack.replies.get(2 * each + 1)));
  }

  @Test
  void aFurtherDatagramWithoutAnIdIsNotTakenForTheNextRequestsReply() {
    Rack rack = new Rack("majority", _ -> it -> List.of(it.replace("put", "ok"), "end")).started();
    IntStream.rangeClosed(1, 4).forEach(number -> rack.ask("you " + number + " put"));
    rack.server("h2").delayNs = DISTANCE_MS * Rack.MS;
    rack.server("h3").delayNs = DISTANCE_MS * Rack.MS / 2;
    rack.replies.clear();

    sendsEach(rack, 1, number -> "me " + number + " put");

    assertThat(rack.replies).hasSize(2 * REQUESTS);
    rack.assertAllInStep();
  }

  @Test
  void itsReplayDoesNotTakeARoundTripForEachRequest() {
    Rack rack = new Rack("majority", DistantHostTest::builtIn).started();
    sendsEach(rack, 1, number -> "me " + number + " put");
    rack.server("h3").delayNs = DISTANCE_MS * Rack.MS;

    rack.server("h3").restart();
    rack.run(REQUESTS * DISTANCE_MS / 2);

    assertThat(rack.server("h3").handled).hasSize(REQUESTS);
    rack.assertAllInStep();
  }

  @ParameterizedTest
  @ValueSource(longs = {0, DISTANCE_MS})
  void aSlowServerGetsFewRequestsTogetherThatCameOneByOne(long distanceMs) {
    Rack rack = new Rack("majority", DistantHostTest::builtIn).started();
    sendsEach(rack, 1, number -> "me " + number + " put");
    Server slow = rack.server("h3");
    slow.stepNs = 2 * Rack.MS;
    slow.delayNs = distanceMs * Rack.MS;

    slow.restart();
    slow.queued = 0;
    rack.runUntil(() -> slow.handled.size() == REQUESTS);

    assertThat(slow.queued).isLessThan(REQUESTS / 4);
  }

  @Test
  void theLostReplyToACopyIsNotReplacedByTheRefusalOfALaterCopy() {
    Rack rack = new Rack("majority", _ -> refusingOlderRequests()).started();
    IntStream.rangeClosed(1, 3).forEach(number -> rack.ask("me " + number + " put"));
    rack.server("h3").loses = text -> text.equals("me 4 ok");

    Stream.of("me 4 put", "me 5 put", "me 4 put").forEach(rack::send);
    rack.run(5_000);

    assertThat(rack.server("h3").starts).isOne();
    rack.assertAllInStep();
  }

  private static Function<String, List<String>> refusingOlderRequests() {
    int[] newest = {0};
    return request -> {
      int number = Integer.parseInt(request.split(" ", -1)[1]);
      newest[0] = Math.max(newest[0], number);
      return List.of(request.replace("put", number < newest[0] ? "stale" : "ok"));
    };
  }

  @Test
  void theReplyToACopyDoesNotHideTheLossOfTheFirstRequest() {
    Rack rack = new Rack("majority", DistantHostTest::builtIn).started();
    IntStream.rangeClosed(1, 3).forEach(number -> rack.ask("me " + number + " put"));
    int[] seen = {0};
    rack.server("h3").loses = text -> text.equals("me 4 put") && seen[0]++ == 0;

    rack.send("me 4 put");
    rack.send(4_001, "you 1 put");
    rack.send("me 4 put");
    rack.run(5_000);

    assertThat(rack.server("h3").handled).isEqualTo(rack.server("h1").handled);
  }
}
