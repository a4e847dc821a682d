package io.quorate.fabric.hosts.packetfeed;

import static io.quorate.fabric.hosts.Bench.bytes;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.Bench;
import io.quorate.fabric.hosts.site.Site;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which request of one socket a datagram answers. The first two bytes may be an id. */
final class ReplyMatcherTest {

  private final Bench member = new Bench("S1", "majority", false);
  private final ReplyMatcher matcher = new ReplyMatcher(member.site, member.parts().registers());

  private SentRequest sends(String request) {
    SentRequest sent = new SentRequest(member.logs(request), member.nowNs());
    matcher.add(sent);
    return sent;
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
}
