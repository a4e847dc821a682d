/**
 * A controller in a real process: {@link io.quorate.control.server.ControlServer} gives the core a
 * thread, a store, switches and a web server.
 *
 * <p>Offered to programs, except for {@code ShippedModules}. See docs/built-on/controller.md.
 */
@NullMarked
package io.quorate.control.server;

import org.jspecify.annotations.NullMarked;
