package io.quorate.sim;

import io.quorate.fabric.Costs;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.switchcontrol.Coalescer;
import io.quorate.fabric.time.EventTarget;
import java.util.ArrayDeque;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The messages that wait for the members of one switch, if processing takes time. They are received
 * in order, and each takes effect when its time is over. Timers do not wait for them.
 */
final class MemberInput {

  private record Waiting(int program, Frame message) {}

  private final Simulator simulator;
  private final SwitchNode at;
  private final Cpu cpu;
  private final ObjIntConsumer<Frame> member;
  private final EventTarget onDue = this::due;

  /** The first is being received, unless the switch is paused. */
  private final ArrayDeque<Waiting> waiting = new ArrayDeque<>();

  /** Counts the starts of the process, so that an event of a former one does nothing. */
  private long start;

  private long overflowed;

  /** {@code member} takes each received message, and the number of its program. */
  MemberInput(Simulator simulator, SwitchNode at, Cpu cpu, ObjIntConsumer<Frame> member) {
    this.simulator = simulator;
    this.at = at;
    this.cpu = cpu;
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

  /** Begins with the next message, unless one is being received. */
  void serve() {
    if (cpu.receivedNs() < 0 && !waiting.isEmpty()) {
      cpu.beginReceiving();
      simulator.at(cpu.receivedNs(), onDue, start, null);
    }
  }

  private void due(long ofStart, @Nullable Object payload) {
    if (ofStart != start) {
      return;
    }
    if (cpu.receivedNs() > simulator.nowNs()) {
      simulator.at(cpu.receivedNs(), onDue, start, null);
      return;
    }
    cpu.endReceiving();
    if (at.isRunning()) {
      Waiting first = waiting.remove();
      cpu.received++;
      serve();
      member.accept(first.message(), first.program());
    }
  }

  /** The process has ended. Returns how many messages are lost with it. */
  int clear() {
    int lost = waiting.size();
    waiting.clear();
    start++;
    return lost;
  }

  /** Messages that found the queue full. */
  long overflowed() {
    return overflowed;
  }
}
