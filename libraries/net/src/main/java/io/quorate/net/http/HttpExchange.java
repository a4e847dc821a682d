package io.quorate.net.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, over either version of HTTP. It belongs to the event loop of its
 * {@link #channel}. Once the response has ended or the client has gone, writes are dropped.
 */
public abstract sealed class HttpExchange permits Http1Exchange, Http2Exchange {

  /** Receives the request's body, and learns what becomes of the response. */
  public interface Listener {

    /** Ignores everything. */
    Listener NONE = new Listener() {};

    /** The buffer is valid only during the call. */
    default void onData(ByteBuf data) {}

    default void onEndOfRequest() {}

    /** Follows a time in which {@link #isWritable} has returned false. */
    default void onWritable() {}

    /** The response has ended, or the client has gone. It is the last call. */
    default void onClose() {}
  }

  private static final int UNSENT_BYTES_MAX = 64 << 10;
  private static final int FEW_BYTES = 2 << 10;

  final HttpConnection connection;
  private Listener listener = Listener.NONE;
  private long unsentBytes;
  private boolean isAwaitingRoom;
  private boolean isClosed;

  HttpExchange(HttpConnection connection) {
    this.connection = connection;
  }

  public abstract String method();

  /** With the query, if there is one. */
  public abstract String uri();

  /** Header names are in lower case. */
  public abstract @Nullable String header(AsciiString name);

  /** Whether the response can have trailers. */
  public abstract boolean isHttp2();

  /** Stops or continues taking the body from the client. What is on its way still arrives. */
  public abstract void setReading(boolean isReading);

  abstract void sendHead(int status, boolean isEnd, AsciiString... headers);

  abstract ChannelFuture sendData(ByteBuf data);

  abstract void sendEnd(AsciiString... trailers);

  abstract void reset();

  /** The connection, which other exchanges may share. */
  public Channel channel() {
    return connection.channel();
  }

  /**
   * Counts bytes of the request that the listener holds, or with a negative number no longer holds.
   *
   * @return false if the connection's requests hold more than they may
   */
  public boolean hold(long bytes) {
    return connection.hold(bytes);
  }

  /** Starts the response. Headers are pairs of name and value. */
  public void begin(int status, AsciiString... headers) {
    if (!isClosed) {
      sendHead(status, false, headers);
      connection.flushSoon();
    }
  }

  /** Takes over the buffer, which is one chunk in HTTP/1.1. */
  public void write(ByteBuf data) {
    if (isClosed) {
      data.release();
      return;
    }
    int bytes = data.readableBytes();
    unsentBytes += bytes;
    connection.addUnsent(bytes);
    sendData(data).addListener(_ -> sent(bytes));
    connection.flushSoon();
  }

  /** Ends the response. Only HTTP/2 sends the trailers. */
  public void end(AsciiString... trailers) {
    if (!isClosed) {
      sendEnd(trailers);
      connection.flushSoon();
      closed();
    }
  }

  /** Sends a whole response without a body. */
  public void respondEmpty(int status, AsciiString... headers) {
    if (!isClosed) {
      sendHead(status, true, headers);
      connection.flushSoon();
      closed();
    }
  }

  /** Sends a whole response. */
  public void respond(int status, AsciiString contentType, byte[] body) {
    AsciiString length = AsciiString.of(Integer.toString(body.length));
    begin(
        status, HttpHeaderNames.CONTENT_TYPE, contentType, HttpHeaderNames.CONTENT_LENGTH, length);
    if (!method().equals("HEAD")) {
      write(Unpooled.wrappedBuffer(body));
    }
    end();
  }

  /** Breaks the response off, in a way that the client cannot take for its end. */
  public void abort() {
    if (!isClosed) {
      reset();
      connection.flushSoon();
      closed();
    }
  }

  /** False while the client is behind with reading this response, or those of its connection. */
  public boolean isWritable() {
    if (isClosed) {
      return false;
    }
    boolean hasRoom = unsentBytes < UNSENT_BYTES_MAX && connection.hasRoomFor(this);
    isAwaitingRoom |= !hasRoom;
    return hasRoom;
  }

  /** As {@link #isWritable}; but a few bytes never wait for the connection's other responses. */
  public boolean hasRoomFor(long bytes) {
    return (!isClosed && unsentBytes + bytes <= FEW_BYTES) || isWritable();
  }

  private void sent(int bytes) {
    unsentBytes -= bytes;
    connection.addUnsent(-bytes);
    if (unsentBytes < UNSENT_BYTES_MAX) {
      offerRoom();
    }
  }

  /** Tells the listener later, because this is called while the channel is being flushed. */
  void offerRoom() {
    if (isAwaitingRoom) {
      isAwaitingRoom = false;
      connection.later(() -> listener.onWritable());
    }
  }

  void open(HttpServer.Handler handler) {
    Listener opened = handler.open(this);
    if (isClosed) {
      opened.onClose();
    } else {
      listener = opened;
    }
  }

  Listener listener() {
    return listener;
  }

  boolean isClosed() {
    return isClosed;
  }

  void closed() {
    if (!isClosed) {
      isClosed = true;
      connection.forget(this);
      Listener last = listener;
      listener = Listener.NONE;
      last.onClose();
    }
  }
}
