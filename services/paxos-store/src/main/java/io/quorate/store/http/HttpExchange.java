package io.quorate.store.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.Future;
import io.quorate.store.http.ServerLoad.Drop;
import java.util.Arrays;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * One request and its response, over either version of HTTP. It belongs to the event loop of its
 * {@link #channel}. Once the response has ended or the client has gone, writes are dropped.
 *
 * <p>A listener tells it of the memory that it takes for the client, and so learns when all clients
 * together would take too much. A few KiB are always granted.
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

  /** A writer that has more to send asks for this much {@linkplain #room room} at a time. */
  public static final int PIECE_BYTES = 64 << 10;

  /** So much may always be held, and written. */
  public static final int FEW_BYTES = 2 << 10;

  /** A client that moves less than this has stalled. */
  private static final int PROGRESS_BYTES = 16 << 10;

  final HttpConnection connection;
  private final ServerLoad load;
  private final ExchangeMemory memory;
  private Listener listener = Listener.NONE;
  private long unsentBytes;

  /** What is left to write of a whole response. */
  private @Nullable ByteBuf rest;

  private long movedBytes;
  private int stalledSweeps;
  private boolean isAwaitingRequest;
  private boolean isAwaitingRoom;
  private boolean isBrokenOff;
  private boolean isClosed;

  HttpExchange(HttpConnection connection) {
    this.connection = connection;
    this.load = connection.load();
    this.memory = new ExchangeMemory(connection);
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

  abstract Iterable<? extends Map.Entry<? extends CharSequence, ? extends CharSequence>> headers();

  abstract void sendHead(int status, boolean isEnd, AsciiString... headers);

  abstract ChannelFuture sendData(ByteBuf data);

  abstract void sendEnd(AsciiString... trailers);

  abstract void reset();

  /** The connection, which other exchanges may share. */
  public Channel channel() {
    return connection.channel();
  }

  /**
   * Sets how much memory the listener holds for the request. It sets 0 in the end, which may be
   * after the client has gone.
   *
   * @return false if the server has not so much; the listener should refuse the request then
   */
  public boolean hold(long bytes) {
    return memory.holdRequest(bytes, !isAwaitingRequest);
  }

  /** As {@link #hold}, for an answer that waits. One alone may exceed the limit. */
  public boolean holdAnswer(long bytes) {
    return memory.holdAnswer(bytes);
  }

  /**
   * Gives the client a limit of its own. Each time that the exchange is to hold another number of
   * bytes, the account is asked first; it must agree to fewer, and is told 0 in the end.
   */
  public void chargeTo(LongPredicate account) {
    memory.chargeTo(account);
  }

  /** The most that one request can {@linkplain #hold hold}. */
  public long holdableBytes() {
    return load.held.bytesMax();
  }

  /**
   * Sets the memory of an exchange that stays open for long, such as that of its subscriptions.
   *
   * @return false if the server has not so much
   */
  public boolean keep(long bytes) {
    return memory.keep(bytes);
  }

  /** While the listener waits for the rest of a request, a client that stalls is dropped. */
  public void setAwaitingRequest(boolean isAwaiting) {
    stalledSweeps = isAwaiting == isAwaitingRequest ? stalledSweeps : 0;
    isAwaitingRequest = isAwaiting;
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
    } else {
      send(data);
    }
  }

  private void send(ByteBuf data) {
    int bytes = data.readableBytes();
    unsentBytes += bytes;
    connection.addUnsent(bytes);
    sendData(data).addListener(write -> sent(bytes, write));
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

  /**
   * Sends a whole response, as fast as the client reads it. A long one is broken off if there is no
   * memory for it; {@link #holdAnswer} tells that before.
   *
   * @param more pairs of a header's name and value
   */
  public void respond(int status, AsciiString contentType, byte[] body, AsciiString... more) {
    if (isClosed) {
      return;
    }
    AsciiString[] headers = Arrays.copyOf(more, more.length + 4);
    headers[more.length] = HttpHeaderNames.CONTENT_TYPE;
    headers[more.length + 1] = contentType;
    headers[more.length + 2] = HttpHeaderNames.CONTENT_LENGTH;
    headers[more.length + 3] = AsciiString.of(Integer.toString(body.length));
    begin(status, headers);
    if (method().equals("HEAD")) {
      end();
    } else if (body.length <= room(Math.min(body.length, 2 * PIECE_BYTES))) {
      write(Unpooled.wrappedBuffer(body));
      end();
    } else {
      rest = Unpooled.wrappedBuffer(body);
      closed();
      if (holdAnswer(body.length)) {
        sendRest();
      } else {
        breakOff();
      }
    }
  }

  private void sendRest() {
    while (rest != null && hasRoom()) {
      send(rest.readRetainedSlice(Math.min(rest.readableBytes(), room(PIECE_BYTES))));
      if (rest != null && !rest.isReadable()) {
        dropRest();
        sendEnd();
      }
    }
  }

  private void dropRest() {
    if (rest != null) {
      rest = null;
      hold(0);
    }
  }

  /** Breaks the response off, in a way that the client cannot take for its end, and logs why. */
  public void abort(String reason) {
    if (!isClosed) {
      load.log(Drop.STALLED, channel(), reason);
      breakOff();
    }
  }

  private void breakOff() {
    isBrokenOff = true;
    stalledSweeps = 0;
    dropRest();
    reset();
    connection.flushSoon();
    closed();
  }

  /** False while the client is behind with reading, and once it has gone. */
  public boolean isWritable() {
    return !isClosed && hasRoom();
  }

  /** While the server's memory is full, the next piece waits until the last one has left. */
  private boolean hasRoom() {
    boolean hasRoom =
        unsentBytes < FEW_BYTES
            || (unsentBytes < PIECE_BYTES && load.unsent.hasRoomFor(PIECE_BYTES));
    isAwaitingRoom |= !hasRoom;
    return hasRoom && channel().isActive();
  }

  /** How much to write next: all that is wanted, or a little if the server's memory is full. */
  public int room(int wantedBytes) {
    return wantedBytes <= FEW_BYTES || load.unsent.hasRoomFor(wantedBytes)
        ? wantedBytes
        : FEW_BYTES;
  }

  /** A write that has failed makes no room: nobody is there to read more. */
  private void sent(int bytes, Future<?> write) {
    unsentBytes -= bytes;
    connection.addUnsent(-bytes);
    if (!write.isSuccess()) {
      return;
    }
    moved(bytes);
    if (isAwaitingRoom && unsentBytes < PIECE_BYTES) {
      isAwaitingRoom = false;
      connection.afterReading(this::onWritable); // Long responses must not keep requests out.
    }
  }

  private void onWritable() {
    sendRest();
    listener.onWritable();
  }

  void receive(ByteBuf data) {
    moved(data.readableBytes());
    listener.onData(data);
  }

  private void moved(int bytes) {
    movedBytes += bytes;
    if (movedBytes >= PROGRESS_BYTES) {
      movedBytes = 0;
      stalledSweeps = 0;
    }
  }

  /**
   * Drops a client that does not finish its request or take the end of its response. A stream may
   * pause for as long as its client likes, unless others need its memory.
   */
  void sweep() {
    boolean owes = isAwaitingRequest || isClosed;
    stalledSweeps = owes || unsentBytes > 0 ? stalledSweeps + 1 : 0;
    if (stalledSweeps <= HttpConnection.STALLED_SWEEPS_IN_SHORTAGE) {
      return;
    }
    String what = isAwaitingRequest ? "sending" : "reading";
    if (isBrokenOff) {
      connection.drop(Drop.STALLED, "it reads nothing from its connection");
    } else if (owes && stalledSweeps > HttpConnection.STALLED_SWEEPS_MAX) {
      load.log(Drop.STALLED, channel(), "it has stopped " + what);
      breakOff();
    } else if (memory.isNeededByOthers()) {
      load.log(Drop.STALLED, channel(), "it has stopped " + what + ", and others need its memory");
      breakOff();
    }
  }

  void open(HttpServer.Handler handler) {
    connection.addExchanges(1);
    if (!memory.open(this)) {
      refuse(handler);
    } else if (!load.isWithinRate()) {
      load.log(Drop.RATE, channel(), method() + " " + uri().split("\\?", 2)[0]);
      refuse(handler);
    } else {
      Listener opened = handler.open(this);
      if (isClosed) {
        opened.onClose();
      } else {
        listener = opened;
      }
    }
  }

  /** Refusals that a client does not read would pile up too. */
  private void refuse(HttpServer.Handler handler) {
    handler.refuse(this);
    if (!channel().isWritable() && !load.open.hasRoomFor(-load.open.bytesMax() / 4)) {
      connection.drop(Drop.STALLED, "it goes on sending requests, and reads no refusal");
    }
  }

  Listener listener() {
    return listener;
  }

  /** True once nothing more will be written. */
  boolean hasEnded() {
    return isClosed && rest == null;
  }

  boolean isClosed() {
    return isClosed;
  }

  private void closed() {
    if (!isClosed) {
      isClosed = true;
      isAwaitingRequest = false;
      Listener last = listener;
      listener = Listener.NONE;
      last.onClose();
    }
  }

  /** Returns its memory, because the connection is done with it or the client has gone. */
  void release() {
    if (memory.release()) {
      connection.addExchanges(-1);
      dropRest();
      closed();
    }
  }
}
