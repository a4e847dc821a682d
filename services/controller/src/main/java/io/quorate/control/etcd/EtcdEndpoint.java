package io.quorate.control.etcd;

import com.google.protobuf.Message;
import io.netty.channel.EventLoopGroup;
import io.quorate.store.proto.TokenResponse;
import io.quorate.store.proto.UserRequest;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.transfer.EtcdGateway;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * One member of a store. It is called by gRPC, because etcd's JSON gateway may be off, and refuses
 * client certificates. The gateway serves where a proxy lets nothing else through.
 */
final class EtcdEndpoint implements AutoCloseable {

  /** A call of etcd's API, by its names in gRPC and below {@code /v3/}. */
  enum Method {
    RANGE("KV/Range", "kv/range"),
    TXN("KV/Txn", "kv/txn"),
    COMPACT("KV/Compact", "kv/compaction");

    private final String grpc;
    private final String path;

    Method(String grpc, String path) {
      this.grpc = grpc;
      this.path = path;
    }
  }

  interface Attempt<T> {
    T run() throws IOException;
  }

  /** An open watch. */
  record Watch(Attempt<WatchResponse> next, Runnable close) {}

  private static final String SERVICES = "/etcdserverpb.";

  final String name;
  private final GrpcClient grpc;
  private final EtcdGateway gateway;
  private volatile boolean usesGateway;

  /** A member without a leader then refuses calls and ends watches, instead of falling silent. */
  private volatile Map<String, String> metadata = Map.of("hasleader", "true");

  /** Does not connect yet. Throws IllegalArgumentException for a wrong endpoint or file. */
  EtcdEndpoint(String endpoint, EtcdGateway.Tls tls, EventLoopGroup loop) throws IOException {
    name = endpoint;
    gateway = new EtcdGateway(endpoint, tls);
    grpc =
        new GrpcClient(
            Address.parse(endpoint.replaceAll("^https?://|/$", "")),
            tls.isUsed() || endpoint.startsWith("https://") ? tls.load() : null,
            loop);
  }

  private <T> T either(Attempt<T> byGrpc, Attempt<T> byGateway) throws IOException {
    if (!usesGateway) {
      try {
        return byGrpc.run();
      } catch (GrpcClient.NoGrpcException _) {
        usesGateway = true;
      }
    }
    try {
      return byGateway.run();
    } catch (IOException e) {
      // A proxy may have answered for a member that was down.
      usesGateway = EtcdWriter.isRefusal(e);
      throw e;
    }
  }

  /** Makes later calls as a user. */
  void authenticate(RemoteEtcd.Login login, Duration timeout) throws IOException {
    UserRequest request =
        UserRequest.newBuilder().setName(login.user()).setPassword(login.password()).build();
    either(
        () -> {
          byte[] answer = grpc.call(SERVICES + "Auth/Authenticate", Map.of(), request, timeout);
          metadata =
              Map.of("hasleader", "true", "token", TokenResponse.parseFrom(answer).getToken());
          return true;
        },
        () -> {
          gateway.authenticate(login.user(), login.password(), timeout);
          return true;
        });
  }

  <B extends Message.Builder> B call(Method method, Message request, B response, Duration timeout)
      throws IOException {
    return either(
        () -> {
          response.mergeFrom(grpc.call(SERVICES + method.grpc, metadata, request, timeout));
          return response;
        },
        () -> gateway.call(method.path, request, response, timeout));
  }

  /** The timeout is for opening it. */
  Watch watch(WatchCreateRequest create, Duration timeout) throws IOException {
    return either(
        () -> {
          WatchRequest request = WatchRequest.newBuilder().setCreateRequest(create).build();
          GrpcClient.Call call = grpc.open(SERVICES + "Watch/Watch", metadata, request, timeout);
          return new Watch(() -> WatchResponse.parseFrom(call.next(null)), call::close);
        },
        () -> {
          EtcdGateway.Responses responses = gateway.watch(create, timeout);
          return new Watch(responses::next, responses::close);
        });
  }

  @Override
  public void close() {
    grpc.close();
    gateway.close();
  }
}
