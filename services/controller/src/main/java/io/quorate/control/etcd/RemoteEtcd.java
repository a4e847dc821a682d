package io.quorate.control.etcd;

import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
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
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The members of a store. After a failure, the next member is used. */
final class RemoteEtcd implements EtcdCalls {

  record Login(String user, String password) {}

  private interface Call<T> {
    T to(EtcdEndpoint member) throws IOException;
  }

  /** Shorter than a lease, so that a member that hangs costs no controller its switches. */
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private static final Duration PAGE_TIMEOUT = Duration.ofSeconds(14);

  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("quorate-etcd", true), NioIoHandler.newFactory());
  private final List<EtcdEndpoint> members = new ArrayList<>();
  private final @Nullable Login login;

  /** Counts the changes of member. */
  private final AtomicInteger turn = new AtomicInteger();

  private volatile int loggedInTurn = -1;

  RemoteEtcd(List<String> endpoints, EtcdGateway.Tls tls, @Nullable Login login) {
    this.login = login;
    try {
      for (String endpoint : endpoints) {
        members.add(new EtcdEndpoint(endpoint, tls, loop));
      }
    } catch (IOException | IllegalArgumentException e) {
      close();
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }

  private <T> T call(Call<T> call) throws IOException {
    int current = turn.get();
    int index = Math.floorMod(current, members.size());
    try {
      if (login != null && loggedInTurn != current) {
        members.get(index).authenticate(login, TIMEOUT);
        loggedInTurn = current;
      }
      return call.to(members.get(index));
    } catch (IOException e) {
      if (!Thread.currentThread().isInterrupted() && !EtcdWriter.isRefusal(e)) {
        turn.compareAndSet(current, current + 1);
      }
      throw new IOException(members.get(index).name + ": " + e.getMessage(), e);
    }
  }

  @Override
  public RangeResponse range(RangeRequest request) throws IOException {
    Duration timeout =
        request.getRangeEnd().isEmpty() || request.getLimit() == 1 ? TIMEOUT : PAGE_TIMEOUT;
    return call(member ->
            member.call(EtcdEndpoint.Method.RANGE, request, RangeResponse.newBuilder(), timeout))
        .build();
  }

  @Override
  public TxnResponse txn(TxnRequest request) throws IOException {
    // A second more for each 100 kB.
    Duration timeout = TIMEOUT.plusMillis(request.getSerializedSize() / 100);
    return call(member ->
            member.call(EtcdEndpoint.Method.TXN, request, TxnResponse.newBuilder(), timeout))
        .build();
  }

  @Override
  public void compact(long revision) throws IOException {
    CompactionRequest request = CompactionRequest.newBuilder().setRevision(revision).build();
    call(member ->
        member.call(EtcdEndpoint.Method.COMPACT, request, EmptyResponse.newBuilder(), TIMEOUT));
  }

  @Override
  public Events watch(WatchCreateRequest request) throws IOException {
    EtcdEndpoint.Watch responses = call(member -> member.watch(request, TIMEOUT));
    return new Events() {
      @Override
      public List<Event> next() throws IOException {
        while (true) {
          WatchResponse response = responses.next().run();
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
        responses.close().run();
      }
    };
  }

  @Override
  public void close() {
    members.forEach(EtcdEndpoint::close);
    var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
