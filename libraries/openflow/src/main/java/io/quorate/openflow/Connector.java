package io.quorate.openflow;

import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.handler.timeout.IdleStateHandler;
import io.quorate.openflow.peer.BackOff;
import io.quorate.openflow.peer.Sockets;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Maintains the connection to one switch: dials or accepts, handshakes, notifies listeners. */
final class Connector {
  private static final int WHOLE_FRAMES = 0xffff;
  private static final int EXTENDED_MATCHES = 2;

  private final SwitchSettings settings;
  private final Events events;
  private final @Nullable SocketAddress address;
  private final BackOff backOff;
  private final CompletableFuture<SwitchFeatures> first = new CompletableFuture<>();

  /** How often the switch may close a first connection before the caller gets an error. */
  private static final int EARLY_CLOSES_MAX = 5;

  /** Accessed on the event loop only. */
  private int closures;

  private final Object lock = new Object();
  private @Nullable OpenFlowConnection connection;
  private CompletableFuture<SwitchFeatures> next = first;
  private volatile String unreachable = "";
  private boolean closed;
  private boolean everConnected;
  private boolean cut;

  /** A connection attempt waits for the end of a cut. */
  private boolean putOff;

  private Runnable again = () -> {};

  private Connector(SwitchSettings settings, Events events, @Nullable SocketAddress address) {
    this.settings = settings;
    this.events = events;
    this.address = address;
    this.backOff =
        new BackOff(settings.backOffLeast().toMillis(), settings.backOffMost().toMillis());
  }

  static Connector dialling(SocketAddress address, SwitchSettings settings, Events events) {
    Connector connector = new Connector(settings, events, address);
    connector.dial();
    return connector;
  }

  static Connector waiting(SwitchSettings settings, Events events) {
    return new Connector(settings, events, null);
  }

  /** What is to be done after each connection but the first, on the listeners' thread. */
  void whenConnectedAgain(Runnable task) {
    synchronized (lock) {
      again = task;
    }
  }

  static ChannelHandler[] handlers(OpenFlowConnection connection, SwitchSettings settings) {
    long silenceMs = settings.silence().toMillis();
    return new ChannelHandler[] {
      new IdleStateHandler(silenceMs, 0, 0, TimeUnit.MILLISECONDS), new MessageFramer(), connection
    };
  }

  OpenFlowConnection connection() {
    synchronized (lock) {
      OpenFlowConnection now = connection;
      if (now == null) {
        throw new OpenFlowException(
            closed ? "the connection was closed" : "the switch is not connected");
      }
      return now;
    }
  }

  boolean isConnected() {
    synchronized (lock) {
      return connection != null;
    }
  }

  void awaitFirst() {
    try {
      ReplyWait.forAnswer(first, settings.timeout(), "connecting to " + address);
    } catch (OpenFlowException e) {
      throw unreachable.isEmpty()
          ? e
          : new OpenFlowException("cannot reach " + address + ": " + unreachable, e);
    }
  }

  void awaitConnected() {
    CompletableFuture<SwitchFeatures> waited;
    synchronized (lock) {
      waited = next;
    }
    ReplyWait.forAnswer(waited.copy(), settings.timeout(), "a connection"); // Others wait, too.
  }

  // ---------------------------------------------------------------- dialling

  private void dial() {
    SocketAddress to = address;
    if (to == null) {
      return;
    }
    OpenFlowConnection made = new OpenFlowConnection(settings.versions(), events::hear);
    ChannelFuture connecting =
        Sockets.connect(
            to,
            (int) settings.timeout().toMillis(),
            settings.tls(),
            () -> handlers(made, settings));
    var _ =
        connecting.addListener(done -> {
          if (!done.isSuccess()) {
            unreachable = String.valueOf(done.cause().getMessage());
            if (!settings.reconnects()) {
              first.completeExceptionally(done.cause());
            }
            dialLater();
          }
        });
    var _ = made.ended().thenAccept(this::lost);
    var _ = made.greeted().thenAccept(version -> introduce(made));
    expireGreeting(made, connecting.channel());
  }

