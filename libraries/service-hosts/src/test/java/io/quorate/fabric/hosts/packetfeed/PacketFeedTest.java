package io.quorate.fabric.hosts.packetfeed;

import static io.quorate.fabric.hosts.Bench.bytes;
import static io.quorate.fabric.hosts.Bench.digest;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.hosts.Bench;
import io.quorate.fabric.hosts.driver.HostKeeper;
import io.quorate.fabric.hosts.feed.Feed;
import io.quorate.fabric.hosts.log.ReplyDigest;
import io.quorate.fabric.hosts.log.Request;
import io.quorate.fabric.hosts.log.View;
import io.quorate.fabric.hosts.site.HostRegisters;
import io.quorate.fabric.hosts.site.Note;
import io.quorate.fabric.hosts.states.SavedStates;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which requests host 0 gets, and which of its datagrams vote. */
final class PacketFeedTest {

  private final Bench member = new Bench("S1", "majority", false);
  private final PacketFeed feed = new PacketFeed(member.parts());
  private final Request first = member.logs("put");

  /** Sends what may be sent, and returns the number of the last request. */
  private long sends() {
    var _ = feed.send();
    return feed.lastSent();
  }

  private void replies(String datagram, int identification, boolean isFed) {
    int client = Request.address(first.socket());
    byte[] frame = Udp.frame(1, 2, 3, client, 7_000, 4_000, bytes(datagram));
    Ipv4.setIdentification(frame, Ethernet.HEADER_BYTES, identification, false);
    feed.received(frame, Ethernet.HEADER_BYTES, Udp.at(frame), isFed);
  }

  /** The keeper sees the same server. */
  private Feed.@Nullable Failure isSeen() {
    Feed.Asked asked = new Feed.Asked(member.nowNs(), feed.read(), feed.datagrams());
    return feed.prove(HostKeeper.Look.NONE, asked);
  }

  private int votes() {
    feed.seat.release();
    return member.sent(Note.Vote.class).size();
  }

  private boolean begins() {
    return feed.begin(new SavedStates.State(0, 0), HostKeeper.Look.NONE);
  }

  private void replays(ReplyDigest recorded) {
    member.digests.put(1, 1, recorded);
    member.digests.put(1, 2, recorded);
    feed.registers.set(HostRegisters.Field.EPOCH, 1);
    assertThat(begins()).isTrue();
    assertThat(sends()).isZero();
    IntStream.range(0, 3).forEach(host -> feed.demands.received(member.finalAnswer(host)));
    assertThat(sends()).isOne();
  }

  @Test
  void noRequestIsSentInAViewThatTheServerHasNotEntered() {
    member.logsView(View.SEAL, 0);
    member.logsView(1, 0);
    member.logsView(View.ALL, 0);
    member.logs(4_001, "put");

    assertThat(sends()).isOne();
  }

  @Test
  void aFirstServerNeedsNoReplayUnlessItComesLate() {
    IntStream.range(1, Feed.WINDOW).forEach(_ -> member.logs("put"));
    assertThat(begins()).isFalse();

    member.logs("put");
    assertThat(begins()).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"7, 1", "0, 2"})
  void aFrameThatTheLinkHasDoubledVotesOnce(int identification, int votes) {
    sends();

    replies("stored", identification, true);
    replies("stored", identification, true);

    assertThat(isSeen()).isNull();
    assertThat(votes()).isEqualTo(votes);
    assertThat(feed.datagrams()).isEqualTo(votes);
  }

  @Test
  void aServerThatIsNotFedHasNoVote() {
    sends();

    replies("stored", 1, false);

    assertThat(isSeen()).isNull();
    assertThat(votes()).isZero();
  }

  @Test
  void aRequestIsFinishedOnlyOnceTheSameServerIsSeenAfterItsReply() {
    sends();
    assertThat(feed.isIdle()).isFalse();
    replies("stored", 1, true);
    assertThat(feed.isIdle()).isFalse();
    assertThat(feed.confirmedRead()).isZero();

    assertThat(isSeen()).isNull();

    assertThat(feed.isIdle()).isTrue();
    assertThat(feed.confirmedRead()).isOne();
  }

  @Test
  void aServerWhoseProofIsOpenIsNotIdleAndGetsNoNewRequest() {
    replays(digest("stored"));
    replies("refused", 1, true);
    HostKeeper.Look hasRead = new HostKeeper.Look(1, false, 1, 1, 0, false, false, "");
    assertThat(feed.looked(hasRead, new Feed.Asked(member.nowNs(), 0, 1))).isNull();
    assertThat(isSeen()).isNull();
    member.logs(4_001, "put");

    assertThat(feed.isIdle()).isFalse();
    assertThat(sends()).isOne();
    member.waits(2);
    assertThat(isSeen()).isNotNull();
  }

  @Test
  void aReplayIsNotResumedAfterARestartOfTheSwitch() {
    replays(digest("stored"));
    assertThat(new PacketFeed(member.parts()).resume()).isFalse();

    feed.registers.setReplaying(false);
    assertThat(new PacketFeed(member.parts()).resume()).as("as an older release left it").isFalse();
  }

  @Test
  void aRequestWaitsWhileItsReplyCouldBeTakenForThatOfAnUnreadOne() {
    member.logs("put");
    assertThat(sends()).isOne();
    member.waits(0.01);

    assertThat(sends()).isOne();
  }

  @Test
  void aRequestDoesNotOvertakeOneThatMayBeLost() {
    sends();
    feed.doubt();

    member.logs(4_001, "put");

    assertThat(sends()).isOne();
  }
}
