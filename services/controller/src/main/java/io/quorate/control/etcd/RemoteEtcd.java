package io.quorate.control.etcd;

import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.TxnRequest;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.transfer.EtcdGateway;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The members of a store, by their JSON gateways. After a failure, the next member is used. */
final class RemoteEtcd implements EtcdCalls {

  record Login(String user, String password) {}

  private interface Call<T> {
    T to(EtcdGateway member) throws IOException;
  }

  /** Shorter than a lease, so that a member that hangs costs no controller its switches. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final Duration READ_ALL_TIMEOUT = Duration.ofSeconds(14);

  private final List<String> endpoints;
  private final List<EtcdGateway> members = new ArrayList<>();
  private final @Nullable Login login;

  /** Counts the changes of member. */
  private final AtomicInteger turn = new AtomicInteger();

  private volatile int loggedInTurn = -1;

  RemoteEtcd(List<String> endpoints, EtcdGateway.Tls tls, @Nullable Login login) {
    this.endpoints = endpoints;
    this.login = login;
    try {
      for (String endpoint : endpoints) {
        members.add(new EtcdGateway(endpoint, tls));
      }
    } catch (IOException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private <T> T call(Call<T> call) throws IOException {
    int current = turn.get();
    int index = Math.floorMod(current, members.size());
    try {
      if (login != null && loggedInTurn != current) {
        members.get(index).authenticate(login.user(), login.password(), TIMEOUT);
        loggedInTurn = current;
      }
      return call.to(members.get(index));
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted()) {
        turn.compareAndSet(current, current + 1);
      }
      throw new IOException(endpoints.get(index) + ": " + e.getMessage(), e);
    }
  }

  @Override
  public RangeResponse range(RangeRequest request) throws IOException {
    Duration timeout = request.getRangeEnd().isEmpty() ? TIMEOUT : READ_ALL_TIMEOUT;
    return call(member -> member.call("kv/range", request, RangeResponse.newBuilder(), timeout))
        .build();
  }

  @Override
  public TxnResponse txn(TxnRequest request) throws IOException {
    // A second more for each 100 kB.
    Duration timeout = TIMEOUT.plusMillis(request.getSerializedSize() / 100);
    return call(member -> member.call("kv/txn", request, TxnResponse.newBuilder(), timeout))
        .build();
  }

  @Override
  public void compact(long revision) throws IOException {
    CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision).build();
    call(member -> member.call("kv/compaction", request, EmptyResponse.newBuilder(), TIMEOUT));
  }

  @Override
  public Events watch(WatchCreateRequest request) throws IOException {
    EtcdGateway.Responses responses = call(member -> member.watch(request, TIMEOUT));
    return new Events() {
      @Override
      public List<Event> next() throws IOException {
        while (true) {
          WatchResponse response = responses.next();
          if (response.getCompactRevision() > 0 || response.getEventsCount() > 0) {
            return response.getEventsList();
          }
          if (response.getCanceled()) {
            turn.incrementAndGet();
            throw new IOException("the watch is refused: " + response.getCancelReason());
          }
        }
      }

      @Override
      public void close() {
        responses.close();
      }
    };
  }

  @Override
  public void close() {
    members.forEach(EtcdGateway::close);
  }
}
