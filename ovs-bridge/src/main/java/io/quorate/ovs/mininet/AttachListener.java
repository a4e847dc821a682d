package io.quorate.ovs.mininet;

/** Whoever waits while Quorate attaches to a network and runs beside it. */
public interface AttachListener {

  /** A line of progress; from any thread. */
  void tell(String line);

  /** True ends every wait. A run that has begun is then checked. */
  boolean isCancelled();
}
