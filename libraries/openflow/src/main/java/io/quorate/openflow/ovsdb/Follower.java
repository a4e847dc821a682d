package io.quorate.openflow.ovsdb;

import io.netty.channel.ChannelFuture;
import io.quorate.openflow.SwitchSettings;
import io.quorate.openflow.peer.BackOff;
import io.quorate.openflow.peer.Sockets;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a copy of the database: connects, monitors, and after each reconnection resumes from the
 * last transaction that it knows, or reloads everything if the server no longer has that one.
 */
final class Follower {
  private static final String MONITOR = "quorate";
  private static final String NO_TRANSACTION = "00000000-0000-0000-0000-000000000000";

  private final @Nullable SocketAddress address;
  private final SwitchSettings settings;
  private final BackOff backOff;
  private final CompletableFuture<@Nullable Void> first = new CompletableFuture<>();
  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /** Accessed on the connection's thread only. */
  private final List<DatabaseWatcher> watchers = new ArrayList<>();

  private final Object lock = new Object();
  private final DatabaseCopy copy = new DatabaseCopy();
  private String lastTransaction = NO_TRANSACTION;
  private @Nullable RpcConnection connection;
  private boolean closed;
  private volatile @Nullable SocketAddress peer;
  private volatile String trouble = "no answer";

  /** Without an address, it follows the one connection that it is given by {@link #open}. */
  Follower(@Nullable SocketAddress address, SwitchSettings settings) {
    this.address = address;
    this.peer = address;
    this.settings = settings;
    this.backOff =
        new BackOff(settings.backOffLeast().toMillis(), settings.backOffMost().toMillis());
  }

  // ---------------------------------------------------------------- connecting

  void connect() {
    synchronized (lock) {
      if (closed || address == null) {
        return;
      }
    }
    RpcConnection next = open();
    ChannelFuture connecting =
        Sockets.connect(
            address,
            (int) settings.timeout().toMillis(),
            settings.tls(),
            () -> next.handlers(settings.silence()));
    var _ =
        connecting.addListener(done -> {
          if (!done.isSuccess()) {
            lost(next, "cannot reach it: " + done.cause().getMessage());
          }
        });
  }

  /** A connection that is monitored as soon as it has a channel. */
  RpcConnection open() {
    RpcConnection next = new RpcConnection(this::notified);
    var _ =
        next.opened()
            .thenAccept(channel -> {
              peer = channel.remoteAddress();
              monitor(next);
            });
    var _ = next.ended().thenAccept(why -> lost(next, String.valueOf(why.getMessage())));
    return next;
  }

  /** Completes when the copy is whole for the first time; fails if that will never be. */
  CompletableFuture<@Nullable Void> first() {
    return first;
  }

  private String notConnected() {
    return "the database at " + peer + " is not connected: " + trouble;
  }

  private void lost(RpcConnection which, String why) {
    trouble = why;
    boolean again = address != null && settings.reconnects();
    boolean current;
    synchronized (lock) {
      current = connection == which;
      if (current) {
        connection = null;
      }
      closed |= !again;
      lock.notifyAll();
    }
    if (current) {
      watchers.forEach(watcher -> watcher.disconnected(why));
    }
    if (again) {
      var _ = Sockets.loop().schedule(this::connect, backOff.nextMs(), TimeUnit.MILLISECONDS);
    } else {
      first.completeExceptionally(new OvsdbException(why));
    }
  }

  /** The newest way first; older servers know RFC 7047's only. */
  private void monitor(RpcConnection with) {
    String since;
    synchronized (lock) {
      since = lastTransaction;
    }
    List<Object> parameters =
        RpcConnection.parameters(Ovsdb.DATABASE, MONITOR, OvsdbTable.requests(), since);
    var _ =
        with.call("monitor_cond_since", parameters)
            .thenAccept(answer -> monitoredSince(with, answer))
            .exceptionally(failure -> {
              if (root(failure) instanceof RpcConnection.Refused) {
                monitorPlainly(with);
              } else {
                with.close(String.valueOf(root(failure).getMessage()));
              }
              return null;
            });
  }

  private void monitoredSince(RpcConnection with, @Nullable Object answer) {
    if (!(answer instanceof List<?> parts) || parts.size() != 3) {
      throw new OvsdbException("the database answered a monitor request with '" + answer + "'");
    }
    boolean goesOn = Boolean.TRUE.equals(parts.get(0));
    begin(with, goesOn, parts.get(2), String.valueOf(parts.get(1)));
  }

