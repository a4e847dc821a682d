package io.quorate.store.rpc;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.quorate.base.text.Printable;
import io.quorate.store.http.HttpExchange;
import io.quorate.store.http.HttpServer;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Finds what serves a request: a method, by its gRPC or its JSON path, or a page. */
public final class RpcRoutes implements HttpServer.Handler {

  /** A method with what serves it. */
  record Method<Q extends Message>(
      MethodDescriptor descriptor, Q prototype, Function<RpcCall, RpcCall.Listener<Q>> service) {

    @SuppressWarnings("unchecked") // Requests are parsed by the prototype.
    RpcCall.Listener<Message> open(RpcCall call) {
      return (RpcCall.Listener<Message>) service.apply(call);
    }
  }

  /** As in etcd, a request may be so much longer than the longest write before it is cut off. */
  private static final int OVERHEAD_BYTES = 512 << 10;

  private static final Pattern OLD_PREFIX = Pattern.compile("^/v3(?:beta|alpha)/");

  private final Map<String, Method<?>> byGrpcPath = new HashMap<>();
  private final Map<String, Method<?>> byJsonPath = new HashMap<>();
  private final Map<String, Consumer<HttpExchange>> pages = new HashMap<>();
  private final Consumer<RpcCall> admission;
  private final Backlogs backlogs;
  private final int requestBytesMax;

  /**
   * Starts without routes; all must be added before the first request.
   *
   * @param admission sees each call first, and may throw the status that refuses it
   * @param backlogs for replies that are read from a state which may be compacted
   * @param writeBytesMax the longest write
   */
  public RpcRoutes(Consumer<RpcCall> admission, Backlogs backlogs, int writeBytesMax) {
    this.requestBytesMax = writeBytesMax + OVERHEAD_BYTES;
    this.admission = admission;
    this.backlogs = backlogs;
  }

  /**
   * Serves a method.
   *
   * @param paths for JSON, relative to {@code /v3/}
   */
  public <Q extends Message> void add(
      MethodDescriptor descriptor,
      Q request,
      Function<RpcCall, RpcCall.Listener<Q>> service,
      String... paths) {
    assert descriptor.getInputType().equals(request.getDescriptorForType());
    Method<Q> method = new Method<>(descriptor, request, service);
    byGrpcPath.put(
        "/" + descriptor.getService().getFullName() + "/" + descriptor.getName(), method);
    for (String path : paths) {
      byJsonPath.put("/v3/" + path, method);
    }
  }

  /** Serves GET and HEAD at a path. */
  public void page(String path, Consumer<HttpExchange> page) {
    pages.put(path, page);
  }

  @Override
  public HttpExchange.Listener open(HttpExchange exchange) {
    if (GrpcFraming.isCall(exchange)) {
      return openGrpc(exchange);
    }
    String path = exchange.uri().split("\\?", 2)[0];
    Method<?> method = byJsonPath.get(OLD_PREFIX.matcher(path).replaceFirst("/v3/"));
    Consumer<HttpExchange> page = pages.get(path);
    if (method != null && exchange.method().equals("POST")) {
      return openJson(exchange, method);
    }
    if (page != null && (exchange.method().equals("GET") || exchange.method().equals("HEAD"))) {
      page.accept(exchange);
    } else if (method != null || page != null) {
      String allowed = method != null ? "POST" : "GET";
      exchange.respond(405, HttpHeaderValues.TEXT_PLAIN, ("use " + allowed + "\n").getBytes(UTF_8));
    } else if (byGrpcPath.containsKey(path)) {
      exchange.respond(
          exchange.method().equals("POST") ? 415 : 405,
          HttpHeaderValues.TEXT_PLAIN,
          "gRPC needs POST over HTTP/2, with the content type application/grpc\n".getBytes(UTF_8));
    } else {
      new JsonFraming(exchange, false, requestBytesMax).end(Code.NOT_FOUND.with("Not Found"));
    }
    return HttpExchange.Listener.NONE;
  }

  @Override
  public void refuse(HttpExchange exchange) {
    Framing framing =
        GrpcFraming.isCall(exchange)
            ? new GrpcFraming(exchange, requestBytesMax)
            : new JsonFraming(exchange, false, requestBytesMax);
    framing.end(EtcdError.TOO_MANY_REQUESTS.exception());
  }

  private HttpExchange.Listener openGrpc(HttpExchange exchange) {
    Framing framing = new GrpcFraming(exchange, requestBytesMax);
    Method<?> method = byGrpcPath.get(exchange.uri());
    if (method == null) {
      framing.end(Code.UNIMPLEMENTED.with("unknown method " + Printable.quoted(exchange.uri())));
      return HttpExchange.Listener.NONE;
    }
    return new RpcCall(exchange, framing, method, backlogs).start(admission);
  }

  /** Browsers name an origin, and any page that one shows could otherwise reach a local store. */
  private HttpExchange.Listener openJson(HttpExchange exchange, Method<?> method) {
    Framing framing =
        new JsonFraming(exchange, method.descriptor().isServerStreaming(), requestBytesMax);
    if (exchange.header(HttpHeaderNames.ORIGIN) != null) {
      framing.end(Code.PERMISSION_DENIED.with("requests from web pages are not accepted"));
      return HttpExchange.Listener.NONE;
    }
    return new RpcCall(exchange, framing, method, backlogs).start(admission);
  }
}
