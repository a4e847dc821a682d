package io.quorate.fabric.observe;

/** Receives the violations that observers find. */
@FunctionalInterface
public interface ViolationSink {

  /**
   * An invariant did not hold.
   *
   * @param invariant its name
   * @param what what was seen, one line for people
   */
  void violation(String invariant, String what);
}
