/**
 * Starts, reloads, rebuilds and stops the processes of a live fabric: switches, servers and the
 * controller.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.launch;

import org.jspecify.annotations.NullMarked;
