package io.quorate.control.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http2.DefaultHttp2DataFrame;
import io.netty.handler.codec.http2.DefaultHttp2Headers;
import io.netty.handler.codec.http2.DefaultHttp2HeadersFrame;
import io.netty.handler.codec.http2.Http2CodecUtil;
import io.netty.handler.codec.http2.Http2DataFrame;
import io.netty.handler.codec.http2.Http2FrameCodecBuilder;
import io.netty.handler.codec.http2.Http2GoAwayFrame;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2HeadersFrame;
import io.netty.handler.codec.http2.Http2MultiplexHandler;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2SettingsFrame;
import io.netty.handler.codec.http2.Http2StreamChannelBootstrap;
import io.netty.handler.codec.http2.Http2StreamFrame;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.ReferenceCountUtil;
import io.quorate.trunk.config.Address;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLParameters;
import org.jspecify.annotations.Nullable;

/**
 * Calls one server by gRPC, on one connection that is made when it is needed. Calls block, and
 * their exceptions say in one line what went wrong. Thread-safe.
 */
final class GrpcClient implements AutoCloseable {

  /** The server answers, but not by gRPC. */
  static final class NoGrpcException extends IOException {
    private static final long serialVersionUID = 1;

    NoGrpcException() {
      super("it does not speak gRPC");
    }
  }

  private static final int PREFIX_BYTES = 5;
  private static final int MESSAGE_BYTES_MAX = 256 << 20;
  private static final int WINDOW_BYTES = 4 << 20;

  private final Address address;
  private final @Nullable SSLContext tls;
  private final EventLoopGroup loop;
  private @Nullable Connection connection;

  /** Does not connect yet. */
  GrpcClient(Address address, @Nullable SSLContext tls, EventLoopGroup loop) {
    this.address = address;
    this.tls = tls;
    this.loop = loop;
  }

  /** Makes a call that has one request and one response. */
  byte[] call(String method, Map<String, String> metadata, Message request, Duration timeout)
      throws IOException {
    try (Call call = start(method, metadata, request, true, timeout)) {
      return call.next(timeout);
    }
  }

  /** Starts a call with a stream of responses. The timeout is for the connection. */
  Call open(String method, Map<String, String> metadata, Message request, Duration timeout)
      throws IOException {
    return start(method, metadata, request, false, timeout);
  }

  private Call start(
      String method,
      Map<String, String> metadata,
      Message request,
      boolean isLast,
      Duration timeout)
      throws IOException {
    Connection used = connection();
    used.await(used.ready, timeout);
    Http2Headers headers =
        new DefaultHttp2Headers()
            .method("POST")
            .scheme(tls == null ? "http" : "https")
            .authority(address.toString())
            .path(method)
            .add("content-type", "application/grpc")
            .add("te", "trailers");
    metadata.forEach(headers::add);
    byte[] bytes = request.toByteArray();
    Call call = new Call(used);
    new Http2StreamChannelBootstrap(used.channel)
        .handler(call)
        .open()
        .addListener(opened -> {
          if (opened.getNow() instanceof Channel stream) {
            ByteBuf message = Unpooled.buffer(PREFIX_BYTES + bytes.length);
            message.writeByte(0).writeInt(bytes.length).writeBytes(bytes);
            var _ = stream.write(new DefaultHttp2HeadersFrame(headers), stream.voidPromise());
            var _ =
                stream.writeAndFlush(
                    new DefaultHttp2DataFrame(message, isLast), stream.voidPromise());
            var _ =
                call.closed.thenRun(() -> {
                  var _ = stream.close();
                });
          } else {
            call.fail(failure(opened.cause()));
          }
        });
    return call;
  }

  private synchronized Connection connection() throws IOException {
    if (loop.isShuttingDown()) {
      throw new IOException("the store is closed");
    }
    if (connection == null || connection.isOver) {
      connection = new Connection();
    }
    return connection;
  }

  private static IOException failure(@Nullable Throwable failure) {
    return switch (failure) {
      case NoGrpcException known -> known;
      case DecoderException wrapper when wrapper.getCause() != null -> failure(wrapper.getCause());
      case ConnectException _ ->
          new IOException("no connection; check the address, and that etcd runs", failure);
      case SSLException refusal ->
          new IOException("TLS has failed: " + refusal.getMessage(), refusal);
      case null ->
          new IOException(
              "the connection has ended; if it never works, check whether etcd requires TLS or a client certificate");
      default -> new IOException("the connection has failed: " + failure, failure);
    };
  }

  /** It is ready once the server has sent its settings. */
  private final class Connection extends ChannelInboundHandlerAdapter {
    final CompletableFuture<Boolean> ready = new CompletableFuture<>();
    final Channel channel;
    volatile boolean isOver;
    volatile long lastReadNs = System.nanoTime();

