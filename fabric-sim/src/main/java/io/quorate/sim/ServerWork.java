package io.quorate.sim;

import io.quorate.fabric.Costs;

/**
 * What the requests of a server cost.
 *
 * @param isShared true if a member has the same processor, and has received the requests already
 */
record ServerWork(Cpu cpu, boolean isShared, long executeNs) {

  static ServerWork free(Simulator simulator) {
    return new ServerWork(new Cpu(simulator, Costs.PerMessage.FREE), false, 0);
  }

  /** From the start on a request until its reply is ready. */
  long requestNs() {
    return (isShared ? 0 : cpu.cost.receiveNs()) + executeNs;
  }

  boolean isFree() {
    return executeNs == 0 && cpu.cost.equals(Costs.PerMessage.FREE);
  }

  void countRequest() {
    cpu.received += isShared ? 0 : 1;
  }

  void countReply() {
    cpu.sent++;
    cpu.replies++;
  }
}
