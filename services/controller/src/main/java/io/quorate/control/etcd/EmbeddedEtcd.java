package io.quorate.control.etcd;

import com.google.protobuf.ByteString;
import io.quorate.store.Store;
import io.quorate.store.StoreEntry;
import io.quorate.store.StoreException;
import io.quorate.store.StoreTransaction;
import io.quorate.store.StoreWatch;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** A member of Quorate's store in this process. It takes the ranges of {@link EtcdLayout}. */
public final class EmbeddedEtcd implements EtcdCalls {

  private final Store store;

  /** Takes over the member. */
  public EmbeddedEtcd(Store store) {
    this.store = store;
  }

  @Override
  public RangeResponse range(RangeRequest request) throws IOException, InterruptedException {
    String key = request.getKey().toStringUtf8();
    if (request.getRangeEnd().isEmpty()) {
      List<KeyValue> one = get(store.get(key)).map(EmbeddedEtcd::keyValue).stream().toList();
      return RangeResponse.newBuilder().addAllKvs(one).setCount(one.size()).build();
    }
    Store.Listing found = get(store.list(key));
    String end = request.getRangeEnd().toStringUtf8();
    List<StoreEntry> entries =
        found.entries().stream().filter(each -> each.key().compareTo(end) < 0).toList();
    // There is no network to spare, so a page is as large as the rest.
    long limit = request.getLimit() == 1 ? 1 : entries.size();
    return RangeResponse.newBuilder()
        .setHeader(ResponseHeader.newBuilder().setRevision(found.revision()))
        .setCount(entries.size())
        .addAllKvs(entries.stream().limit(limit).map(EmbeddedEtcd::keyValue).toList())
        .build();
  }

  private static KeyValue keyValue(StoreEntry entry) {
    return KeyValue.newBuilder()
        .setKey(ByteString.copyFromUtf8(entry.key()))
        .setValue(ByteString.copyFrom(entry.value()))
        .setModRevision(entry.revision())
        .build();
  }

  @Override
  public TxnResponse txn(TxnRequest request) throws IOException, InterruptedException {
    StoreTransaction transaction = new StoreTransaction();
    for (Compare compare : request.getCompareList()) {
      String key = compare.getKey().toStringUtf8();
      if (compare.getTarget() == Compare.CompareTarget.VALUE) {
        transaction.ifValue(key, compare.getValue().toByteArray());
      } else {
        transaction.ifAbsent(key);
      }
    }
    addOperations(request, transaction);
    OptionalLong revision = get(store.commit(transaction));
    return TxnResponse.newBuilder()
        .setSucceeded(revision.isPresent())
        .setHeader(ResponseHeader.newBuilder().setRevision(revision.orElse(0)))
        .build();
  }

  private static void addOperations(TxnRequest request, StoreTransaction to) {
    for (var operation : request.getSuccessList()) {
      if (operation.hasRequestTxn()) {
        addOperations(operation.getRequestTxn(), to);
      } else if (operation.hasRequestPut()) {
        var put = operation.getRequestPut();
        to.put(put.getKey().toStringUtf8(), put.getValue().toByteArray());
      } else {
        to.delete(operation.getRequestDeleteRange().getKey().toStringUtf8());
      }
    }
  }

  @Override
  public void compact(long revision) throws IOException, InterruptedException {
    get(store.compact(revision));
  }

  @Override
  public Events watch(WatchCreateRequest request) {
    StoreWatch watch = store.watch(request.getKey().toStringUtf8(), request.getStartRevision());
    return new Events() {
      @Override
      public List<Event> next() throws IOException, InterruptedException {
        try {
          return get(watch.next()).stream().map(EmbeddedEtcd::event).toList();
        } catch (IOException e) {
          if (e.getCause() instanceof StoreException refused && refused.isCompacted()) {
            return List.of();
          }
          throw e;
        }
      }

      @Override
      public void close() {
        watch.close();
      }
    };
  }

  private static Event event(StoreEntry entry) {
    return Event.newBuilder()
        .setType(entry.isDeleted() ? Event.EventType.DELETE : Event.EventType.PUT)
        .setKv(keyValue(entry))
        .build();
  }

  private static <T> T get(CompletableFuture<T> call) throws IOException, InterruptedException {
    try {
      return call.get();
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IOException(cause.getMessage(), cause);
    }
  }

  @Override
  public void close() {
    store.close();
  }
}
