package io.quorate.store.watch;

import com.google.protobuf.ByteString;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.status.EtcdError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The watches of one call. Those that are behind take turns, a message each. */
public final class WatchStream {

  /** Where the responses go. */
  public interface Client {

    /** While it is false, no events are sent; call {@link #resume} when it is true again. */
    boolean isWritable();

    /** Takes a response, whose events come separately because they may be many. */
    void send(WatchResponse head, List<Event> events);

    /** Asks for a call of {@link #resume} after the thread's other work. */
    void resumeLater();
  }

  /** In a response, it stands for the whole stream, or for a watch that was refused. */
  private static final long NO_WATCH = -1;

  /** How many changes a stream may look at before others get their turn. */
  private static final int WORK_PER_TURN = 100_000;

  private static final ByteString LOWEST_KEY = ByteString.copyFrom(new byte[1]);

  private final Watchers watchers;
  private final Client client;
  private final Map<Long, Watch> watches = new LinkedHashMap<>();
  private final Deque<Watch> behind = new ArrayDeque<>();
  private long nextId;
  private int size;
  private boolean isProgressAsked;

  WatchStream(Watchers watchers, Client client) {
    this.watchers = watchers;
    this.client = client;
  }

  /** The keys that a request watches. */
  public static KeyRange rangeOf(WatchCreateRequest request) {
    ByteString key = request.getKey().isEmpty() ? LOWEST_KEY : request.getKey();
    return KeyRange.of(key, request.getRangeEnd());
  }

  /** How many watches it has, where each KiB of keys counts as one more. */
  public int size() {
    return size;
  }

  public void create(WatchCreateRequest request) {
    KeyRange range = rangeOf(request);
    if (request.getStartRevision() < 0) {
      refuse(EtcdError.COMPACTED.message());
    } else if (range.isEmpty()) {
      refuse("mvcc: watcher range is empty");
    } else if (request.getWatchId() != 0 && watches.containsKey(request.getWatchId())) {
      refuse("mvcc: duplicate watch ID provided on the WatchStream");
    } else {
      long id = request.getWatchId() != 0 ? request.getWatchId() : freeId();
      start(new Watch(this, id, range, request, watchers.revision()));
    }
  }

  private long freeId() {
    while (watches.containsKey(nextId)) {
      nextId++;
    }
    return nextId++;
  }

  private void start(Watch watch) {
    watches.put(watch.id, watch);
    size += watch.weight;
    watchers.add(watch);
    send(response(watch.id).setCreated(true));
    if (watch.next <= watchers.revision() && enqueue(watch)) {
      resume();
    }
  }

  /** Answers a request to create a watch with a refusal. The stream lives on. */
  public void refuse(String reason) {
    send(response(NO_WATCH).setCreated(true).setCanceled(true).setCancelReason(reason));
  }

  /** An id that is not in use gets no answer. */
  public void cancel(long id) {
    Watch watch = watches.get(id);
    if (watch != null) {
      end(watch);
      send(response(id).setCanceled(true));
    }
  }

  /**
   * Tells the client a revision up to which all its watches are complete, once they have reached
   * the current one. As in etcd, there is no answer without a watch, or while one starts in the
   * future.
   */
  public void requestProgress() {
    isProgressAsked = !watches.isEmpty();
    answerProgress();
  }

  private void answerProgress() {
    if (isProgressAsked && behind.isEmpty()) {
      isProgressAsked = false;
      if (watches.values().stream().allMatch(this::hasStarted)) {
        send(response(NO_WATCH));
      }
    }
  }

  /** Tells the revision to the watches that want it and have had no event since the last call. */
  public void notifyProgress() {
    for (Watch watch : List.copyOf(watches.values())) {
      boolean isQuiet = !watch.hasRecentEvents && !watch.isBehind && hasStarted(watch);
      if (watch.wantsProgress && isQuiet && client.isWritable()) {
        send(response(watch.id));
      }
      watch.hasRecentEvents = false;
    }
  }

  private boolean hasStarted(Watch watch) {
    return watch.startRevision <= watchers.revision();
  }

  /** Returns true if no other watch was waiting, so that nobody is about to resume the stream. */
  boolean enqueue(Watch watch) {
    watch.isBehind = true;
    behind.add(watch);
    return behind.size() == 1;
  }

  /** Sends events for as long as there are any and the client takes them. */
  public void resume() {
    int work = 0;
    while (!behind.isEmpty() && client.isWritable()) {
      if (work >= WORK_PER_TURN) {
        client.resumeLater();
        return;
      }
      work += 1 + serve(behind.remove());
    }
    answerProgress();
  }

  private int serve(Watch watch) {
    if (watch.isEnded) {
      return 0;
    }
    if (watch.next < watchers.compacted()) {
      end(watch);
      send(response(watch.id).setCanceled(true).setCompactRevision(watchers.compacted()));
      return 0;
    }
    EventBatch batch = watchers.read(watch);
    watch.next = batch.next();
    watch.isBehind = watch.next <= watchers.revision();
    if (watch.isBehind) {
      behind.add(watch);
    }
    if (!batch.events().isEmpty()) {
      watch.hasRecentEvents = true;
      sendEvents(watch.id, watch.wantsFragments ? batch.fragments() : List.of(batch.events()));
    }
    return batch.scanned();
  }

  private void sendEvents(long id, List<List<Event>> fragments) {
    for (int i = 0; i < fragments.size(); i++) {
      client.send(response(id).setFragment(i < fragments.size() - 1).build(), fragments.get(i));
    }
  }

  private void end(Watch watch) {
    watch.isEnded = true;
    watches.remove(watch.id);
    size -= watch.weight;
    watchers.remove(watch);
  }

  /** Ends all watches without a word. */
  public void close() {
    List.copyOf(watches.values()).forEach(this::end);
    behind.clear();
    isProgressAsked = false;
  }

  private WatchResponse.Builder response(long id) {
    return WatchResponse.newBuilder().setHeader(watchers.header()).setWatchId(id);
  }

  private void send(WatchResponse.Builder response) {
    client.send(response.build(), List.of());
  }
}
