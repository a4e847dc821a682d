package io.quorate.store.service;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.ServiceDescriptor;
import com.google.protobuf.Message;
import io.quorate.store.rpc.Reply;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.rpc.RpcRoutes;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Adds the methods of one of etcd's services. Their JSON paths are relative to {@code /v3/}. */
record Api(RpcRoutes routes, ServiceDescriptor service) {

  static Api of(RpcRoutes routes, FileDescriptor file, String service) {
    return new Api(routes, file.findServiceByName(service));
  }

  /** A method with one request and one response. */
  <Q extends Message> Api unary(
      String name,
      Q request,
      BiFunction<Origin, Q, ? extends CompletableFuture<? extends Message>> answer,
      String... paths) {
    return stream(
        name,
        request,
        call ->
            each -> call.await(answer.apply(Origin.of(call), each), r -> call.finish(Reply.of(r))),
        paths);
  }

  /** A method that sends its responses and ends the call by itself. */
  <Q extends Message> Api stream(
      String name, Q request, Function<RpcCall, RpcCall.Listener<Q>> open, String... paths) {
    routes.add(service.findMethodByName(name), request, open, paths);
    return this;
  }
}
