package io.quorate.fabric.controller;

import io.quorate.fabric.plan.FlowBook.Entries;
import java.util.concurrent.CompletableFuture;

/**
 * Internal: the tables of a real or simulated switch, which carries out the calls in their order.
 * None blocks; futures may complete on any thread, and fail with a message of one line if the
 * switch refuses or the connection has ended.
 */
public interface TableConnection {
  /**
   * All flows, groups and meters. Fails if another controller has taken the switch.
   *
   * @param expected a real switch rewrites some entries; these are given back as they are here
   */
  CompletableFuture<Entries> read(Entries expected);

  /** Applies an update as one bundle, and completes when the switch has confirmed it. */
  CompletableFuture<Void> apply(Update update);

  void send(PacketOut packet);

  void run(Command command);
}
