package io.quorate.openflow;

import io.quorate.openflow.SwitchListener.FlowRemoved;
import io.quorate.openflow.SwitchListener.PacketIn;
import io.quorate.openflow.SwitchListener.PortChange;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Calls listeners in order on a dedicated thread. If they fall behind, events are dropped and
 * counted, packet-ins first.
 */
final class Events {
  private static final int FRAMES_WAITING_MAX = 4096;
  private static final int WAITING_MAX = 65_536;

  private final List<SwitchListener> listeners = new CopyOnWriteArrayList<>();
  private final ThreadPoolExecutor thread;
  private final AtomicLong dropped = new AtomicLong();

  Events(String name) {
    thread =
        new ThreadPoolExecutor(
            0,
            1,
            1,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            task -> {
              Thread made = new Thread(task, name);
              made.setDaemon(true);
              return made;
            });
    thread.setCorePoolSize(1);
    thread.allowCoreThreadTimeOut(true);
  }

  void add(SwitchListener listener) {
    listeners.add(listener);
  }

  void tell(Consumer<SwitchListener> event) {
    run(() -> listeners.forEach(event));
  }

  void tellOfFrame(Consumer<SwitchListener> event) {
    if (thread.getQueue().size() >= FRAMES_WAITING_MAX) {
      dropped.incrementAndGet();
    } else {
      tell(event);
    }
  }

  /** Dispatches an asynchronous message. */
  void hear(OpenFlowMessage message) {
    switch (message) {
      case OpenFlowMessage.PacketIn(PacketIn packet) ->
          tellOfFrame(listener -> listener.packetIn(packet));
      case OpenFlowMessage.PortStatus(PortChange change, SwitchPort port) ->
          tell(listener -> listener.portChanged(change, port));
      case OpenFlowMessage.FlowRemovedEvent(FlowRemoved removed) ->
          tellOfFrame(listener -> listener.flowRemoved(removed));
      default -> {
        // An answer that came too late, or something that this version says and we need not know.
      }
    }
  }

  /** Does something on the listeners' thread. */
  void run(Runnable task) {
    if (thread.getQueue().size() >= WAITING_MAX) {
      dropped.incrementAndGet();
    } else if (!thread.isShutdown()) {
      thread.execute(task);
    }
  }

  long dropped() {
    return dropped.get();
  }

  void close() {
    thread.shutdown();
  }
}
