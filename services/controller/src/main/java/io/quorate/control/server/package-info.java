/**
 * A controller in a real process: {@link io.quorate.control.server.ControlServer} gives the core a
 * thread, a store, switches and a web server.
 *
 * <p>A program or test runs a controller with {@code
 * ControlServer.open(ControlConfig.temporary())}.
 *
 * <p><b>Alerts.</b> The meters begin with {@code quorate_control_}. Raise an alert if {@code
 * healthy} is 0, or if {@code store_refusing} is 1. If {@code store_upkeep_failures_total} grows, a
 * compaction has failed. If {@code store_restores_total} grows, the store was restored to an older
 * state. {@code switches{status}} shows whether a switch is not {@code UP}, and {@code controllers}
 * shows whether a controller is missing.
 *
 * <p>Offered to programs. See {@code docs/built-on/controller.md}.
 */
@NullMarked
package io.quorate.control.server;

import org.jspecify.annotations.NullMarked;
