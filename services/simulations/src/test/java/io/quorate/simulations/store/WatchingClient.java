package io.quorate.simulations.store;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.app.Workload;
import io.quorate.sim.nodes.ClusterContext;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.service.WatchSession;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A client with several watches in one stream. It moves from member to member, whatever their
 * state, and resumes each watch after the last revision that it was told. At times it stops
 * reading. Every response is compared with the {@link SpecifiedLog}.
 */
final class WatchingClient {
  private static final int WATCHES = 3;
  private static final long STAY_NS_LEAST = 20_000_000;
  private static final int STAY_SCALES = 5;
  private static final long STEP_NS = 4_000_000;

  /** A client that reads for this many steps must have what its member had before them. */
  private static final int PATIENCE_STEPS = 10;

  private final ClusterContext context;
  private final SeededRandom random;
  private final SpecifiedLog log;
  private final SortedMap<Integer, StoreProcess> processes;
  private final List<Cursor> cursors = new ArrayList<>();
  private @Nullable Connection current;
  private int events;
  private int compactions;

  WatchingClient(
      ClusterContext context,
      SeededRandom random,
      SpecifiedLog log,
      SortedMap<Integer, StoreProcess> processes) {
    this.context = context;
    this.random = random;
    this.log = log;
    this.processes = processes;
    StoreClient ranges = new StoreClient(Workload.DEFAULT, true, random);
    for (int id = 1; id <= WATCHES; id++) {
      RangeRequest range = StoreRequest.parse("get " + ranges.keys()).command().getRange();
      cursors.add(new Cursor(id, range, 1 + random.nextInt(10)));
    }
  }

  /** Connects to any member, now and from time to time. */
  void reconnect() {
    if (!processes.isEmpty()) {
      StoreProcess member = List.copyOf(processes.values()).get(random.nextInt(processes.size()));
      member.loop.execute(() -> new Connection(member).open());
    }
    long stayNs = ClusterContext.anyScale(random, STAY_NS_LEAST, STAY_SCALES);
    context.simulator().after(stayNs, this::reconnect);
  }

  boolean hasAllEvents() {
    return cursors.stream().allMatch(each -> each.owed(Long.MAX_VALUE).isEmpty());
  }

  int events() {
    return events;
  }

  int compactions() {
    return compactions;
  }

  private final class Connection {
    private final StoreProcess member;
    private final WatchSession session;
    private final List<Cursor> created = new ArrayList<>();
    private boolean isReading = true;
    private int stepsReading;
    private long dueRevision;

    Connection(StoreProcess member) {
      this.member = member;
      this.session =
          member.services.watches().open(member.executor, () -> isReading, this::receive);
    }

    void open() {
      current = this;
      cursors.forEach(this::create);
      step();
    }

    private void create(Cursor cursor) {
      if (equals(current)) {
        created.add(cursor);
        session.current().create(cursor.request());
      }
    }

    private void step() {
      if (!equals(current)) {
        session.close();
        return;
      }
      checkProgress();
      switch (random.nextInt(32)) {
        case 0 -> isReading = false;
        case 1, 2, 3, 4 -> readOn();
        case 5, 6, 7 -> session.current().requestProgress();
        case 8, 9, 10 -> session.current().notifyProgress();
        default -> {}
      }
      member.loop.after(STEP_NS, this::step);
    }

    private void readOn() {
      if (!isReading) {
        isReading = true;
        session.resumeLater();
      }
    }

    private void checkProgress() {
      stepsReading = isReading ? stepsReading + 1 : 0;
      if (stepsReading == PATIENCE_STEPS) {
        created.forEach(each -> each.requireTold(dueRevision, "watches are served"));
        stepsReading = 1;
      }
      if (stepsReading == 1) {
        dueRevision = member.services.backend().machine().keys().revision();
      }
    }

    private void receive(WatchResponse head, List<Event> received) {
      for (Cursor cursor : List.copyOf(created)) {
        if (!equals(current) || (head.getWatchId() != cursor.id && head.getWatchId() != -1)) {
          continue;
        }
        if (head.getCanceled()) {
          created.remove(cursor);
          cursor.compacted(head.getCompactRevision());
          member.loop.execute(() -> create(cursor));
        } else if (!received.isEmpty()) {
          cursor.received(received);
        } else if (!head.getCreated()) {
          cursor.progressed(head.getHeader().getRevision());
        }
      }
    }
  }

  /** One watch, across all connections. */
  private final class Cursor {
    final int id;
    private final RangeRequest range;
    private final Predicate<KeyValue> keys;

    /** The first revision that it has not been told. */
    private long next;

    Cursor(int id, RangeRequest range, long start) {
      this.id = id;
      this.range = range;
      this.keys = Specification.within(range.getKey(), range.getRangeEnd());
      this.next = start;
    }

    WatchCreateRequest request() {
      return WatchCreateRequest.newBuilder()
          .setWatchId(id)
          .setKey(range.getKey())
          .setRangeEnd(range.getRangeEnd())
          .setStartRevision(next)
          .setPrevKv(true)
          .setProgressNotify(true)
          .build();
    }

    List<Event> owed(long upTo) {
      return log.events(keys, next, upTo);
    }

    void received(List<Event> received) {
      long last = received.getLast().getKv().getModRevision();
      List<Event> owed = owed(last);
      if (owed.size() != received.size()
          || !IntStream.range(0, owed.size()).allMatch(i -> fits(received.get(i), owed.get(i)))) {
        violated(
            "every event once",
            "got " + AnswerText.events(received, 0) + " instead of " + AnswerText.events(owed, 0));
      }
      events += received.size();
      next = last + 1;
    }

    private boolean fits(Event received, Event owed) {
      return received.equals(owed) || received.equals(log.latest().withoutCompacted(owed));
    }

    void progressed(long revision) {
      requireTold(revision, "progress follows events");
      if (revision < next - 1 || revision > log.latest().latest().number()) {
        violated("progress follows events", "was told of progress to " + revision);
      }
      next = revision + 1;
    }

    void requireTold(long revision, String invariant) {
      List<Event> owed = owed(revision);
      if (!owed.isEmpty()) {
        violated(invariant, "lacks at revision " + revision + ": " + AnswerText.events(owed, 0));
      }
    }

    /** Goes on at the compacted revision, whose events must still be there. */
    void compacted(long revision) {
      if (revision <= next || revision > log.latest().compacted()) {
        violated("every event once", "was cancelled as compacted at " + revision);
      }
      compactions++;
      next = revision;
    }

    private void violated(String invariant, String what) {
      String keysText = range.getKey().toStringUtf8() + ".." + range.getRangeEnd().toStringUtf8();
      log.violated(
          invariant, "the watch of %s, at revision %d, %s".formatted(keysText, next, what));
    }
  }
}
