package io.quorate.openflow;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.timeout.IdleState;
import io.netty.handler.timeout.IdleStateEvent;
import java.io.IOException;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a switch. Matches replies by transaction id, answers echoes and probes a silent
 * peer. Any thread may send requests; futures complete on the connection's thread.
 */
final class OpenFlowConnection extends SimpleChannelInboundHandler<ByteBuf> {
  private static final int PENDING_MAX = 100_000;

  /**
   * A probe waits behind all that was sent before it. So one follows each so many messages, and a
   * switch that is slowly reading a large bundle does not count as silent.
   */
  private static final int MESSAGES_PER_PROBE = 512;

  private static final int ERROR_HELLO = 0;

  private final List<OpenFlowVersion> versions;
  private final Consumer<OpenFlowMessage> unasked;
  private final CompletableFuture<OpenFlowVersion> greeted = new CompletableFuture<>();
  private final CompletableFuture<OpenFlowException> ended = new CompletableFuture<>();
  private final Map<Integer, PendingRequest> pending = new HashMap<>();

  private @Nullable Channel channel;
  private volatile @Nullable SocketAddress peer;
  private @Nullable MessageCodec codec;
  private @Nullable OpenFlowException reason;
  private int lastXid;

  /** Pending parts of bundles. They have no limit, because their caller waits for them. */
  private int bundled;

  private boolean probing;

  /** {@code unasked} receives asynchronous messages on the connection's thread. */
  OpenFlowConnection(List<OpenFlowVersion> versions, Consumer<OpenFlowMessage> unasked) {
    this.versions = List.copyOf(versions);
    this.unasked = unasked;
  }

  /** Completes with the version that both speak. */
  CompletableFuture<OpenFlowVersion> greeted() {
    return greeted;
  }

  /** Completes with the reason, when the connection is over. */
  CompletableFuture<OpenFlowException> ended() {
    return ended;
  }

  OpenFlowVersion version() {
    return greeted.join();
  }

  SocketAddress peer() {
    return Objects.requireNonNull(peer);
  }

  void close(String why) {
    Channel open = channel;
    if (open != null) {
      open.eventLoop().execute(() -> end(open, new OpenFlowException(why)));
    }
  }

  // ---------------------------------------------------------------- asking

  CompletableFuture<OpenFlowMessage> ask(String what, OpenFlowMessage question) {
    CompletableFuture<OpenFlowMessage> answer = new CompletableFuture<>();
    run(answer, () -> send(question, new PendingRequest.Single(what, answer)));
    return answer;
  }

  /** Sends a multipart request and collects all parts. */
  CompletableFuture<List<Object>> askForAll(String what, OpenFlowMessage.Statistics of) {
    CompletableFuture<List<Object>> answer = new CompletableFuture<>();
    OpenFlowMessage request = new OpenFlowMessage.StatisticsRequest(of);
    run(answer, () -> send(request, new PendingRequest.Parts(what, answer)));
    return answer;
  }

  /** Sends the messages and a barrier; completes with the errors. */
  CompletableFuture<List<PendingRequest.Refusal>> tell(List<OpenFlowMessage> messages) {
    CompletableFuture<List<PendingRequest.Refusal>> answer = new CompletableFuture<>();
    run(answer, () -> tell(messages, answer));
    return answer;
  }

  private void tell(
      List<OpenFlowMessage> messages, CompletableFuture<List<PendingRequest.Refusal>> answer) {
    demandRoom(messages.size() + 1);
    List<PendingRequest.Refusal> refusals = new ArrayList<>();
    List<Integer> xids = new ArrayList<>();
    for (int i = 0; i < messages.size(); i++) {
      xids.add(send(messages.get(i), new PendingRequest.Told(i, refusals)));
    }
    CompletableFuture<OpenFlowMessage> barrier = new CompletableFuture<>();
    send(new OpenFlowMessage.BarrierRequest(), new PendingRequest.Single("a barrier", barrier));
    var _ =
        barrier.whenComplete((done, failure) -> {
          xids.forEach(pending::remove);
          if (failure == null) {
            answer.complete(refusals);
          } else {
            answer.completeExceptionally(failure);
          }
        });
  }

