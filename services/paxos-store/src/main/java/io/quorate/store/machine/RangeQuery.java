package io.quorate.store.machine;

import com.google.protobuf.ByteString;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeRequest.SortOrder;
import io.quorate.store.proto.RangeRequest.SortTarget;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.status.EtcdError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** A range request on one keyspace. Unless it sorts, a large answer is never in memory whole. */
public final class RangeQuery {

  /** Up to this many keys are looked up at once. */
  private static final int FEW_KEYS = 1_000;

  private static final int SORT_COST = 4;

  /**
   * The answer.
   *
   * @param head everything but the keys
   * @param kvs can be iterated more than once
   */
  public record Answer(RangeResponse head, Iterable<KeyValue> kvs) {}

  private final Keyspace keys;
  private final RangeRequest request;
  private final KeyRange range;
  private final long revision;
  private final long limit;
  private final long count;

  /** Throws etcd's error if the revision cannot be read. */
  public RangeQuery(Keyspace keys, RangeRequest request) {
    this.keys = keys;
    this.request = request;
    this.range = KeyRange.of(request.getKey(), request.getRangeEnd());
    this.revision = readable(keys, request.getRevision());
    this.limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
    this.count = keys.count(range, revision);
  }

  /** The revision that a request means, where 0 and less are the current one; or etcd's error. */
  public static long readable(Keyspace keys, long revision) {
    keys.requireLoaded();
    if (revision > keys.revision()) {
      throw EtcdError.FUTURE_REVISION.exception();
    }
    if (revision > 0 && revision < keys.compacted()) {
      throw EtcdError.COMPACTED.exception();
    }
    return revision > 0 ? revision : keys.revision();
  }

  /** True if the answer takes so long that other work should not wait for it. */
  public boolean isLarge() {
    return cost() > FEW_KEYS;
  }

  /** How many keys the answer goes through, where a key that is sorted counts several times. */
  long cost() {
    if (request.getCountOnly()) {
      return 0;
    }
    if (isSorted()) {
      return SORT_COST * count;
    }
    return isFiltered() ? count : Math.min(count, limit);
  }

  public Answer answer() {
    RangeResponse.Builder head =
        RangeResponse.newBuilder().setHeader(Results.header(keys)).setCount(count);
    if (request.getCountOnly()) {
      return new Answer(head.build(), List.of());
    }
    if (isSorted()) {
      List<KeyVersion> sorted = sorted();
      head.setMore(sorted.size() > limit);
      List<KeyVersion> given =
          sorted.size() > limit ? List.copyOf(sorted.subList(0, (int) limit)) : sorted;
      return new Answer(head.build(), messages(given::stream));
    }
    head.setMore(count > limit && (!isFiltered() || matching().skip(limit).findAny().isPresent()));
    return new Answer(head.build(), messages(this::matching));
  }

  private Iterable<KeyValue> messages(Supplier<Stream<KeyVersion>> versions) {
    Supplier<Stream<KeyValue>> messages =
        () -> versions.get().limit(limit).map(each -> each.toMessage(!request.getKeysOnly()));
    if (Math.min(count, limit) <= FEW_KEYS) {
      return messages.get().toList();
    }
    return () -> messages.get().iterator();
  }

  private Stream<KeyVersion> matching() {
    Stream<KeyVersion> all = StreamSupport.stream(keys.range(range, revision).spliterator(), false);
    return isFiltered() ? all.filter(this::passesFilters) : all;
  }

  private boolean isFiltered() {
    return request.getMinModRevision() != 0
        || request.getMaxModRevision() != 0
        || request.getMinCreateRevision() != 0
        || request.getMaxCreateRevision() != 0;
  }

  private boolean passesFilters(KeyVersion version) {
    return isBetween(version.revision(), request.getMinModRevision(), request.getMaxModRevision())
        && isBetween(
            version.createRevision(),
            request.getMinCreateRevision(),
            request.getMaxCreateRevision());
  }

  private static boolean isBetween(long revision, long min, long max) {
    return revision >= min && (max == 0 || revision <= max);
  }

  private boolean isSorted() {
    return request.getSortTarget() != SortTarget.KEY || request.getSortOrder() == SortOrder.DESCEND;
  }

  /**
   * Keys that compare as equal stay in ascending order. Without an order or a filter, etcd sorts
   * only the keys up to the limit, and one more.
   */
  private List<KeyVersion> sorted() {
    List<KeyVersion> all = new ArrayList<>();
    boolean cutsFirst = request.getSortOrder() == SortOrder.NONE && !isFiltered() && limit < count;
    (cutsFirst ? matching().limit(limit + 1) : matching()).forEach(all::add);
    all.sort(request.getSortOrder() == SortOrder.DESCEND ? target().reversed() : target());
    return all;
  }

  private Comparator<KeyVersion> target() {
    return switch (request.getSortTarget()) {
      case KEY, UNRECOGNIZED -> Comparator.comparing(KeyVersion::key, Arrays::compareUnsigned);
      case VERSION -> Comparator.comparingLong(KeyVersion::number);
      case CREATE -> Comparator.comparingLong(KeyVersion::createRevision);
      case MOD -> Comparator.comparingLong(KeyVersion::revision);
      case VALUE ->
          Comparator.comparing(KeyVersion::value, ByteString.unsignedLexicographicalComparator());
    };
  }
}
