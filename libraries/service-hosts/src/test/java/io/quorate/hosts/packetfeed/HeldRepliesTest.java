package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.Bench.bytes;
import static io.quorate.hosts.Bench.digest;
import static io.quorate.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.hosts.site.HostRegisters.Field.READ;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.RequestId;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.site.Note;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a reply of host 0 may vote. Requests begin with an id of two bytes. */
final class HeldRepliesTest {

  private final Bench member = new Bench("S1", "majority", false, RequestId.FIRST_TWO_BYTES);
  private final Feed feed = new PacketFeed(member.seat());
  private final HeldReplies held = new HeldReplies(feed, new LostDatagrams());
  private long datagrams;

  private SentRequest sent(String request) {
    return new SentRequest(member.logs(request), member.nowNs());
  }

  private void replies(SentRequest sent, String datagram) {
    sent.add(bytes(datagram), member.packets.log.requests(), member.nowNs());
    held.add(sent, 0, bytes(datagram), ++datagrams);
  }

  private List<String> votes() {
    held.release();
    feed.seat.release();
    return member.sent(Note.Vote.class).stream()
        .map(vote ->
            vote.datagram() == Note.Vote.NO_REPLY ? "abstains" : new String(vote.bytes(), UTF_8))
        .toList();
  }

  private List<String> votesOnceAllIsConfirmed() {
    feed.registers.set(READ, member.packets.log.end());
    held.verify(datagrams);
    return votes();
  }

  @Test
  void onlyRepliesFromBeforeTheLastSightOfTheServerVote() {
    replies(sent("01 put"), "first");
    replies(sent("02 put"), "second");
    feed.registers.set(READ, member.packets.log.end());

    held.verify(1);
    assertThat(votes()).containsExactly("first");
    assertThat(held.hasUnverified()).isTrue();
    assertThat(held.unverifiedNs()).isEqualTo(member.nowNs());

    held.verify(2);
    assertThat(held.hasUnverified()).isFalse();
    assertThat(votes()).containsExactly("second");
  }

  @Test
  void aReplyWaitsUntilItsRequestAndAllBeforeAreKnownToBeRead() {
    replies(sent("01 put"), "first");
    held.verify(1);
    assertThat(held.isAnyAhead()).isTrue();
    assertThat(votes()).isEmpty();

    feed.registers.set(READ, member.packets.log.end());
    assertThat(held.isAnyAhead()).isFalse();
    assertThat(votes()).containsExactly("first");
  }

  @Test
  void aReplyThatContradictsTheHostsEarlierVoteIsWithheld() {
    SentRequest sent = sent("01 put");
    member.digests.put(1, 0, digest("stored"));

    replies(sent, "refused");

    assertThat(votesOnceAllIsConfirmed()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"true, false, true", "true, true, false", "false, false, false"})
  void aReplayedReplyIsRecordedIfNothingWasDemandedOrWaived(
      boolean lacksDigest, boolean isWaived, boolean isRecorded) {
    SentRequest sent = sent("01 put");
    sent.lacksDigest = lacksDigest;
    feed.demands.waive(isWaived);
    feed.registers.set(COUNTS_FROM, member.packets.log.end());

    replies(sent, "stored");

    assertThat(votesOnceAllIsConfirmed()).isEmpty();
    assertThat(member.digests.of(1, 0).hasReply()).isEqualTo(isRecorded);
  }

  @Test
  void aRecordStaysADraftWhileItsReplyMayGoOn() {
    replies(sent("01 put"), "stored");
    votesOnceAllIsConfirmed();

    held.keepDigests(member.nowNs() + ReplyMatcher.LINGER_NS - 1);
    assertThat(member.digests.of(1, 0).isDraft()).isTrue();
    held.keepDigests(member.nowNs() + ReplyMatcher.LINGER_NS);
    assertThat(member.digests.of(1, 0).isBinding()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({
    "01 put, false, stored, stored",
    "01 put, true, 01 stored, 01 stored",
    "01 put, true, 00 stored, abstains",
    "vary, false, noon, noon"
  })
  void aRetryGetsTheFirstReplyUnlessThatMayBelongToAnotherRequest(
      String request, boolean isUnsure, String reply, String repeated) {
    SentRequest sent = sent(request);
    sent.isUnsure = isUnsure;
    replies(sent, reply);
    votesOnceAllIsConfirmed();
    long retry = member.logs(request).offset();

    held.repeat(retry, Objects.requireNonNull(member.packets.log.entryAt(retry)));

    assertThat(votes()).containsExactly(repeated);
  }

  @Test
  void aReplyIsRecordedAsUnsureIfAnyOfItsDatagramsIs() {
    SentRequest sent = sent("01 list");
    replies(sent, "first");
    sent.isUnsure = true;
    replies(sent, "second");
    votesOnceAllIsConfirmed();

    held.keepDigests(Long.MAX_VALUE);

    assertThat(member.digests.of(1, 0).isBinding()).isFalse();
  }
}
