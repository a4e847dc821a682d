package io.quorate.simulations.store;

import com.google.protobuf.ByteString;
import io.quorate.spi.Step;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.LeaseGrantRequest;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.status.EtcdError;
import io.quorate.store.status.StatusException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What the store must do, as plainly as it can be said: every revision has a copy of all keys. It
 * shares no logic with the store. Immutable.
 *
 * @param revisions those that can be read, ascending
 * @param compacted 0 before the first compaction
 */
record Specification(
    List<Revision> revisions, long compacted, SortedMap<Long, Lease> leases, long timeMs) {
  static final Specification EMPTY =
      new Specification(
          List.of(new Revision(1, Collections.emptySortedMap(), List.of())),
          0,
          Collections.emptySortedMap(),
          0);

  private static final long TTL_SECONDS_MIN = 2;

  /** The keys at a revision, and the events that have led there from the one before. */
  record Revision(long number, SortedMap<String, KeyValue> keys, List<Event> events) {}

  record Lease(long id, long ttlSeconds, long endMs) {}

  Revision latest() {
    return revisions.getLast();
  }

  /** Older revisions follow from much the same history, so hashing them would only cost time. */
  @Override
  public int hashCode() {
    return 31 * Long.hashCode(timeMs) + latest().hashCode();
  }

  /** The state at a time, without the leases that have ended before it. */
  Specification at(long nowMs) {
    Specification state = new Specification(revisions, compacted, leases, Math.max(timeMs, nowMs));
    List<Lease> byEnd =
        leases.values().stream().sorted(Comparator.comparingLong(Lease::endMs)).toList();
    for (Lease lease : byEnd) {
      state = lease.endMs() < state.timeMs ? state.without(lease.id()) : state;
    }
    return state;
  }

  /** Executes a request at the state's time. */
  Step<Specification> next(StoreRequest request) {
    try {
      Step<Specification> step =
          request.isWatch()
              ? new Step<>(this, watch(request.command().getRange()))
              : execute(request.command());
      long revision = step.state().latest().number();
      return new Step<>(step.state(), AnswerText.at(revision, String.valueOf(step.answer())));
    } catch (StatusException e) {
      return new Step<>(this, AnswerText.error(e.getMessage()));
    }
  }

  private Step<Specification> execute(StoreCommand command) {
    Draft draft = new Draft(this);
    return switch (command.getKindCase()) {
      case RANGE -> draft.commit(draft.range(command.getRange()));
      case PUT -> draft.commit(draft.put(command.getPut()));
      case DELETE_RANGE -> draft.commit(draft.delete(command.getDeleteRange()));
      case TXN -> draft.commit(draft.txn(command.getTxn()));
      case COMPACT -> new Step<>(compact(command.getCompact().getRevision()), AnswerText.OK);
      case LEASE_GRANT -> grant(command.getLeaseGrant());
      case LEASE_KEEP_ALIVE -> renew(command.getLeaseKeepAlive().getID());
      case LEASE_REVOKE -> new Step<>(without(command.getLeaseRevoke().getID()), AnswerText.OK);
      case TICK, PUBLISH_MEMBER -> new Step<>(this, AnswerText.OK);
      default -> throw new IllegalArgumentException("not specified: " + command.getKindCase());
    };
  }

  private String watch(RangeRequest range) {
    long now = latest().number();
    long from = range.getRevision() == 0 ? now + 1 : range.getRevision();
    if (from < compacted) {
      return AnswerText.compacted(compacted);
    }
    Predicate<KeyValue> isWatched = within(range.getKey(), range.getRangeEnd());
    List<Event> events =
        revisions.stream()
            .filter(each -> each.number() >= from)
            .flatMap(each -> each.events().stream())
            .filter(each -> isWatched.test(each.getKv()))
            .map(this::withoutCompacted)
            .toList();
    return AnswerText.events(events, range.getRevision() <= now ? now : 0);
  }

  /** An event at the compacted revision has lost the version that it replaced. */
  Event withoutCompacted(Event event) {
    return event.getKv().getModRevision() > compacted
        ? event
        : event.toBuilder().clearPrevKv().build();
  }

  private Specification compact(long revision) {
    require(revision > compacted, EtcdError.COMPACTED);
    require(revision <= latest().number(), EtcdError.FUTURE_REVISION);
    List<Revision> kept = revisions.stream().filter(each -> each.number() >= revision).toList();
    return new Specification(kept, revision, leases, timeMs);
  }

  private Step<Specification> grant(LeaseGrantRequest request) {
    require(request.getID() != 0, EtcdError.LEASE_NOT_FOUND);
    require(!leases.containsKey(request.getID()), EtcdError.LEASE_EXISTS);
    return start(request.getID(), Math.max(request.getTTL(), TTL_SECONDS_MIN));
  }

  private Step<Specification> renew(long id) {
    Lease lease = leases.get(id);
    return lease == null ? new Step<>(this, AnswerText.ttl(0)) : start(id, lease.ttlSeconds());
  }

  private Step<Specification> start(long id, long ttlSeconds) {
    SortedMap<Long, Lease> more = new TreeMap<>(leases);
    more.put(id, new Lease(id, ttlSeconds, timeMs + 1000 * ttlSeconds));
    return new Step<>(
        new Specification(revisions, compacted, more, timeMs), AnswerText.ttl(ttlSeconds));
  }

  /** A lease's keys go with it, in one revision. */
  private Specification without(long id) {
    SortedMap<Long, Lease> fewer = new TreeMap<>(leases);
    require(fewer.remove(id) != null, EtcdError.LEASE_NOT_FOUND);
    Draft draft = new Draft(new Specification(revisions, compacted, fewer, timeMs));
    return draft.commit(draft.delete(key -> key.getLease() == id)).state();
  }

  /** Selects the keys of a range; without an end, only its first. */
  static Predicate<KeyValue> within(ByteString start, ByteString end) {
    Comparator<ByteString> order = ByteString.unsignedLexicographicalComparator();
    return key ->
        end.isEmpty()
            ? key.getKey().equals(start)
            : order.compare(start, key.getKey()) <= 0 && order.compare(key.getKey(), end) < 0;
  }

  private static void require(boolean holds, EtcdError otherwise) {
    if (!holds) {
      throw otherwise.exception();
    }
  }

  /** The next revision, while the operations of one request are executed. */
  private static final class Draft {
    private final Specification before;
    private final long number;
    private final SortedMap<String, KeyValue> keys;
    private final List<Event> events = new ArrayList<>();

    Draft(Specification before) {
      this.before = before;
      this.number = before.latest().number() + 1;
      this.keys = new TreeMap<>(before.latest().keys());
    }

    /** A request that changes no key makes no revision. */
    Step<Specification> commit(String answer) {
      if (events.isEmpty()) {
        return new Step<>(before, answer);
      }
      List<Revision> more = new ArrayList<>(before.revisions);
      more.add(new Revision(number, keys, events));
      return new Step<>(
          new Specification(more, before.compacted, before.leases, before.timeMs), answer);
    }

    String txn(TxnRequest txn) {
      boolean holds = txn.getCompareList().stream().allMatch(this::holds);
      List<String> answers = new ArrayList<>();
      for (RequestOp each : holds ? txn.getSuccessList() : txn.getFailureList()) {
        answers.add(
            switch (each.getRequestCase()) {
              case REQUEST_PUT -> put(each.getRequestPut());
              case REQUEST_DELETE_RANGE -> delete(each.getRequestDeleteRange());
              default -> range(each.getRequestRange());
            });
      }
      return AnswerText.txn(holds, answers);
    }

    private boolean holds(Compare compare) {
      KeyValue key =
          keys.getOrDefault(compare.getKey().toStringUtf8(), KeyValue.getDefaultInstance());
      long difference =
          switch (compare.getTarget()) {
            case MOD -> key.getModRevision() - compare.getModRevision();
            case CREATE -> key.getCreateRevision() - compare.getCreateRevision();
            case VERSION -> key.getVersion() - compare.getVersion();
            case LEASE -> key.getLease() - compare.getLease();
            default -> key.getValue().toStringUtf8().compareTo(compare.getValue().toStringUtf8());
          };
      boolean lacksValue = compare.hasValue() && key.getVersion() == 0;
      return !lacksValue
          && switch (compare.getResult()) {
            case EQUAL -> difference == 0;
            case LESS -> difference < 0;
            case GREATER -> difference > 0;
            default -> difference != 0;
          };
    }

    String range(RangeRequest range) {
      List<KeyValue> found =
          keysAt(range.getRevision()).values().stream()
              .filter(within(range.getKey(), range.getRangeEnd()))
              .toList();
      boolean more = range.getLimit() > 0 && found.size() > range.getLimit();
      return AnswerText.range(
          more ? found.subList(0, (int) range.getLimit()) : found, found.size(), more);
    }

    private Map<String, KeyValue> keysAt(long revision) {
      if (revision == 0) {
        return keys;
      }
      require(revision < number, EtcdError.FUTURE_REVISION);
      require(revision >= before.compacted, EtcdError.COMPACTED);
      return before.revisions.get((int) (revision - before.revisions.getFirst().number())).keys();
    }

    String put(PutRequest put) {
      require(
          put.getLease() == 0 || before.leases.containsKey(put.getLease()),
          EtcdError.LEASE_NOT_FOUND);
      KeyValue old = keys.get(put.getKey().toStringUtf8());
      KeyValue key =
          KeyValue.newBuilder()
              .setKey(put.getKey())
              .setValue(put.getValue())
              .setLease(put.getLease())
              .setCreateRevision(old == null ? number : old.getCreateRevision())
              .setModRevision(number)
              .setVersion(old == null ? 1 : old.getVersion() + 1)
              .build();
      keys.put(put.getKey().toStringUtf8(), key);
      Event.Builder event = Event.newBuilder().setKv(key);
      events.add((old == null ? event : event.setPrevKv(old)).build());
      return old == null ? AnswerText.OK : AnswerText.replaced(old);
    }

    String delete(DeleteRangeRequest delete) {
      return delete(within(delete.getKey(), delete.getRangeEnd()));
    }

    String delete(Predicate<KeyValue> isDeleted) {
      List<KeyValue> found = keys.values().stream().filter(isDeleted).toList();
      for (KeyValue old : found) {
        keys.remove(old.getKey().toStringUtf8());
        events.add(
            Event.newBuilder()
                .setType(Event.EventType.DELETE)
                .setKv(KeyValue.newBuilder().setKey(old.getKey()).setModRevision(number))
                .setPrevKv(old)
                .build());
      }
      return AnswerText.deleted(found.size());
    }
  }
}
