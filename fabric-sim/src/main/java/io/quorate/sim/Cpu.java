package io.quorate.sim;

import io.quorate.fabric.Costs;

/**
 * The time of a member, of a server, or of both on one host. It does one thing at a time, and
 * finishes what one message has caused before it goes on with receiving the next.
 */
final class Cpu {

  final Costs.PerMessage cost;

  long received;
  long sent;

  /** Of the sent messages, those to clients. */
  long replies;

  private final Simulator simulator;
  private long busyNs;

  /** The latest stretch of work without a break. */
  private long sinceNs;

  private long untilNs = -1;

  /** When all work but the receiving is done. */
  private long freeNs;

  /** When the message that is being received takes effect; −1 if there is none. */
  private long receivedNs = -1;

  Cpu(Simulator simulator, Costs.PerMessage cost) {
    this.simulator = simulator;
    this.cost = cost;
  }

  /** Begins to receive a message. {@link #receivedNs} says when that is done. */
  void beginReceiving() {
    receivedNs = Math.max(simulator.nowNs(), freeNs) + cost.receiveNs();
    count(cost.receiveNs(), receivedNs);
  }

  /** Later work postpones it. */
  long receivedNs() {
    return receivedNs;
  }

  void endReceiving() {
    receivedNs = -1;
  }

  /** Adds work that goes before all receiving, and returns when it is done. */
  long spend(long ns) {
    freeNs = Math.max(simulator.nowNs(), freeNs) + ns;
    receivedNs += receivedNs < 0 ? 0 : ns;
    count(ns, Math.max(freeNs, receivedNs));
    return freeNs;
  }

  private void count(long ns, long endNs) {
    if (ns > 0) {
      busyNs += ns;
      sinceNs = simulator.nowNs() > untilNs ? simulator.nowNs() : sinceNs;
      untilNs = endNs;
    }
  }

  /** The process has ended, and its work with it. */
  void clear() {
    receivedNs = -1;
    freeNs = 0;
  }

  /** How long it has been busy without a break; zero during one. */
  long unbrokenNs() {
    return simulator.nowNs() > untilNs ? 0 : untilNs - sinceNs;
  }

  NodeWork work(String node) {
    return new NodeWork(node, received, sent, replies, busyNs);
  }
}
