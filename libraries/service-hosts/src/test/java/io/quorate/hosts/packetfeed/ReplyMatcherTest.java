package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.Bench.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Site;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which request of one socket a datagram answers. The first two bytes may be an id. */
final class ReplyMatcherTest {

  private final Bench member = new Bench("S1", "majority", false);
  private final ReplyMatcher matcher = new ReplyMatcher(member.site, member.seat().registers);
  private boolean isInherited;

  private SentRequest sends(String request) {
    return sends(4_000, request);
  }

  private SentRequest sends(int port, String request) {
    SentRequest sent = new SentRequest(member.logs(port, request), member.nowNs());
    sent.isInherited = isInherited;
    matcher.add(sent);
    return sent;
  }

  /** So many requests of other sockets follow, and get their replies. */
  private void othersAreServed(int requests) {
    for (int port = 1; port <= requests; port++) {
      sends(port, "put");
      matcher.match(member.socket(port), bytes("stored"), 0);
    }
  }

  private boolean nextRequestWaits() {
    return matcher.holdsBackUntil(member.logs("next")) > member.nowNs();
  }

  private SentRequest match(String datagram) {
    return Objects.requireNonNull(matcher.match(member.socket(4_000), bytes(datagram), 0));
  }

  private void repeatsIds(int replies) {
    for (int id = 0; id < replies; id++) {
      sends("i" + id);
      match("i" + id);
    }
    member.waits(1);
  }

  @ParameterizedTest
  @CsvSource({"2, false", "3, true"})
  void requestsOverlapOnlyOnceThreeRepliesHaveRepeatedIds(int replies, boolean overlap) {
    repeatsIds(replies);
    sends("01 put");

    assertThat(matcher.holdsBackUntil(member.logs("02 put")) <= member.nowNs()).isEqualTo(overlap);
  }

  @Test
  void withIdsEachDatagramSurelyAnswersItsOwnRequest() {
    repeatsIds(3);
    SentRequest first = sends("01 put");
    SentRequest second = sends("02 put");

    assertThat(List.of(match("01 a"), match("01 b"), match("02 a")))
        .containsExactly(first, first, second)
        .noneMatch(each -> each.isUnsure);
  }

  @Test
  void aReplyThatLacksItsIdUnsurelyAnswersTheOldestOpenRequest() {
    repeatsIds(3);
    sends("00 put").isRead = true;
    member.waits(1);
    SentRequest oldestOpen = sends("01 put");
    sends("02 put");

    assertThat(match("error")).isSameAs(oldestOpen).matches(each -> each.isUnsure && !each.isRead);
  }

