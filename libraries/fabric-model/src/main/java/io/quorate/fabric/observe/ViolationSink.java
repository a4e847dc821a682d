package io.quorate.fabric.observe;

import io.quorate.fabric.breach.Breach;

/** Receives the violations that observers find. */
@FunctionalInterface
public interface ViolationSink {

  void violation(Breach breach);
}
