package io.quorate.bench.control;

import io.quorate.bench.control.Cloud.Vm;
import java.io.IOException;
import java.util.List;

/** Quorate or OVN, on the switches of a lab. */
interface NetworkController extends AutoCloseable {

  /**
   * Makes each switch's {@code br-int} and fills the store. No daemon of its own is left running.
   */
  void prepare(Cloud cloud) throws IOException, InterruptedException;

  /** Starts all its daemons, and returns when so many ports are reported as up. */
  void start(int ports) throws IOException, InterruptedException;

  /** One request, without starting a process. */
  void add(Vm port) throws IOException, InterruptedException;

  /** Its daemons, without those of Open vSwitch. */
  List<Long> processes() throws IOException;

  /** Ends the processes that do not end with the lab. */
  @Override
  default void close() {}
}
