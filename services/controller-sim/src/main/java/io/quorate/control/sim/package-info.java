/**
 * The whole controller in the simulator. Start at {@code ControlDeployment}, which puts the shipped
 * core, API and apps into {@code ControllerMachine}s, between a store of real nodes and {@code
 * BridgeMachine}s with real flow tables. {@code TenantRequests} and {@code Guests} are the load.
 * The checks read the store's {@code CommitLog} and the wires, never a controller's state; {@code
 * ControlInvariant} lists them.
 *
 * <p>Internal: no clock, thread or socket may enter.
 */
@NullMarked
package io.quorate.control.sim;

import org.jspecify.annotations.NullMarked;
