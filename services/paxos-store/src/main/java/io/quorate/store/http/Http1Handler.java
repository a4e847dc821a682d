package io.quorate.store.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.ReferenceCountUtil;
import io.quorate.base.text.Printable;
import io.quorate.store.http.ServerLoad.Drop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Serves the requests of an HTTP/1 connection, one after the other. */
final class Http1Handler extends ChannelInboundHandlerAdapter implements HttpConnection.Protocol {

  private static final int CHUNK_BYTES_MAX = 64 << 10;

  /** Generous for the line ends and lengths around a part of a request. */
  private static final int FRAMING_BYTES = 32;

  /** The objects of very short headers take this many times their length. */
  private static final int HEADER_GROWTH = 32;

  /** The connection's own memory covers an ordinary head that comes in two packets. */
  private static final int UNCOUNTED_BYTES = 16 << 10;

  private final HttpConnection connection;
  private final HttpServer.Handler handler;

  /** What was decoded too early. Nothing more is read while any of it waits. */
  private final Deque<HttpObject> waiting = new ArrayDeque<>();

  private @Nullable Http1Exchange current;
  private long undecodedBytes;
  private long waitingBytes;

  private Http1Handler(HttpConnection connection, HttpServer.Handler handler) {
    this.connection = connection;
    this.handler = handler;
  }

  static void install(HttpConnection connection, HttpServer.Handler handler) {
    HttpDecoderConfig limits =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(HttpServer.HEADER_BYTES_MAX)
            .setMaxHeaderSize(HttpServer.HEADER_BYTES_MAX)
            .setMaxChunkSize(CHUNK_BYTES_MAX);
    Http1Handler requests = new Http1Handler(connection, handler);
    connection.speak(requests);
    connection
        .channel()
        .pipeline()
        .addLast(
            requests.new Arrivals(),
            new HttpServerCodec(limits),
            new HttpServerExpectContinueHandler(),
            requests,
            new CloseOnError(connection));
  }

  /** Counts what the decoder holds of a head that has not ended, and the requests that wait. */
  private final class Arrivals extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) {
      undecodedBytes += ((ByteBuf) bytes).readableBytes();
      context.fireChannelRead(bytes);
      countMemory();
    }
  }

  private void countMemory() {
    long bytes = HEADER_GROWTH * undecodedBytes + waitingBytes;
    connection.hold(bytes > UNCOUNTED_BYTES && connection.channel().isActive() ? bytes : 0);
  }

  /** At least as many bytes as the client has sent for it. */
  private static long length(HttpObject part) {
    long length = FRAMING_BYTES;
    if (part instanceof HttpRequest request) {
      length += request.uri().length();
      for (var headers = request.headers().iteratorCharSequence(); headers.hasNext(); ) {
        var header = headers.next();
        length += FRAMING_BYTES + header.getKey().length() + header.getValue().length();
      }
    }
    return part instanceof HttpContent content
        ? length + content.content().readableBytes()
        : length;
  }

  private static long memory(HttpObject part) {
    return part instanceof HttpRequest ? 4 * length(part) : length(part) + 4 * FRAMING_BYTES;
  }

  @Override
  public List<HttpExchange> exchanges() {
    return current == null ? List.of() : List.of(current);
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    HttpObject part = (HttpObject) message;
    undecodedBytes = Math.max(0, undecodedBytes - length(part));
    waitingBytes += memory(part);
    waiting.add(part);
    proceed();
  }

  /** Answers that the client has not read hold up its next request, as an unanswered one does. */
  private void proceed() {
    while (!waiting.isEmpty() && connection.channel().isActive() && canTake(waiting.element())) {
      HttpObject next = waiting.remove();
      waitingBytes -= memory(next);
      try {
        take(next);
      } finally {
        ReferenceCountUtil.release(next);
      }
    }
    if (current != null && current.isOver()) {
      current.release();
    }
    connection.channel().config().setAutoRead(waiting.isEmpty());
  }

  private void resume() {
    proceed();
    countMemory();
  }

  private boolean canTake(HttpObject next) {
    if (current == null) {
      return true;
    }
    return next instanceof HttpRequest
        ? current.isOver() && connection.channel().isWritable()
        : current.takesBody();
  }

  private void take(HttpObject next) {
    if (next.decoderResult().isFailure()) {
      refuse(next.decoderResult().cause());
    } else if (next instanceof HttpRequest request) {
      exchanges().forEach(HttpExchange::release);
      current = new Http1Exchange(connection, request, this::resume);
      current.open(handler);
    } else if (current != null && next instanceof HttpContent content) {
      Http1Exchange exchange = current;
      exchange.receive(content.content());
      if (content instanceof LastHttpContent) {
        exchange.requestComplete();
      }
    }
  }

  /** In the middle of an exchange, only closing can tell the client. */
  private void refuse(Throwable cause) {
    String limit = " longer than " + (HttpServer.HEADER_BYTES_MAX >> 10) + " KiB";
    switch (cause) {
      case PrematureChannelClosureException _ -> {}
      case TooLongHttpLineException _ ->
          refuse(HttpResponseStatus.REQUEST_URI_TOO_LONG, "the address is" + limit);
      case TooLongHttpHeaderException _ ->
          refuse(HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE, "the headers are" + limit);
      default ->
          refuse(
              HttpResponseStatus.BAD_REQUEST,
              "malformed HTTP: " + Printable.quoted(String.valueOf(cause.getMessage())));
    }
  }

  private void refuse(HttpResponseStatus status, String reason) {
    if (current != null && !current.isOver()) {
      connection.drop(Drop.MALFORMED, reason);
      return;
    }
    connection.load().log(Drop.MALFORMED, connection.channel(), reason);
    ByteBuf body = Unpooled.copiedBuffer(reason + "\n", UTF_8);
    HttpResponse response = new DefaultFullHttpResponse(HttpVersion.HTTP_1_0, status, body);
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.TEXT_PLAIN);
    HttpUtil.setContentLength(response, body.readableBytes());
    connection.channel().writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    connection.later(this::resume);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
    connection.hold(0);
    exchanges().forEach(HttpExchange::release);
  }
}