  private void monitorPlainly(RpcConnection with) {
    List<Object> parameters =
        RpcConnection.parameters(Ovsdb.DATABASE, MONITOR, OvsdbTable.requests());
    var _ =
        with.call("monitor", parameters)
            .thenAccept(answer -> begin(with, false, answer, NO_TRANSACTION))
            .exceptionally(failure -> {
              with.close("the database cannot be monitored: " + root(failure).getMessage());
              return null;
            });
  }

  private void begin(
      RpcConnection with, boolean goesOn, @Nullable Object updates, String transaction) {
    DatabaseCopy.Difference difference;
    synchronized (lock) {
      if (closed) {
        with.close("closed");
        return;
      }
      lastTransaction = NO_TRANSACTION; // In case the update fails half way.
      difference = goesOn ? copy.update(updates) : copy.reload(updates);
      lastTransaction = transaction;
      connection = with;
      lock.notifyAll();
    }
    backOff.reset();
    tell(difference);
    first.complete(null);
  }

  private void notified(RpcConnection from, String method, List<?> parameters) {
    synchronized (lock) {
      if (from != connection || parameters.isEmpty() || !isOurs(parameters)) {
        return;
      }
    }
    switch (method) {
      case "update", "update2" -> update(parameters.get(1), NO_TRANSACTION);
      case "update3" -> update(parameters.get(2), String.valueOf(parameters.get(1)));
      case "monitor_canceled" -> from.close("the database has been taken out of service");
      default -> {}
    }
  }

  private void update(@Nullable Object updates, String transaction) {
    DatabaseCopy.Difference difference;
    synchronized (lock) {
      lastTransaction = NO_TRANSACTION; // In case the update fails half way.
      difference = copy.update(updates);
      lastTransaction = transaction;
      lock.notifyAll();
    }
    tell(difference);
  }

  private void tell(DatabaseCopy.Difference difference) {
    listeners.forEach(Runnable::run);
    watchers.forEach(difference::tell);
  }

  private static boolean isOurs(List<?> parameters) {
    return MONITOR.equals(parameters.getFirst()) && parameters.size() >= 2;
  }

  static Throwable root(Throwable failure) {
    Throwable cause = failure.getCause();
    return failure instanceof CompletionException && cause != null ? cause : failure;
  }

  // ---------------------------------------------------------------- using

  void listen(Runnable listener) {
    listeners.add(listener);
  }

  void watch(DatabaseWatcher watcher) {
    Sockets.loop()
        .execute(() -> {
          watchers.add(watcher);
          copy.everything().tell(watcher); // Only this thread changes the copy.
          if (!isConnected()) {
            watcher.disconnected(trouble);
          }
        });
  }

  SocketAddress peer() {
    return Objects.requireNonNull(peer);
  }

  View view() {
    synchronized (lock) {
      return copy.view();
    }
  }

  boolean isConnected() {
    synchronized (lock) {
      return connection != null;
    }
  }

  /** Waits until the copy is as wanted; false if it is not within the time. */
  boolean await(Predicate<View> wanted, Duration within) {
    long deadline = System.nanoTime() + within.toNanos();
    synchronized (lock) {
      while (!wanted.test(copy.view())) {
        if (!sleepUntil(deadline)) {
          return false;
        }
      }
      return true;
    }
  }

  /** Waits until there is a connection and the copy is whole. */
  void awaitConnected(Duration within) {
    long deadline = System.nanoTime() + within.toNanos();
    synchronized (lock) {
      while (connection == null) {
        if (closed || !sleepUntil(deadline)) {
          throw new OvsdbException(notConnected());
        }
      }
    }
  }

  /** Called with the lock held; false when the time is up. */
  @SuppressWarnings("WaitNotInLoop") // Both callers loop around it.
  private boolean sleepUntil(long deadlineNs) {
    long leftMs = (deadlineNs - System.nanoTime()) / 1_000_000;
    if (leftMs <= 0) {
      return false;
    }
    try {
      lock.wait(leftMs);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new OvsdbException("interrupted while waiting for the database", e);
    }
  }

  CompletableFuture<@Nullable Object> call(String method, List<?> parameters) {
    RpcConnection now;
    synchronized (lock) {
      now = connection;
    }
    if (now == null) {
      return CompletableFuture.failedFuture(new OvsdbException(notConnected()));
    }
    return now.call(method, parameters);
  }

  void close() {
    RpcConnection last;
    synchronized (lock) {
      closed = true;
      last = connection;
      lock.notifyAll();
    }
    if (last != null) {
      last.close("closed");
    }
  }
}
