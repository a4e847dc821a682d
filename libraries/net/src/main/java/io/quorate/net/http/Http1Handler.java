package io.quorate.net.http;

import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelPipeline;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerExpectContinueHandler;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Serves the requests of an HTTP/1 connection, one after the other. */
final class Http1Handler extends ChannelInboundHandlerAdapter {

  private static final int CHUNK_BYTES_MAX = 64 << 10;

  private final HttpConnection connection;
  private final HttpServer.Handler handler;

  /** What was decoded too early. Nothing more is read while any of it waits. */
  private final Deque<HttpObject> waiting = new ArrayDeque<>();

  private @Nullable Http1Exchange current;

  private Http1Handler(HttpConnection connection, HttpServer.Handler handler) {
    this.connection = connection;
    this.handler = handler;
  }

  static void install(ChannelPipeline pipeline, HttpServer.Handler handler) {
    HttpDecoderConfig limits =
        new HttpDecoderConfig()
            .setMaxInitialLineLength(HttpServer.HEADER_BYTES_MAX)
            .setMaxHeaderSize(HttpServer.HEADER_BYTES_MAX)
            .setMaxChunkSize(CHUNK_BYTES_MAX);
    pipeline.addLast(
        new HttpServerCodec(limits),
        new HttpServerExpectContinueHandler(),
        new Http1Handler(new HttpConnection(pipeline.channel()), handler),
        new CloseOnError());
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    waiting.add((HttpObject) message);
    proceed();
  }

  /** Answers that the client has not read hold up its next request, as an unanswered one does. */
  private void proceed() {
    while (!waiting.isEmpty() && canTake(waiting.element())) {
      HttpObject next = waiting.remove();
      try {
        take(next);
      } finally {
        ReferenceCountUtil.release(next);
      }
    }
    connection.channel().config().setAutoRead(waiting.isEmpty());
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
      refuse();
    } else if (next instanceof HttpRequest request) {
      current = new Http1Exchange(connection, request, this::proceed);
      current.open(handler);
    } else if (current != null && next instanceof HttpContent content) {
      Http1Exchange exchange = current;
      exchange.listener().onData(content.content());
      if (content instanceof LastHttpContent) {
        exchange.requestComplete();
      }
    }
  }

  /** In the middle of an exchange, only closing can tell the client. */
  private void refuse() {
    if (current != null && !current.isOver()) {
      var _ = connection.channel().close();
      return;
    }
    connection
        .channel()
        .writeAndFlush(
            new DefaultFullHttpResponse(HttpVersion.HTTP_1_0, HttpResponseStatus.BAD_REQUEST))
        .addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    connection.later(this::proceed);
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    waiting.forEach(ReferenceCountUtil::release);
    waiting.clear();
    if (current != null) {
      current.closed();
    }
  }
}
