package io.quorate.control.core;

import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.plan.FlowBook.Entries;
import java.util.concurrent.CompletableFuture;

/**
 * One switch, for as long as both its OVSDB and its OpenFlow connection last. The switch carries
 * out the calls in their order. None blocks; futures may complete on any thread, and fail with a
 * message of one line if the switch refuses or the connection has ended.
 */
public interface SwitchConnection {

  /** The generation of the last role that the switch has granted; 0 if it has granted none. */
  CompletableFuture<Long> generation();

  /**
   * Asks for OpenFlow's master role, which makes any other master a slave. The result is false if
   * the switch has seen a later generation.
   */
  CompletableFuture<Boolean> becomeMaster(long generation);

  /** All flows, groups and meters. What {@code Entries} cannot express, the connection deletes. */
  CompletableFuture<Entries> read();

  /** Applies an update as one bundle, and completes when the switch has confirmed it. */
  CompletableFuture<Void> apply(Update update);

  void send(PacketOut packet);

  void run(Command command);

  /** Ends both connections; the switch or the driver then makes new ones. */
  void close();
}
