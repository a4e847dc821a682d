package io.quorate.node.status;

import io.quorate.node.Group;
import io.quorate.node.Registration;
import io.quorate.node.engine.GroupContext;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the user's listeners with a value that changes, on the node's thread for listeners. */
final class StatusListeners<T> {

  private static final Logger LOG = LoggerFactory.getLogger(Group.class);

  private final GroupContext group;
  private final boolean coalescing;
  private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();

  /** A listener that is {@code coalescing} gets only the latest of the values that wait for it. */
  StatusListeners(GroupContext group, boolean coalescing) {
    this.group = group;
    this.coalescing = coalescing;
  }

  Registration add(Consumer<T> listener, T current) {
    Subscription subscription = new Subscription(listener);
    subscriptions.add(subscription);
    subscription.offer(current);
    return subscription;
  }

  void tell(T value) {
    subscriptions.forEach(subscription -> subscription.offer(value));
  }

  private final class Subscription implements Registration {
    private final Consumer<T> listener;
    private final AtomicReference<@Nullable T> latest = new AtomicReference<>();
    private volatile boolean closed;

    Subscription(Consumer<T> listener) {
      this.listener = listener;
    }

    void offer(T value) {
      Executor thread = group.node().environment().listeners();
      if (!coalescing) {
        thread.execute(() -> call(value));
      } else if (latest.getAndSet(value) == null) {
        thread.execute(() -> call(Objects.requireNonNull(latest.getAndSet(null))));
      }
    }

    private void call(T value) {
      try {
        if (!closed) {
          listener.accept(value);
        }
      } catch (Throwable e) {
        LOG.warn("{}: a listener threw an exception", group, e);
      }
    }

    @Override
    public void close() {
      closed = true;
      subscriptions.remove(this);
    }
  }
}
