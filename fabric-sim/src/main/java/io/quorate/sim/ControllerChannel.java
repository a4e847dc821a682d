package io.quorate.sim;

import io.quorate.fabric.link.LatencyDraw;
import java.util.ArrayDeque;

/**
 * The connection between one switch and the controller. As on TCP, messages arrive in order, and
 * those in flight are lost when the connection closes.
 */
final class ControllerChannel {

  /** Messages in flight above which the switch drops packet-ins. */
  private static final int BACKLOG_MAX = 4096;

  private final Simulator simulator;
  private final SwitchNode node;
  private final LatencyDraw latency;

  /** The work of a paused switch: messages that it has yet to send or to handle. */
  private final ArrayDeque<Runnable> held = new ArrayDeque<>();

  private long extraNs;
  private long lastAtControllerNs;
  private long lastAtSwitchNs;
  private int connection;
  private int inFlight;
  private boolean open;

  ControllerChannel(Simulator simulator, SwitchNode node, LatencyDraw latency) {
    this.simulator = simulator;
    this.node = node;
    this.latency = latency;
  }

  void open() {
    open = true;
  }

  void close() {
    open = false;
    connection++;
    inFlight = 0;
    lastAtControllerNs = 0;
    lastAtSwitchNs = 0;
    held.clear();
  }

  boolean isOpen() {
    return open;
  }

  boolean isIdle() {
    return open && inFlight == 0 && held.isEmpty();
  }

  boolean isCongested() {
    return inFlight >= BACKLOG_MAX;
  }

  void delay(long changeNs) {
    extraNs += changeNs;
  }

  void toController(Runnable onArrival) {
    if (open) {
      atSwitch(() -> lastAtControllerNs = send(lastAtControllerNs, onArrival));
    }
  }

  void toSwitch(Runnable onArrival) {
    if (open) {
      lastAtSwitchNs = send(lastAtSwitchNs, () -> atSwitch(onArrival));
    }
  }

  /** Does the work that was held while the switch was paused. */
  void resume() {
    while (!held.isEmpty()) {
      held.remove().run();
    }
  }

  private void atSwitch(Runnable work) {
    if (node.isRunning()) {
      work.run();
    } else {
      held.add(work);
    }
  }

  /** Returns the time of arrival. */
  private long send(long notBeforeNs, Runnable onArrival) {
    long arrivalNs = Math.max(notBeforeNs, simulator.nowNs() + latency.nextNs() + extraNs);
    int sentOn = connection;
    inFlight++;
    simulator.at(
        arrivalNs,
        () -> {
          if (sentOn == connection) {
            inFlight--;
            onArrival.run();
          }
        });
    return arrivalNs;
  }
}