  /**
   * Sends the first list and a barrier, then the second list, or the third if there was an error or
   * the caller gave up. Completes with all errors; those of the first list may arrive late.
   */
  CompletableFuture<List<PendingRequest.Refusal>> tellInTwo(
      List<OpenFlowMessage> first, List<OpenFlowMessage> then, List<OpenFlowMessage> orElse) {
    CompletableFuture<List<PendingRequest.Refusal>> answer = new CompletableFuture<>();
    run(
        answer,
        () -> {
          demandRoom(1);
          bundled += first.size();
          List<PendingRequest.Refusal> refusals = new ArrayList<>();
          List<Integer> xids = new ArrayList<>();
          for (int i = 0; i < first.size(); i++) {
            xids.add(send(first.get(i), new PendingRequest.Told(i, refusals)));
          }
          var _ =
              tell(List.of())
                  .thenCompose(none -> {
                    boolean goesOn = refusals.isEmpty() && !answer.isDone();
                    List<OpenFlowMessage> next = goesOn ? then : orElse;
                    return tell(next).thenApply(later -> shifted(later, first.size()));
                  })
                  .whenComplete((later, failure) -> {
                    xids.forEach(pending::remove);
                    bundled -= first.size();
                    if (failure == null) {
                      refusals.addAll(later);
                      answer.complete(refusals);
                    } else {
                      answer.completeExceptionally(failure);
                    }
                  });
        });
    return answer;
  }

  private static List<PendingRequest.Refusal> shifted(
      List<PendingRequest.Refusal> refusals, int by) {
    return refusals.stream()
        .map(one -> new PendingRequest.Refusal(one.place() + by, one.error()))
        .toList();
  }

  /** Runs on the connection's thread, or fails the answer. */
  private void run(CompletableFuture<?> answer, Runnable task) {
    Channel open = channel;
    if (open == null) {
      answer.completeExceptionally(new OpenFlowException("not connected"));
      return;
    }
    open.eventLoop()
        .execute(() -> {
          OpenFlowException over = reason;
          try {
            if (over != null) {
              throw over;
            }
            task.run();
          } catch (OpenFlowException e) {
            answer.completeExceptionally(e);
          }
        });
  }

  /** Checked before sending, because only a barrier clears pending requests. */
  private void demandRoom(int more) {
    if (pending.size() - bundled + more > PENDING_MAX) {
      throw new OpenFlowException(
          "more than " + PENDING_MAX + " requests are waiting for the switch");
    }
  }

  private int send(OpenFlowMessage message, @Nullable PendingRequest exchange) {
    demandRoom(1);
    lastXid = lastXid == Integer.MAX_VALUE ? 1 : lastXid + 1;
    write(message, lastXid);
    if (exchange != null) {
      pending.put(lastXid, exchange);
    }
    if (lastXid % MESSAGES_PER_PROBE == 0) {
      probe();
    }
    return lastXid;
  }

  private void probe() {
    write(new OpenFlowMessage.EchoRequest(Bytes.NONE), 0);
  }

  private void write(OpenFlowMessage message, int xid) {
    Channel open = channel;
    MessageCodec speaks = codec;
    if (open == null || speaks == null) {
      throw new OpenFlowException("not connected");
    }
    ByteBuf out = open.alloc().buffer();
    boolean written = false;
    try {
      speaks.write(out, new NumberedMessage(version().wire(), xid, message));
      written = true;
    } finally {
      if (!written) {
        out.release();
      }
    }
    var _ = open.write(out);
    // The parts of a bundle leave together with the probe or barrier behind them.
    if (!(message instanceof OpenFlowMessage.BundleAdd
        || message instanceof OpenFlowMessage.BundleControl)) {
      open.flush();
    }
  }

  // ---------------------------------------------------------------- the connection

  @Override
  public void handlerAdded(ChannelHandlerContext context) {
    channel = context.channel();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    peer = context.channel().remoteAddress();
    int bitmap = 0;
    int highest = 0;
    for (OpenFlowVersion version : versions) {
      bitmap |= 1 << version.wire();
      highest = Math.max(highest, version.wire());
    }
    hello(context, highest, new OpenFlowMessage.Hello(bitmap));
  }

