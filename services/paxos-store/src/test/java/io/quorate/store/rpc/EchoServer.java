package io.quorate.store.rpc;

import com.google.protobuf.ByteString;
import io.quorate.store.http.HttpServer;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.KvProto;
import io.quorate.store.proto.LeaseId;
import io.quorate.store.proto.LeaseProto;
import io.quorate.store.proto.LeaseResponse;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.service.StoreLimits;
import io.quorate.store.status.Code;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;

/** Range answers with the request's key, as often as its limit says; KeepAlive echoes each id. */
final class EchoServer implements AutoCloseable {

  /** How many keys have been made; each of a reply is made twice. */
  final AtomicLong made = new AtomicLong();

  final AtomicInteger openCalls = new AtomicInteger();
  final HttpServer http =
      new HttpServer(
          "echo",
          new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
          new HttpServer.Capacity(50, 100),
          null);

  EchoServer() {
    this(new Backlogs(() -> 0, _ -> true));
  }

  EchoServer(Backlogs backlogs) {
    RpcRoutes routes =
        new RpcRoutes(
            call -> {
              openCalls.incrementAndGet();
              call.whenClosed(openCalls::decrementAndGet);
            },
            backlogs,
            StoreLimits.USUAL_REQUEST_BYTES);
    routes.add(
        KvProto.getDescriptor().findServiceByName("KV").findMethodByName("Range"),
        RangeRequest.getDefaultInstance(),
        call -> request -> call.finish(range(request)),
        "range");
    routes.add(
        LeaseProto.getDescriptor().findServiceByName("Lease").findMethodByName("LeaseKeepAlive"),
        LeaseId.getDefaultInstance(),
        Echo::new,
        "echo");
    http.serve(routes);
  }

  private Reply range(RangeRequest request) {
    if (request.getKey().isEmpty()) {
      throw Code.NOT_FOUND.with("100% \"ünknown\"\n");
    }
    long count = Math.clamp(request.getLimit(), 0, 1_000_000);
    Iterable<KeyValue> keys =
        () -> LongStream.range(0, count).mapToObj(_ -> key(request.getKey())).iterator();
    return Reply.of(
        RangeResponse.newBuilder().setCount(count).build(), RangeResponse.KVS_FIELD_NUMBER, keys);
  }

  private KeyValue key(ByteString key) {
    made.incrementAndGet();
    return KeyValue.newBuilder().setKey(key).build();
  }

  private record Echo(RpcCall call) implements RpcCall.Listener<LeaseId> {
    @Override
    public void onRequest(LeaseId request) {
      call.send(Reply.of(LeaseResponse.newBuilder().setID(request.getID()).build()));
      call.setPaused(!call.isWritable());
    }

    @Override
    public void onWritable() {
      call.setPaused(false);
    }

    @Override
    public void onEndOfRequests() {
      call.finish();
    }
  }

  void awaitNoCalls() throws InterruptedException {
    while (openCalls.get() > 0) {
      Thread.sleep(5);
    }
  }

  @Override
  public void close() {
    http.close();
  }
}
