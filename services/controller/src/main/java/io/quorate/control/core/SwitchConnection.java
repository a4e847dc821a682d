package io.quorate.control.core;

import io.quorate.fabric.controller.TableConnection;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** One switch, for as long as both its OVSDB and its OpenFlow connection last. */
public interface SwitchConnection extends TableConnection {

  /** The generation of the last role that the switch has granted; 0 if it has granted none. */
  CompletableFuture<Long> generation();

  /**
   * Asks for OpenFlow's master role, which makes any other master a slave. The result is false if
   * the switch has seen a later generation.
   */
  CompletableFuture<Boolean> becomeMaster(long generation);

  /**
   * Gives the switch a BFD session with each of these tunnel addresses, and with no other. Each is
   * an interface with the name {@link TunnelWatch#portName}, which is up while its session is.
   * Completes when the switch has carried that out.
   */
  CompletableFuture<Void> watch(List<String> addresses);

  /** Ends both connections; the switch or the driver then makes new ones. */
  void close();
}
