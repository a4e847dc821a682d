package io.quorate.store.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.AbstractHttp2ConnectionHandlerBuilder;
import io.netty.handler.codec.http2.DefaultHttp2Connection;
import io.netty.handler.codec.http2.DefaultHttp2LocalFlowController;
import io.netty.handler.codec.http2.DefaultHttp2RemoteFlowController;
import io.netty.handler.codec.http2.Http2Connection;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2EventAdapter;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.UniformStreamByteDistributor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns the streams of an HTTP/2 connection into exchanges. Clients may ping as they like. */
final class Http2Handler extends Http2EventAdapter implements HttpConnection.Protocol {

  private static final int WINDOW_BYTES = 1 << 20;
  private static final float REFILL_AT = 0.5f;

  /** A client cancels each call that it no longer needs, and may cancel all of them at once. */
  private static final int RESETS_PER_SECOND = 20_000;

  private final HttpConnection connection;
  private final HttpServer.Handler handler;
  private final Http2Connection streams = new DefaultHttp2Connection(true);
  private final Http2Connection.PropertyKey exchanges = streams.newKey();

  private Http2Handler(HttpConnection connection, HttpServer.Handler handler) {
    this.connection = connection;
    this.handler = handler;
    streams.addListener(this);
    // The connection's own window refills at once, so that a paused stream holds up no other.
    streams.local().flowController(new DefaultHttp2LocalFlowController(streams, REFILL_AT, true));
    streams
        .remote()
        .flowController(
            new DefaultHttp2RemoteFlowController(
                streams, new UniformStreamByteDistributor(streams)));
  }

  static void install(HttpConnection connection, HttpServer.Handler handler, int streamsMax) {
    Http2Handler listener = new Http2Handler(connection, handler);
    connection
        .channel()
        .pipeline()
        .addLast(new Codec(connection).of(listener, streamsMax), new CloseOnError(connection));
    connection.speak(listener);
    listener.widenWindow();
  }

  @Override
  public List<HttpExchange> exchanges() {
    List<HttpExchange> all = new ArrayList<>();
    try {
      streams.forEachActiveStream(stream ->
          stream.getProperty(exchanges) == null || all.add(stream.getProperty(exchanges)));
    } catch (Http2Exception e) {
      throw new IllegalStateException(e);
    }
    return all;
  }

  /** GOAWAY names the last stream that is served, so the client may repeat later ones elsewhere. */
  @Override
  public boolean dismiss() {
    ChannelHandlerContext context =
        connection.channel().pipeline().context(Http2ConnectionHandler.class);
    var _ =
        ((Http2ConnectionHandler) context.handler())
            .goAway(
                context,
                streams.remote().lastStreamCreated(),
                Http2Error.NO_ERROR.code(),
                Unpooled.EMPTY_BUFFER,
                context.newPromise());
    connection.flushSoon();
    return true;
  }

  /** The settings widen only the streams' windows. */
  private void widenWindow() {
    try {
      streams
          .local()
          .flowController()
          .incrementWindowSize(streams.connectionStream(), WINDOW_BYTES);
    } catch (Http2Exception e) {
      throw new IllegalStateException(e);
    }
    connection.flushSoon();
  }

  /** Netty lets only a builder's subclass change its limit on resets. */
  private static final class Codec
      extends AbstractHttp2ConnectionHandlerBuilder<Http2ConnectionHandler, Codec> {

    private final HttpConnection client;

    Codec(HttpConnection client) {
      this.client = client;
    }

    Http2ConnectionHandler of(Http2Handler listener, int streamsMax) {
      Http2Settings settings =
          new Http2Settings()
              .maxConcurrentStreams(streamsMax)
              .initialWindowSize(WINDOW_BYTES)
              .maxHeaderListSize(HttpServer.HEADER_BYTES_MAX);
      int resets = Math.max(streamsMax, RESETS_PER_SECOND);
      return connection(listener.streams)
          .frameListener(listener)
          .initialSettings(settings)
          .decoderEnforceMaxRstFramesPerWindow(resets, 1)
          .encoderEnforceMaxRstFramesPerWindow(resets, 1)
          .gracefulShutdownTimeoutMillis(0)
          .build();
    }

    @Override
    protected Http2ConnectionHandler build(
        Http2ConnectionDecoder decoder, Http2ConnectionEncoder encoder, Http2Settings settings) {
      return new Http2ConnectionHandler(decoder, encoder, settings) {
        @Override
        protected void onConnectionError(
            ChannelHandlerContext context,
            boolean isOutbound,
            Throwable cause,
            @Nullable Http2Exception error) {
          if (!isOutbound) {
            CloseOnError.report(client, cause);
          }
          super.onConnectionError(context, isOutbound, cause, error);
        }
      };
    }
  }

  private @Nullable Http2Exchange exchange(int id) {
    Http2Stream stream = streams.stream(id);
    return stream == null ? null : stream.getProperty(exchanges);
  }

  @Override
  public void onHeadersRead(
      ChannelHandlerContext context,
      int id,
      Http2Headers headers,
      int dependency,
      short weight,
      boolean exclusive,
      int padding,
      boolean isEnd) {
    Http2Exchange exchange = exchange(id);
    if (exchange == null) {
      Http2Stream stream = streams.stream(id);
      exchange = new Http2Exchange(connection, context, stream, headers);
      stream.setProperty(exchanges, exchange);
      exchange.open(handler);
    }
    if (isEnd) {
      exchange.listener().onEndOfRequest();
    }
  }

  @Override
  public int onDataRead(
      ChannelHandlerContext context, int id, ByteBuf data, int padding, boolean isEnd) {
    int bytes = data.readableBytes() + padding;
    Http2Exchange exchange = exchange(id);
    if (exchange == null) {
      return bytes;
    }
    exchange.receive(data);
    if (isEnd) {
      exchange.listener().onEndOfRequest();
    }
    return exchange.received(bytes);
  }

  @Override
  public void onStreamClosed(Http2Stream stream) {
    Http2Exchange exchange = stream.getProperty(exchanges);
    if (exchange != null) {
      exchange.release();
    }
  }
}
