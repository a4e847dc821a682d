/**
 * What the simulator or a live switch must provide for its service hosts.
 *
 * <p>{@code HostOutput} has the time, the ports, and the <em>registers</em>: numbers that outlast a
 * restart of the switch. {@code HostFiles} is the disk. The {@code HostKeeper} restarts, saves and
 * loads servers. It also takes <em>looks</em>: a look reads a server's socket and its host's counts
 * of datagrams. {@code HostSetup} has the user's options.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.hosts.driver;

import org.jspecify.annotations.NullMarked;