    Connection() {
      // The name is resolved here, since that may block.
      InetSocketAddress server = new InetSocketAddress(address.host(), address.port());
      ChannelFuture connecting =
          new Bootstrap()
              .group(loop)
              .channel(NioSocketChannel.class)
              .option(ChannelOption.SO_KEEPALIVE, true)
              .handler(
                  new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel made) {
                      addHandlers(made.pipeline());
                    }
                  })
              .connect(server);
      channel = connecting.channel();
      connecting.addListener(done -> {
        if (!done.isSuccess()) {
          end(done.cause());
        }
      });
    }

    private void addHandlers(ChannelPipeline pipeline) {
      if (tls != null) {
        SSLEngine engine = tls.createSSLEngine(address.host(), address.port());
        engine.setUseClientMode(true);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        parameters.setApplicationProtocols(new String[] {"h2", "http/1.1"});
        engine.setSSLParameters(parameters);
        pipeline.addLast(new SslHandler(engine));
      }
      Http2Settings settings =
          Http2Settings.defaultSettings().pushEnabled(false).initialWindowSize(WINDOW_BYTES);
      pipeline.addLast(
          Http2FrameCodecBuilder.forClient()
              .initialSettings(settings)
              .gracefulShutdownTimeoutMillis(0)
              .build(),
          new Http2MultiplexHandler(new ChannelInboundHandlerAdapter()),
          this);
    }

    /** A connection that was silent all the time is given up, with its other calls. */
    <T> T await(CompletableFuture<T> answer, @Nullable Duration timeout) throws IOException {
      long startNs = System.nanoTime();
      try {
        return timeout == null ? answer.get() : answer.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        throw e.getCause() instanceof NoGrpcException known
            ? known
            : new IOException(Objects.requireNonNull(e.getCause()).getMessage(), e);
      } catch (TimeoutException e) {
        if (lastReadNs - startNs < 0) {
          close();
        }
        throw new IOException(
            "it has not answered within " + Objects.requireNonNull(timeout).toSeconds() + " s", e);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new IOException("the call was interrupted", e);
      }
    }

    void close() {
      isOver = true;
      var _ = channel.close();
    }

    private void end(@Nullable Throwable cause) {
      isOver = true;
      ready.completeExceptionally(failure(cause));
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object frame) {
      if (frame instanceof Http2SettingsFrame) {
        ready.complete(true);
      } else if (frame instanceof Http2GoAwayFrame) {
        isOver = true;
      }
      ReferenceCountUtil.release(frame);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
      lastReadNs = System.nanoTime();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      end(null);
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      end(Http2CodecUtil.getEmbeddedHttp2Exception(cause) != null ? new NoGrpcException() : cause);
      var _ = context.close();
    }
  }

  /** The responses of one call, for one thread. */
  static final class Call extends SimpleChannelInboundHandler<Http2StreamFrame>
      implements AutoCloseable {

    /** A response, and the place of the one after it. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Link(byte[] message, CompletableFuture<Link> next) {}

    private final Connection connection;
    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private final ByteBuf partial = Unpooled.buffer();
    private CompletableFuture<Link> unread = new CompletableFuture<>();
    private CompletableFuture<Link> unwritten = unread;
    private boolean hasHeaders;

    private Call(Connection connection) {
      this.connection = connection;
    }

    /** For null, waits as long as it takes. */
    byte[] next(@Nullable Duration timeout) throws IOException {
      Link link = connection.await(unread, timeout);
      unread = link.next();
      return link.message();
    }

    private void fail(IOException failure) {
      unwritten.completeExceptionally(failure);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Http2StreamFrame frame) {
      connection.lastReadNs = System.nanoTime();
      if (frame instanceof Http2DataFrame data) {
        partial.writeBytes(data.content());
        takeMessages();
      } else if (frame instanceof Http2HeadersFrame head) {
        Http2Headers headers = head.headers();
        if (!hasHeaders
            && !String.valueOf(headers.get("content-type")).startsWith("application/grpc")) {
          fail(new NoGrpcException());
        } else if (head.isEndStream()) {
          String reason = String.valueOf(headers.get("grpc-message", "")).replace("+", "%2B");
          fail(
              new IOException(
                  reason.isEmpty() ? "the call has ended" : URLDecoder.decode(reason, UTF_8)));
        }
        hasHeaders = true;
      }
    }

    private void takeMessages() {
      while (partial.readableBytes() >= PREFIX_BYTES) {
        long length = partial.getUnsignedInt(partial.readerIndex() + 1);
        if (length > MESSAGE_BYTES_MAX) {
          throw new IllegalStateException("a response has " + length + " bytes");
        }
        if (partial.readableBytes() < PREFIX_BYTES + length) {
          break;
        }
        byte[] message = new byte[(int) length];
        partial.skipBytes(PREFIX_BYTES).readBytes(message);
        CompletableFuture<Link> next = new CompletableFuture<>();
        unwritten.complete(new Link(message, next));
        unwritten = next;
      }
      partial.discardReadBytes();
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
      fail(failure(null));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
      fail(failure(cause));
      var _ = context.close();
    }

    @Override
    public void close() {
      closed.complete(true);
    }
  }

  @Override
  public synchronized void close() {
    if (connection != null) {
      connection.close();
    }
  }
}
