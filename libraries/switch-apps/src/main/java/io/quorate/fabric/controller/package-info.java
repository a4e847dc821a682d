/**
 * The controller that runs a fabric's switch apps. Events go in; table updates and packet-outs come
 * out. It has no thread, clock or socket, so the simulator and the bridge to Open vSwitch drive the
 * same class. Only its {@link io.quorate.fabric.controller.Store} may do I/O.
 *
 * <p><b>Connections.</b> The apps run in one controller. The controller's connections to the
 * switches do not use the fabric's links.
 *
 * <p>Offered to programs (see docs/built-on/switch-apps.md), except for {@code UpdateOrder}, {@code
 * SharedPlan}, {@code ManagedSwitches}, {@code TableSession}, {@code TableConnection} and {@code
 * EventLoop}.
 */
@NullMarked
package io.quorate.fabric.controller;

import org.jspecify.annotations.NullMarked;
