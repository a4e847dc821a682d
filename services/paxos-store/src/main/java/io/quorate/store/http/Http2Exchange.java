package io.quorate.store.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.codec.http2.ReadOnlyHttp2Headers;
import io.netty.util.AsciiString;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An exchange on one stream of an HTTP/2 connection. */
@SuppressWarnings("FutureReturnValueIgnored") // A write that fails closes the stream.
final class Http2Exchange extends HttpExchange {

  private final Http2ConnectionHandler http;
  private final ChannelHandlerContext context;
  private final Http2Stream stream;
  private final Http2Headers request;
  private boolean isReading = true;

  /** Received while not reading, and so not yet given back to the client's window. */
  private int withheldBytes;

  Http2Exchange(
      HttpConnection connection,
      ChannelHandlerContext context,
      Http2Stream stream,
      Http2Headers request) {
    super(connection);
    this.http = (Http2ConnectionHandler) context.handler();
    this.context = context;
    this.stream = stream;
    this.request = request;
  }

  @Override
  public String method() {
    return Objects.toString(request.method(), "");
  }

  @Override
  public String uri() {
    return Objects.toString(request.path(), "");
  }

  @Override
  public @Nullable String header(AsciiString name) {
    CharSequence value = request.get(name);
    return value == null ? null : value.toString();
  }

  @Override
  Http2Headers headers() {
    return request;
  }

  @Override
  public boolean isHttp2() {
    return true;
  }

  /** Returns how many of the bytes the client may send again at once. */
  int received(int bytes) {
    if (isReading || isClosed()) {
      return bytes;
    }
    withheldBytes += bytes;
    return 0;
  }

  @Override
  public void setReading(boolean isReading) {
    this.isReading = isReading;
    if (isReading && withheldBytes > 0) {
      try {
        http.connection().local().flowController().consumeBytes(stream, withheldBytes);
      } catch (Http2Exception e) {
        http.onError(context, true, e);
      }
      withheldBytes = 0;
      connection.flushSoon();
    }
  }

  @Override
  void sendHead(int status, boolean isEnd, AsciiString... headers) {
    AsciiString code = HttpResponseStatus.valueOf(status).codeAsText();
    sendHeaders(ReadOnlyHttp2Headers.serverHeaders(false, code, headers), isEnd);
  }

  @Override
  ChannelFuture sendData(ByteBuf data) {
    return http.encoder().writeData(context, stream.id(), data, 0, false, context.newPromise());
  }

  @Override
  void sendEnd(AsciiString... trailers) {
    if (trailers.length > 0) {
      sendHeaders(ReadOnlyHttp2Headers.trailers(false, trailers), true);
    } else {
      stopRequestAfter(
          http.encoder()
              .writeData(
                  context, stream.id(), Unpooled.EMPTY_BUFFER, 0, true, context.newPromise()));
    }
  }

  private void sendHeaders(Http2Headers headers, boolean isEnd) {
    ChannelFuture sent =
        http.encoder().writeHeaders(context, stream.id(), headers, 0, isEnd, context.newPromise());
    if (isEnd) {
      stopRequestAfter(sent);
    }
  }

  /** Frees the stream of a request that outlasts its response (RFC 9113, section 8.1). */
  private void stopRequestAfter(ChannelFuture end) {
    if (stream.state().remoteSideOpen()) {
      end.addListener(_ -> connection.later(() -> resetIfOpen(Http2Error.NO_ERROR)));
    }
  }

  /** gRPC's clients take CANCEL for their own decision, and would not try again. */
  @Override
  void reset() {
    resetIfOpen(Http2Error.INTERNAL_ERROR);
  }

  private void resetIfOpen(Http2Error error) {
    if (stream.state() != Http2Stream.State.CLOSED) {
      http.resetStream(context, stream.id(), error.code(), context.newPromise());
      connection.flushSoon();
    }
  }
}