  private static void hello(ChannelHandlerContext context, int version, OpenFlowMessage message) {
    ByteBuf out = context.alloc().buffer();
    new MessageCodec(OpenFlowVersion.V13).write(out, new NumberedMessage(version, 0, message));
    var _ = context.writeAndFlush(out);
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, ByteBuf in) {
    MessageCodec speaks = codec;
    if (speaks == null) {
      greet(context, new MessageCodec(OpenFlowVersion.V13).read(in));
      return;
    }
    NumberedMessage envelope = speaks.read(in);
    boolean mine = envelope.version() == version().wire();
    if (!mine && !(envelope.message() instanceof OpenFlowMessage.Hello)) {
      throw new MalformedMessageException(
          "a message of version %s on an %s connection".formatted(envelope.version(), version()));
    }
    hear(envelope);
  }

  private void hear(NumberedMessage envelope) {
    OpenFlowMessage message = envelope.message();
    probing = false;
    switch (message) {
      case OpenFlowMessage.EchoRequest(Bytes data) ->
          write(new OpenFlowMessage.EchoReply(data), envelope.xid());
      case OpenFlowMessage.EchoReply _, OpenFlowMessage.Hello _ -> {}
      default -> {
        PendingRequest exchange = pending.get(envelope.xid());
        if (exchange == null || isUnasked(message)) {
          unasked.accept(message);
        } else if (exchange.take(message, version())) {
          pending.remove(envelope.xid());
        }
      }
    }
  }

  private static boolean isUnasked(OpenFlowMessage message) {
    return message instanceof OpenFlowMessage.PacketIn
        || message instanceof OpenFlowMessage.PortStatus
        || message instanceof OpenFlowMessage.FlowRemovedEvent;
  }

  private void greet(ChannelHandlerContext context, NumberedMessage envelope) {
    switch (envelope.message()) {
      case OpenFlowMessage.Hello(int bitmap) -> {
        OpenFlowVersion common = common(envelope.version(), bitmap);
        if (common == null) {
          hello(
              context,
              envelope.version(),
              new OpenFlowMessage.ErrorReply(ERROR_HELLO, 0, Bytes.NONE));
          throw new OpenFlowException(
              "the switch supports none of the requested OpenFlow versions (%s); add one to the"
                      .formatted(versions)
                  + " bridge's protocols column");
        }
        codec = new MessageCodec(common);
        greeted.complete(common);
      }
      case OpenFlowMessage.ErrorReply(int type, int code, Bytes _) ->
          throw new OpenFlowException(
              "the switch refused the versions %s (type %s, code %s); add one to the bridge's"
                      .formatted(versions, type, code)
                  + " protocols column");
      default -> throw new MalformedMessageException("the first message is not a hello");
    }
  }

  /** The highest version that both speak; null if there is none. */
  private @Nullable OpenFlowVersion common(int theirs, int bitmap) {
    OpenFlowVersion best = null;
    int highest = versions.stream().mapToInt(OpenFlowVersion::wire).max().orElse(0);
    for (OpenFlowVersion version : versions) {
      boolean spoken =
          bitmap == -1
              ? version.wire() == Math.min(theirs, highest)
              : (bitmap >>> version.wire() & 1) != 0;
      if (spoken && (best == null || version.wire() > best.wire())) {
        best = version;
      }
    }
    return best;
  }

  /** Probes after one idle interval and closes after the second. */
  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event instanceof IdleStateEvent idle && idle.state() == IdleState.READER_IDLE) {
      if (probing || codec == null) {
        end(context.channel(), new OpenFlowException("the switch stopped responding"));
      } else {
        probing = true;
        probe();
      }
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    end(context.channel(), new ConnectionClosedException());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    Throwable real =
        cause instanceof DecoderException && cause.getCause() != null ? cause.getCause() : cause;
    OpenFlowException why =
        switch (real) {
          case OpenFlowException told -> told;
          case IOException io -> new OpenFlowException("the connection failed: " + io.getMessage());
          default -> new OpenFlowException("the connection was closed: " + real, real);
        };
    end(context.channel(), why);
  }

  private void end(Channel of, OpenFlowException why) {
    if (reason != null) {
      return;
    }
    reason = why;
    var _ = of.close();
    List<PendingRequest> waiting = List.copyOf(pending.values());
    pending.clear();
    waiting.forEach(exchange -> exchange.fail(why));
    greeted.completeExceptionally(why);
    ended.complete(why);
  }
}