  @Test
  void withoutIdsAnAnsweredRequestAttractsNoLaterDatagram() {
    sends("ok?");
    match("yes");
    SentRequest latest = sends("put");

    assertThat(match("ok")).isSameAs(latest);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "30, false"})
  void aReplyIsUnsureWhileAnEarlierRequestMayStillGetOne(int patiences, boolean isUnsure) {
    sends("quiet");
    member.waits(patiences);
    sends("put");

    assertThat(match("stored").isUnsure).isEqualTo(isUnsure);
  }

  @Test
  void aRequestThatMayStillGetAReplyIsNotSettledHoweverManyFollow() {
    SentRequest quiet = sends("quiet");
    for (int request = 0; request < 300; request++) {
      sends("put");
      match("stored");
    }
    assertThat(matcher.openFrom()).isEqualTo(quiet.request.offset());
    assertThat(matcher.isAnyReplyDue()).isTrue();

    member.waits(Site.LATE_PATIENCES);
    assertThat(matcher.openFrom()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void requestsThatAreSentAgainLeaveTheEarlierOnesRemembered() {
    SentRequest kept = sends("put");

    matcher.forgetFrom(sends("get").request.offset());

    assertThat(match("stored")).isSameAs(kept);
  }

  @Test
  void aSocketIsNotTakenForMuteBecauseRequestsAreSentAgain() {
    for (int request = 0; request < 4; request++) {
      sends("put");
      match("stored");
    }

    matcher.forgetFrom(sends("get").request.offset());
    sends("get");

    assertThat(nextRequestWaits()).isTrue();
  }

  @Test
  void anUnansweredRequestStaysDueWhenLaterOnesAreSentAgain() {
    repeatsIds(3);
    SentRequest oldest = sends("01 put");
    sends("02 put");

    matcher.forgetFrom(sends("03 get").request.offset());

    assertThat(match("error")).isSameAs(oldest);
  }

  @Test
  void aDatagramThatIsTooShortForAnIdNamesNoRequest() {
    repeatsIds(3);
    SentRequest oldest = sends("01 put");
    sends("x");

    assertThat(match("x")).isSameAs(oldest);
  }

  @Test
  void onlyRepliesInARowChangeWhetherRequestsOverlap() {
    for (int round = 0; round < 2; round++) {
      repeatsIds(1);
      sends("put");
      match("stored");
    }
    sends("01 put");

    assertThat(nextRequestWaits()).isTrue();
  }

  @Test
  void theDatagramsOfOneReplyDoNotShowThatRepliesRepeatIds() {
    sends("01 list");
    IntStream.range(0, 3).forEach(part -> match("01 part " + part));
    member.waits(1);
    sends("02 put");

    assertThat(nextRequestWaits()).isTrue();
  }

  // ---------------------------------------------------------------- how long a request waits

  @Test
  void theVeryFirstReplyGetsTheTimeToGoOnAndLaterOnesOnlyIfRepliesAreLong() {
    sends("put");
    match("stored");
    assertThat(nextRequestWaits()).isTrue();
    member.waits(1);
    sends("list");
    match("a");
    assertThat(nextRequestWaits()).isFalse();

    match("b");

    assertThat(nextRequestWaits()).isTrue();
  }

  @Test
  void aLongReplyIsSettledOnlyAReplyTimeoutAfterItsLastDatagram() {
    SentRequest list = sends("list");
    match("a");
    assertThat(matcher.openFrom()).isEqualTo(Long.MAX_VALUE);
    match("b");
    assertThat(matcher.openFrom()).isEqualTo(list.request.offset());

    member.waits(1);

    assertThat(matcher.openFrom()).isEqualTo(Long.MAX_VALUE);
  }

  @Test
  void aRequestWithoutAReplyHoldsTheNextOneUpUntilHalfAReplyTimeoutAfterItWasRead() {
    SentRequest quiet = sends("quiet");
    member.waits(1);
    assertThat(nextRequestWaits()).isTrue();
    quiet.isRead = true;
    quiet.activeNs = member.nowNs();
    member.waits(0.4);
    assertThat(nextRequestWaits()).isTrue();

    member.waits(0.1);

    assertThat(nextRequestWaits()).isFalse();
  }

  @Test
  void aReplyThatAReplayMustGiveHoldsTheNextRequestUpEvenAtAMuteSocket() {
    IntStream.range(0, 4).forEach(_ -> sends("log"));
    SentRequest awaited = sends("get");
    awaited.isRead = true;
    awaited.isAwaited = true;

    member.waits(1);

    assertThat(nextRequestWaits()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "3, false, false, true",
    "4, false, false, false",
    "4, true, false, true",
    "4, false, true, true"
  })
  void onlyASocketThatWasSeenToGetNoRepliesSendsWithoutWaiting(
      int silences, boolean wasAnswered, boolean areInherited, boolean waits) {
    othersAreServed(1);
    if (wasAnswered) {
      sends("put");
      match("stored");
    }

    isInherited = areInherited;
    IntStream.range(0, silences).forEach(_ -> sends("log"));

    assertThat(nextRequestWaits()).isEqualTo(waits);
  }

  @Test
  void aRetryWaitsOnlyForTheReplyOfItsOwnOriginal() {
    long original = sends("01 put").request.offset();
    Request retry = member.logs("01 put");
    assertThat(matcher.closesNs(retry, original)).isGreaterThan(member.nowNs());

    sends("01 get");

    assertThat(matcher.closesNs(retry, original)).isLessThan(member.nowNs());
  }

  // ---------------------------------------------------------------- what is remembered

  @Test
  void repliesAreDueForAWhileIfTheyMayAnswerForgottenRequests() {
    matcher.expectUnknownReplies();
    assertThat(matcher.isAnyReplyDue()).isTrue();

    member.waits(Site.LATE_PATIENCES);

    assertThat(matcher.isAnyReplyDue()).isFalse();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 300})
  void theLastReplyThatIsDueIsThatOfTheLastRequestWithoutOne(int answeredSince) {
    long dueNs = member.nowNs() + member.site.lateNs;
    sends("quiet").isRead = true;
    member.waits(1);
    othersAreServed(answeredSince);
    assertThat(matcher.lastReplyDueNs()).isEqualTo(dueNs);

    member.waits(Site.LATE_PATIENCES - 1);

    assertThat(matcher.isAnyReplyDue()).isFalse();
  }

  @Test
  void aSocketWhoseRequestsAreAnsweredIsSoonForgotten() {
    sends("put");
    match("stored");

    othersAreServed(256);

    assertThat(matcher.match(member.socket(4_000), bytes("more"), 0)).isNull();
  }

  @ParameterizedTest
  @CsvSource({"16384, 0", "4096, 1024"})
  void theRequestsThatMayGetALateReplyHaveALimit(int kept, int bytes) {
    Request quiet = member.logs(4_001, "x".repeat(bytes));
    Request oldest = member.logs("x".repeat(bytes));
    matcher.add(new SentRequest(oldest, member.nowNs()));
    IntStream.range(1, kept + 256)
        .forEach(_ -> matcher.add(new SentRequest(quiet, member.nowNs())));
    assertThat(matcher.rival(oldest)).isNotNull();

    matcher.add(new SentRequest(quiet, member.nowNs()));

    assertThat(matcher.rival(oldest)).isNull();
  }
}
