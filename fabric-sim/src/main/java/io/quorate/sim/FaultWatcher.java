package io.quorate.sim;

import io.quorate.fabric.fault.TimedFault;

/** Notified when a fault begins or ends. */
public interface FaultWatcher {

  void began(TimedFault fault);

  /** The fault ended, or everything was healed; not called for a fault that has no duration. */
  void ended(TimedFault fault);
}