  /** A peer that connects and says nothing must not be waited for until it is idle. */
  private void expireGreeting(OpenFlowConnection made, Channel channel) {
    var expiry =
        Sockets.loop()
            .schedule(
                () -> {
                  if (!made.greeted().isDone() && channel.isOpen()) {
                    made.close(
                        "the switch accepted the connection but sent no hello within "
                            + settings.timeout().toMillis()
                            + " ms");
                  }
                },
                settings.timeout().toMillis(),
                TimeUnit.MILLISECONDS);
    // Or it would keep a closed connection, and all that its listeners hold, in memory.
    var _ = made.greeted().whenComplete((_, _) -> expiry.cancel(false));
  }

  /**
   * Fails a first connection at once, except when the peer just closed it: Open vSwitch does that
   * while it reconfigures a bridge.
   */
  private void lost(OpenFlowException why) {
    if (settings.reconnects()
        && why instanceof ConnectionClosedException
        && closures++ < EARLY_CLOSES_MAX) {
      dialLater();
      return;
    }
    synchronized (lock) {
      next = first.isDone() ? next : new CompletableFuture<>();
    }
    first.completeExceptionally(why);
    dialLater();
  }

  private void dialLater() {
    var _ =
        Sockets.loop().schedule(this::dialUnlessClosed, backOff.nextMs(), TimeUnit.MILLISECONDS);
  }

  private void dialUnlessClosed() {
    synchronized (lock) {
      putOff = cut;
      if (closed || cut || !settings.reconnects()) {
        return;
      }
    }
    dial();
  }

  // ---------------------------------------------------------------- introductions

  /** Configures the connection and requests the switch's features. */
  static CompletableFuture<SwitchFeatures> introduction(OpenFlowConnection with) {
    List<OpenFlowMessage> wishes =
        with.version() == OpenFlowVersion.V10
            ? List.of(
                new OpenFlowMessage.FlowFormat(EXTENDED_MATCHES),
                new OpenFlowMessage.FlowModTableId(),
                new OpenFlowMessage.SetConfig(0, WHOLE_FRAMES))
            : List.of(new OpenFlowMessage.SetConfig(0, WHOLE_FRAMES));
    return with.tell(wishes)
        .thenCompose(refusals -> {
          if (!refusals.isEmpty()) {
            String error = ErrorNames.text(with.version(), refusals.getFirst().error());
            throw new OpenFlowException("the switch refused the connection settings: " + error);
          }
          return with.ask("the features request", new OpenFlowMessage.FeaturesRequest());
        })
        .thenApply(answer -> {
          if (answer instanceof OpenFlowMessage.FeaturesReply reply) {
            return reply.features();
          }
          throw new OpenFlowException("no reply to the features request");
        });
  }

  private void introduce(OpenFlowConnection with) {
    var _ =
        introduction(with)
            .whenComplete((features, failure) -> {
              if (failure == null) {
                begin(with, features);
              } else {
                with.close("the handshake failed: " + failure.getMessage());
              }
            });
  }

  /** Makes a connection the current one after its handshake. */
  void begin(OpenFlowConnection with, SwitchFeatures features) {
    OpenFlowConnection before;
    boolean repeated;
    Runnable afterwards;
    CompletableFuture<SwitchFeatures> waited;
    synchronized (lock) {
      if (closed || cut) {
        with.close(closed ? "closed" : "cut");
        return;
      }
      before = connection;
      connection = with;
      repeated = everConnected;
      everConnected = true;
      afterwards = again;
      waited = next;
    }
    backOff.reset();
    if (before != null) {
      before.close("the switch has reconnected");
    }
    var _ = with.ended().thenAccept(why -> over(with, why));
    events.tell(listener -> listener.connected(features));
    if (repeated) {
      events.run(afterwards);
    }
    waited.complete(features);
  }

  private void over(OpenFlowConnection ended, OpenFlowException why) {
    synchronized (lock) {
      if (connection != ended) {
        return;
      }
      connection = null;
      next = new CompletableFuture<>();
    }
    events.tell(listener -> listener.disconnected(String.valueOf(why.getMessage())));
  }

  /** Disconnects and suspends reconnection, or resumes it. */
  void cut(boolean on) {
    OpenFlowConnection last;
    boolean dials;
    synchronized (lock) {
      last = on ? connection : null;
      dials = !on && putOff;
      cut = on;
      putOff &= on;
    }
    if (last != null) {
      last.close("cut");
    }
    if (dials) {
      dial();
    }
  }

  void close() {
    OpenFlowConnection last;
    synchronized (lock) {
      closed = true;
      last = connection;
    }
    if (last != null) {
      last.close("closed");
    }
  }
}
