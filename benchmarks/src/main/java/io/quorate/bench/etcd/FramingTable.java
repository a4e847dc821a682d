package io.quorate.bench.etcd;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.quorate.bench.Samples;
import io.quorate.store.http.HttpServer;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.KvProto;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcRoutes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;

/** The store's own gRPC framing beside grpc-java. Both answer at once, on their event loops. */
public final class FramingTable {

  private static final int CLIENTS = 64;
  private static final int WARM_UP_ROUNDS = 4;
  private static final Duration TIME = Duration.ofSeconds(2);
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final ByteString VALUE = ByteString.copyFrom(new byte[256]);

  private FramingTable() {}

  /** The argument is the number of rounds. */
  public static void main(String[] args) throws IOException {
    Samples samples = new Samples();
    Server library = library();
    try (HttpServer own = own()) {
      InetSocketAddress ofLibrary = new InetSocketAddress(ANY_PORT.getAddress(), library.getPort());
      for (int round = -WARM_UP_ROUNDS; round < Integer.parseInt(args[0]); round++) {
        double ours = callsPerSecond(own.address());
        double theirs = callsPerSecond(ofLibrary);
        if (round >= 0) {
          samples.add("calls a second", ours, theirs, 100 * ours / theirs);
        }
      }
    } finally {
      library.shutdownNow();
    }
    samples.print(0, "", "Quorate", "grpc-java", "%");
  }

  private static RangeResponse answer(RangeRequest request) {
    return RangeResponse.newBuilder()
        .addKvs(KeyValue.newBuilder().setKey(request.getKey()).setValue(VALUE))
        .build();
  }

  private static HttpServer own() {
    RpcRoutes routes = new RpcRoutes(_ -> {});
    routes.add(
        KvProto.getDescriptor().findServiceByName("KV").findMethodByName("Range"),
        RangeRequest.getDefaultInstance(),
        call -> request -> call.finish(Reply.of(answer(request))));
    HttpServer server =
        new HttpServer("own", ANY_PORT, new HttpServer.Capacity(CLIENTS, CLIENTS), null);
    server.serve(routes);
    return server;
  }

  private static Server library() throws IOException {
    MethodDescriptor<RangeRequest, RangeResponse> range =
        MethodDescriptor.newBuilder(
                ProtoUtils.marshaller(RangeRequest.getDefaultInstance()),
                ProtoUtils.marshaller(RangeResponse.getDefaultInstance()))
            .setType(MethodDescriptor.MethodType.UNARY)
            .setFullMethodName("etcdserverpb.KV/Range")
            .build();
    return NettyServerBuilder.forAddress(ANY_PORT)
        .directExecutor()
        .addService(
            ServerServiceDefinition.builder("etcdserverpb.KV")
                .addMethod(range, ServerCalls.asyncUnaryCall(FramingTable::respond))
                .build())
        .build()
        .start();
  }

  private static void respond(RangeRequest request, StreamObserver<RangeResponse> responses) {
    responses.onNext(answer(request));
    responses.onCompleted();
  }

  private static double callsPerSecond(InetSocketAddress server) throws IOException {
    try (Clients clients = new Clients(List.of(server), 6)) {
      return clients
          .run(CLIENTS, "KV/Range", i -> EtcdTable.get(EtcdTable.key(i)), TIME)
          .perSecond();
    }
  }
}
