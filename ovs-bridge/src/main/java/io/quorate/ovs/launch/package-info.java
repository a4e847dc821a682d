/**
 * Starts, reloads, rebuilds and stops the processes of a live fabric: switches, servers and the
 * controller.
 *
 * <p>The processes run at nice -15, because a leader that is silent for 60 ms can trigger an
 * election. On a machine with few processors, several switches share a JVM and its event loop. A
 * stalled disk then stops all those switches.
 *
 * <p>The folder of a fabric on disk holds the members' logs, the saved states and the servers'
 * files. Only root can enter the folder, because it holds the seed. A start needs 1 MiB of free
 * space and the logs of a majority. It restores a lost common file from {@code quorate-spare}. A
 * process's log is renamed to {@code NAME.log.1} at 8 MiB.
 *
 * <p>The time of a replay is estimated from the servers' speed so far. The estimate leaves out the
 * time to load a saved state.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.launch;

import org.jspecify.annotations.NullMarked;
