package io.quorate.store.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.AsciiString;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An exchange over HTTP/1.1 or 1.0, which has its connection to itself. */
@SuppressWarnings("FutureReturnValueIgnored") // A write that fails closes the channel.
final class Http1Exchange extends HttpExchange {

  private final HttpRequest request;
  private final Runnable onChange;
  private boolean keepsConnection;
  private boolean isReading = true;
  private boolean isRequestComplete;

  /**
   * Starts an exchange.
   *
   * @param onChange is run when the connection may be able to read on
   */
  Http1Exchange(HttpConnection connection, HttpRequest request, Runnable onChange) {
    super(connection);
    this.request = request;
    this.onChange = onChange;
    this.keepsConnection = HttpUtil.isKeepAlive(request);
  }

  @Override
  public String method() {
    return request.method().name();
  }

  @Override
  public String uri() {
    return request.uri();
  }

  @Override
  public @Nullable String header(AsciiString name) {
    return request.headers().get(name);
  }

  @Override
  Iterable<Map.Entry<CharSequence, CharSequence>> headers() {
    return request.headers()::iteratorCharSequence;
  }

  @Override
  public boolean isHttp2() {
    return false;
  }

  @Override
  public void setReading(boolean isReading) {
    this.isReading = isReading;
    if (isReading) {
      connection.later(onChange);
    }
  }

  boolean takesBody() {
    return !isRequestComplete && (isReading || isClosed());
  }

  /** A connection that is not kept closes only now, so that no unread body makes it reset. */
  void requestComplete() {
    isRequestComplete = true;
    if (hasEnded() && !keepsConnection) {
      closeAfterWrites();
    }
    listener().onEndOfRequest();
  }

  /** True if the connection is free for the next request. */
  boolean isOver() {
    return hasEnded() && isRequestComplete && keepsConnection;
  }

  @Override
  void sendHead(int status, boolean isEnd, AsciiString... headers) {
    HttpResponse head =
        new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(status));
    for (int i = 0; i < headers.length; i += 2) {
      head.headers().add(headers[i], headers[i + 1]);
    }
    if (isEnd) {
      HttpUtil.setContentLength(head, 0);
    } else if (!HttpUtil.isContentLengthSet(head)) {
      boolean knowsChunks = !request.protocolVersion().equals(HttpVersion.HTTP_1_0);
      HttpUtil.setTransferEncodingChunked(head, knowsChunks);
      keepsConnection &= knowsChunks;
    }
    keepsConnection &= !connection.isDismissed();
    HttpUtil.setKeepAlive(head.headers(), request.protocolVersion(), keepsConnection);
    channel().write(head);
    if (isEnd) {
      sendEnd();
    }
  }

  @Override
  ChannelFuture sendData(ByteBuf data) {
    return channel().write(new DefaultHttpContent(data));
  }

  @Override
  void sendEnd(AsciiString... trailers) {
    channel().write(LastHttpContent.EMPTY_LAST_CONTENT);
    if (isRequestComplete && !keepsConnection) {
      closeAfterWrites();
    }
    connection.later(onChange);
  }

  private void closeAfterWrites() {
    channel().writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  @Override
  void reset() {
    keepsConnection = false;
    channel().close();
  }
}
