package io.quorate.store.watch;

import static com.google.protobuf.ByteString.copyFromUtf8;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Histories and revisions that are larger than those of simulated runs. */
final class WatchStreamTest implements WatchStream.Client {
  private final List<WatchResponse> sent = new ArrayList<>();
  private Keyspace keys = Keyspace.EMPTY;
  private final Watchers watchers =
      new Watchers(keys, revision -> ResponseHeader.newBuilder().setRevision(revision).build());
  private final WatchStream stream = watchers.open(this);
  private int messagesAllowed = Integer.MAX_VALUE;
  private int resumesAsked;

  @Test
  void noMessageSplitsARevision() {
    stream.create(watch(1, 0).build());

    for (int i = 0; i < 10; i++) {
      commit(300, 400);
    }
    watchers.advance(keys);

    assertThat(revisions(1)).hasSize(3_000).isSorted();
    assertThat(sent.subList(1, sent.size()))
        .hasSizeGreaterThan(1)
        .allSatisfy(each -> assertThat(each.getEventsCount() % 300).isZero());
  }

  @Test
  void aHugeRevisionComesInFragmentsOnlyIfTheWatchAsks() {
    commit(5, 900_000);
    watchers.advance(keys);

    stream.create(watch(1, 2).setFragment(true).build());
    stream.create(watch(2, 2).build());

    assertThat(sent.stream().filter(each -> !each.getCreated()))
        .extracting(each -> each.getEventsCount() + (each.getFragment() ? " and more" : ""))
        .containsExactly("2 and more", "2 and more", "1", "5");
  }

  @Test
  void watchesThatAreBehindTakeTurnsAndProgressComesLast() {
    messagesAllowed = 0;
    stream.create(watch(1, 0).build());
    stream.create(watch(2, 0).build());
    for (int i = 0; i < 3; i++) {
      commit(1, 200_000);
    }
    watchers.advance(keys);
    stream.requestProgress();
    assertThat(sent).allMatch(WatchResponse::getCreated);
    sent.clear();

    for (int i = 0; i < 6; i++) {
      messagesAllowed = 1;
      stream.resume();
    }

    assertThat(sent)
        .extracting(WatchResponse::getWatchId)
        .containsExactly(1L, 2L, 1L, 2L, 1L, 2L, -1L);
  }

  @Test
  void aLongHistoryIsReadInTurnsWithoutAGap() {
    for (int i = 0; i < 30_000; i++) {
      commit(1, 0);
    }
    watchers.advance(keys);
    messagesAllowed = 0;
    for (int id = 1; id <= 4; id++) {
      stream.create(watch(id, 2).build());
    }

    messagesAllowed = Integer.MAX_VALUE;
    stream.resume();
    assertThat(resumesAsked).isOne();
    assertThat(revisions(4)).hasSizeBetween(1, 29_999);
    stream.resume();

    assertThat(revisions(4)).isEqualTo(LongStream.rangeClosed(2, 30_001).boxed().toList());
  }

  @Test
  void aCancelledWatchGetsNothingMoreEvenIfItsIdIsUsedAgain() {
    messagesAllowed = 0;
    stream.create(watch(1, 0).build());
    commit(1, 0);
    watchers.advance(keys);

    stream.cancel(1);
    stream.create(watch(1, 0).build());
    commit(1, 0);
    watchers.advance(keys);
    messagesAllowed = Integer.MAX_VALUE;
    stream.resume();

    assertThat(revisions(1)).containsExactly(3L);
  }

  @Test
  void aCompactionEndsOnlyTheWatchesThatWouldMissAnEvent() {
    messagesAllowed = 0;
    stream.create(watch(1, 0).build());
    stream.create(watch(2, 0).setKey(copyFromUtf8("quiet")).clearRangeEnd().build());
    commit(1, 0);
    commit(1, 0);
    watchers.advance(keys);

    watchers.advance(keys.compact(3));
    messagesAllowed = Integer.MAX_VALUE;
    stream.resume();

    assertThat(sent.getLast().getWatchId()).isOne();
    assertThat(sent.getLast().getCompactRevision()).isEqualTo(3);
    assertThat(stream.size()).isOne();
  }

  private static WatchCreateRequest.Builder watch(long id, long start) {
    return WatchCreateRequest.newBuilder()
        .setWatchId(id)
        .setStartRevision(start)
        .setKey(copyFromUtf8("k"))
        .setRangeEnd(copyFromUtf8("l"));
  }

  private void commit(int puts, int valueBytes) {
    long revision = keys.revision() + 1;
    for (int i = 0; i < puts; i++) {
      keys = keys.put(("k" + i).getBytes(UTF_8), new byte[valueBytes], 0, revision);
    }
  }

  private List<Long> revisions(long id) {
    return sent.stream()
        .filter(each -> each.getWatchId() == id)
        .flatMap(each -> each.getEventsList().stream())
        .map(each -> each.getKv().getModRevision())
        .toList();
  }

  @Override
  public boolean isWritable() {
    return messagesAllowed > 0;
  }

  @Override
  public void send(WatchResponse head, List<Event> events) {
    messagesAllowed--;
    sent.add(head.toBuilder().addAllEvents(events).build());
  }

  @Override
  public void resumeLater() {
    resumesAsked++;
  }
}
