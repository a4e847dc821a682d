/**
 * Starts and stops the processes of a live fabric: switches, servers and the controller.
 *
 * <p>The processes run at nice -15, because a leader that is silent for 60 ms can trigger an
 * election. On a machine with few processors, several switches share a JVM and its event loop. A
 * stalled disk then stops all those switches.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.launch;

import org.jspecify.annotations.NullMarked;
