package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.packetfeed.UnreadRequests.Fate.GAP;
import static io.quorate.hosts.packetfeed.UnreadRequests.Fate.LOST;
import static io.quorate.hosts.packetfeed.UnreadRequests.Fate.MISSING;
import static io.quorate.hosts.packetfeed.UnreadRequests.Fate.QUEUED;
import static io.quorate.hosts.packetfeed.UnreadRequests.Fate.READ;
import static io.quorate.hosts.packetfeed.UnreadRequests.Fate.UNDECIDED;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.site.HostRegisters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the host's count of datagrams shows about two requests that were sent to it. */
final class UnreadRequestsTest {

  private final Bench member = new Bench("S1", "majority", false);
  private final Feed feed = new PacketFeed(member.seat());
  private final HostRegisters registers = feed.registers;
  private final UnreadRequests unread = new UnreadRequests(feed);
  private long probes;
  private boolean isAnyAnswered;

  UnreadRequestsTest() {
    unread.add(new SentRequest(member.logs("put"), member.nowNs()));
    unread.add(new SentRequest(member.logs("put"), member.nowNs()));
    registers.set(HostRegisters.Field.SENT_NUMBER, 2);
  }

  private UnreadRequests.Fate look(long received, boolean hasQueue, long answered) {
    HostKeeper.Look look =
        new HostKeeper.Look(
            1,
            hasQueue,
            received,
            0,
            probes,
            false,
            false,
            "",
            HostKeeper.Look.DEFAULT_BUFFER_BYTES);
    return unread.looked(look, new Feed.Asked(member.nowNs(), answered, 0), isAnyAnswered);
  }

  private UnreadRequests.Fate lookUntilProbesHaveArrived(long received) {
    member.waits(1);
    assertThat(look(received, false, 0)).isEqualTo(MISSING);
    assertThat(look(received, false, 0)).as("the link may only be slow").isEqualTo(MISSING);
    probes = registers.expectedProbes();
    assertThat(look(received, false, 0)).as("one look is too few").isEqualTo(MISSING);
    return look(received, false, 0);
  }

  @Test
  void requestsAreReadOnceAllAreCountedAndNoneWaits() {
    assertThat(look(1, false, 0)).isEqualTo(UNDECIDED);
    assertThat(look(2, true, 0)).isEqualTo(UNDECIDED);
    member.waits(1);
    assertThat(look(2, true, 0)).isEqualTo(QUEUED);
    assertThat(look(2, false, 0)).isEqualTo(READ);
  }

  @Test
  void fewerRequestsThanRepliesShowAGap() {
    assertThat(look(1, true, 2)).isEqualTo(UNDECIDED);
    assertThat(look(1, false, 1)).isEqualTo(UNDECIDED);
    assertThat(look(1, false, 2)).isEqualTo(GAP);
  }

  @ParameterizedTest
  @CsvSource({"0, false, LOST", "1, false, GAP", "0, true, GAP"})
  void requestsAreSentAgainOnlyIfNoneHasArrived(
      long received, boolean hasReply, UnreadRequests.Fate fate) {
    isAnyAnswered = hasReply;

    assertThat(lookUntilProbesHaveArrived(received)).isEqualTo(fate);
  }

  @Test
  void soonAfterRequestsWereSentAgainADatagramTooManyIsAGap() {
    assertThat(lookUntilProbesHaveArrived(0)).isEqualTo(LOST);
    assertThat(unread.mayHaveCopy()).isTrue();
    assertThat(look(2, false, 0)).isEqualTo(READ);
    assertThat(look(3, false, 0)).isEqualTo(GAP);

    member.waits(10);
    assertThat(look(2, false, 0)).isEqualTo(READ);
    assertThat(look(3, false, 0)).as("other traffic of the host").isEqualTo(READ);
  }

  @Test
  void otherTrafficInTheSocketOfAnIdleServerShowsNothing() {
    unread.clear();
    member.waits(1);

    assertThat(look(3, true, 2)).isEqualTo(UNDECIDED);
  }
}
