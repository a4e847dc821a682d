/**
 * The servers of a live fabric's service hosts.
 *
 * <p>Start in {@code ServersMain}: one process with root's rights starts, saves and loads them for
 * the switch processes, and logs what they receive. {@code PortSockets} needs no such rights.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.ovs.server;

import org.jspecify.annotations.NullMarked;
