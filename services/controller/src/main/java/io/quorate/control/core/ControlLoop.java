package io.quorate.control.core;

import io.quorate.fabric.controller.EventLoop;
import java.util.random.RandomGenerator;

/** The one thread of a controller, real or simulated, with its clock and its log. */
public interface ControlLoop extends EventLoop {
  /** Milliseconds since 1970. */
  long nowMs();

  RandomGenerator random();
}
