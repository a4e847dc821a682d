package io.quorate.sim;

import io.quorate.fabric.Costs;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.switchcontrol.Coalescer;
import io.quorate.fabric.time.EventTarget;
import java.util.ArrayDeque;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for the members of one switch, if processing takes time. They are served
 * in order, and each takes effect when its time is over. Timers do not wait for them.
 */
final class MemberQueue {

  private record Waiting(int program, Frame message) {}

  final BusyTime busy = new BusyTime();

  private final Simulator simulator;
  private final SwitchNode at;
  private final long costNs;
  private final ObjIntConsumer<Frame> member;
  private final EventTarget onServed = this::served;

  /** The first is being served, unless the switch is paused. */
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** When the first message will have been served; −1 while none is being served. */
  private long servedNs = -1;

  private long overflowed;

  /** {@code member} takes each served message, and the number of its program. */
  MemberQueue(Simulator simulator, SwitchNode at, long costNs, ObjIntConsumer<Frame> member) {
    this.simulator = simulator;
    this.at = at;
    this.costNs = costNs;
    this.member = member;
  }

  /** Queues each message of a frame. */
  void add(int program, Frame frame) {
    Coalescer.split(
        frame.share(),
        message -> {
          if (waiting.size() < Costs.QUEUE_MESSAGES) {
            waiting.add(new Waiting(program, new Frame(message.clone())));
          } else {
            overflowed++;
          }
        });
    serve();
  }

  /** Begins with the next message, unless one is being served. */
  void serve() {
    if (servedNs < 0 && !waiting.isEmpty()) {
      servedNs = busy.spend(simulator.nowNs(), costNs);
      simulator.at(servedNs, onServed, servedNs, null);
    }
  }

  private void served(long dueNs, @Nullable Object payload) {
    if (dueNs != servedNs) {
      return;
    }
    servedNs = -1;
    if (at.isRunning()) {
      Waiting first = waiting.remove();
      serve();
      member.accept(first.message(), first.program());
    }
  }

  /** The process has ended. Returns how many messages are lost with it. */
  int clear() {
    int lost = waiting.size();
    waiting.clear();
    servedNs = -1;
    return lost;
  }

  /** Messages that found the queue full. */
  long overflowed() {
    return overflowed;
  }
}
