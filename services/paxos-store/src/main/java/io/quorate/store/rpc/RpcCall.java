package io.quorate.store.rpc;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.util.AsciiString;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.quorate.store.http.HttpExchange;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import io.quorate.store.status.StatusException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One call of a method, as its service sees it. It belongs to its {@link #executor}. After it has
 * ended, whatever is sent is dropped.
 */
public final class RpcCall {

  /** Takes a call's requests. Any of its methods may throw the status that ends the call. */
  @FunctionalInterface
  public interface Listener<Q> {

    void onRequest(Q request);

    /** The client will send no more; it may go on reading. */
    default void onEndOfRequests() {}

    /** Follows a time in which {@link #isWritable} has returned false. */
    default void onWritable() {}
  }

  private static final Logger LOG = LoggerFactory.getLogger(RpcCall.class);

  /** A long reply keeps an old state of the store in memory, so its client must read on. */
  private static final int STALLED_SECONDS_MAX = 60;

  private static final int LONG_BYTES = 256 << 10;

  private final HttpExchange exchange;
  private final Framing framing;
  private final RpcRoutes.Method<?> method;
  private final Backlogs backlogs;
  private final Deque<Reply> replies = new ArrayDeque<>(2);
  private final List<Runnable> closeActions = new ArrayList<>();
  private Listener<Message> listener = _ -> {};
  private final UnreadBytes unread = new UnreadBytes();
  private final CallMemory memory;

  /** No reply that waits is of an older state than this. */
  private long mark;

  private boolean isInBacklogs;
  private boolean isPaused;
  private boolean isBodyComplete;
  private boolean takesRequests = true;
  private volatile boolean isEnding;
  private boolean isClosed;
  private boolean isCancelled;
  private @Nullable StatusException failure;
  private @Nullable Future<?> stall;

  RpcCall(HttpExchange exchange, Framing framing, RpcRoutes.Method<?> method, Backlogs backlogs) {
    this.backlogs = backlogs;
    this.memory = new CallMemory(exchange);
    this.mark = backlogs.mark();
    this.exchange = exchange;
    this.framing = framing;
    this.method = method;
  }

  /** Such as {@code etcdserverpb.KV.Range}. */
  public String methodName() {
    return method.descriptor().getFullName();
  }

  public MethodDescriptor descriptor() {
    return method.descriptor();
  }

  /** How it has ended; {@code CANCELLED} if the client left before that. */
  public Code outcome() {
    if (isCancelled) {
      return Code.CANCELLED;
    }
    return failure == null ? Code.OK : failure.code();
  }

  public @Nullable String metadata(AsciiString name) {
    return framing.metadata(name);
  }

  /** The connection, which other calls may share. */
  public Channel channel() {
    return exchange.channel();
  }

  public EventExecutor executor() {
    return channel().eventLoop();
  }

  /** Replies queue up without a limit, so a stream's service sends only while this is true. */
  public boolean isWritable() {
    return !isEnding && replies.isEmpty() && exchange.isWritable();
  }

  /** True while a reply waits for the client. A short one waits only for its own call's. */
  public boolean hasBacklog() {
    return !replies.isEmpty();
  }

  /** Any thread may ask. */
  public boolean isEnded() {
    return isEnding;
  }

  public void send(Reply reply) {
    if (!isEnding) {
      mark = memory.holdsReplies() ? mark : backlogs.mark();
      add(reply);
    }
  }

  /** Ends the call with success, after the replies so far. */
  public void finish() {
    end(null);
  }

  /** Sends the last reply, and ends the call with success. */
  public void finish(Reply reply) {
    if (!isEnding) {
      isEnding = true;
      takesRequests = false;
      add(reply);
    }
  }

  private void add(Reply reply) {
    if (memory.add(reply)) {
      replies.add(reply);
    } else {
      isEnding = true;
      takesRequests = false;
      failure = EtcdError.ANSWER_LOST.exception();
    }
    writeReplies();
    if (memory.holdsReplies()) {
      isInBacklogs = true;
      backlogs.add(this, mark);
    }
  }

  /** Sets the memory of a stream's watches; false if the member has not so much. */
  public boolean keep(long bytes) {
    return exchange.keep(bytes);
  }

  void abort(String reason) {
    exchange.abort(methodName() + ": " + reason);
  }

  /** Ends the call with an error, after the replies so far. */
  public void fail(Throwable error) {
    Throwable cause =
        error instanceof CompletionException e && e.getCause() != null ? e.getCause() : error;
    if (cause instanceof StatusException status) {
      end(status);
    } else {
      LOG.error("{} has failed unexpectedly", methodName(), cause);
      end(Code.INTERNAL.with("internal error: " + cause));
    }
  }

  /** Runs an action on the call's thread once a result is there. A failure ends the call. */
  public <T> void await(CompletableFuture<T> future, Consumer<T> action) {
    var _ =
        future.whenCompleteAsync(
            (result, error) ->
                guarded(error != null ? () -> fail(error) : () -> action.accept(result)),
            future.isDone() && executor().inEventLoop() ? Runnable::run : executor());
  }

  /** Runs an action when the call is over, for whatever reason. */
  public void whenClosed(Runnable action) {
    if (isClosed) {
      action.run();
    } else {
      closeActions.add(action);
    }
  }

  /** Takes no further requests while paused, which the client feels as back-pressure. */
  public void setPaused(boolean paused) {
    if (isPaused != paused && !isEnding) {
      isPaused = paused;
      exchange.setReading(!paused);
      exchange.setAwaitingRequest(false);
      if (!paused) {
        executor().execute(() -> guarded(this::readUnread));
      }
    }
  }

  HttpExchange.Listener start(Consumer<RpcCall> admission) {
    guarded(() -> {
      admission.accept(this);
      if (method.descriptor().isServerStreaming() && !keep(0)) {
        throw EtcdError.TOO_MANY_REQUESTS.exception();
      }
      setDeadline();
      listener = method.open(this);
      exchange.setAwaitingRequest(!method.descriptor().isClientStreaming());
    });
    return new Events();
  }

  private void setDeadline() {
    String timeout = exchange.header(GrpcTimeout.HEADER);
    if (timeout != null) {
      Future<?> deadline =
          executor().schedule(this::expire, GrpcTimeout.parseNs(timeout), TimeUnit.NANOSECONDS);
      whenClosed(() -> deadline.cancel(false));
    }
  }

  /** No status can follow half a reply. */
  private void expire() {
    if (replies.isEmpty()) {
      end(Code.DEADLINE_EXCEEDED.with("context deadline exceeded"));
    } else {
      abort("its deadline has passed before it has read the answer");
    }
  }

  /** A defect in one call must not take the connection's other calls with it. */
  private void guarded(Runnable action) {
    try {
      action.run();
    } catch (RuntimeException e) {
      fail(e);
    }
  }

  private void receive(ByteBuf data) {
    if (!unread.bytes().isReadable()) {
      readRequests(data);
    }
    if (takesRequests && data.isReadable()) {
      unread.add(data);
      readUnread();
    }
  }

  private void readUnread() {
    readRequests(unread.bytes());
    if (takesRequests) {
      unread.dropRead();
      holdRequests(0);
    }
  }

  private void holdRequests(long requestBytes) {
    boolean isIncomplete =
        method.descriptor().isClientStreaming()
            ? framing.isInRequest(unread.bytes())
            : takesRequests;
    exchange.setAwaitingRequest(isIncomplete && !isPaused);
    memory.holdRequests(unread.memoryBytes(), requestBytes);
  }

  private void readRequests(ByteBuf body) {
    while (takesRequests && !isPaused) {
      Message request = framing.read(body, isBodyComplete, method.prototype());
      if (request == null && !isBodyComplete) {
        return;
      }
      boolean isStream = method.descriptor().isClientStreaming();
      takesRequests = request != null && isStream;
      if (request != null) {
        if (!isStream) {
          unread.clear();
          holdRequests(framing.requestMemory());
        }
        listener.onRequest(request);
      } else if (isStream) {
        listener.onEndOfRequests();
      } else {
        throw Code.INTERNAL.with("grpc: the call has no request");
      }
    }
  }

  private void end(@Nullable StatusException status) {
    if (!isEnding) {
      isEnding = true;
      takesRequests = false;
      failure = status;
      unread.clear();
      writeReplies();
    }
  }

  private void writeReplies() {
    cancelStall();
    try {
      while (!replies.isEmpty() && exchange.isWritable()) {
        if (framing.writePiece(replies.element())) {
          written(replies.poll());
        }
      }
    } catch (StatusException e) {
      replies.clear();
      leaveBacklogs();
      isEnding = true;
      failure = e;
    }
    if (replies.isEmpty() && isEnding) {
      framing.end(failure);
    } else if (!replies.isEmpty() && (isEnding || replies.element().bytes() > LONG_BYTES)) {
      stall =
          executor()
              .schedule(
                  () -> abort("it has stopped reading"), STALLED_SECONDS_MAX, TimeUnit.SECONDS);
    }
  }

  /** The reply is null if it has ended the call. */
  private void written(@Nullable Reply reply) {
    if (replies.isEmpty()) {
      leaveBacklogs();
    } else if (reply != null) {
      memory.remove(reply);
    }
  }

  private void leaveBacklogs() {
    if (isInBacklogs) {
      isInBacklogs = false;
      backlogs.remove(this);
    }
    memory.removeReplies();
  }

  private void cancelStall() {
    if (stall != null) {
      stall.cancel(false);
      stall = null;
    }
  }

  private final class Events implements HttpExchange.Listener {
    @Override
    public void onData(ByteBuf data) {
      guarded(() -> receive(data));
    }

    @Override
    public void onEndOfRequest() {
      isBodyComplete = true;
      guarded(RpcCall.this::readUnread);
    }

    @Override
    public void onWritable() {
      writeReplies();
      if (!isEnding && replies.isEmpty()) {
        guarded(listener::onWritable);
      }
    }

    @Override
    public void onClose() {
      isCancelled = !isEnding;
      isClosed = true;
      isEnding = true;
      takesRequests = false;
      replies.clear();
      cancelStall();
      leaveBacklogs();
      unread.clear();
      memory.release();
      closeActions.forEach(Runnable::run);
    }
  }
}
