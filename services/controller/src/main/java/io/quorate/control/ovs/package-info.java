/**
 * The real driver of switches. {@link io.quorate.control.ovs.SwitchDriver} accepts and dials OVSDB
 * and OpenFlow connections, {@code SwitchPairs} finds the two of each switch, and {@code
 * JoinedSwitch} presents them to the core as one.
 *
 * <p>All state belongs to the core's thread, apart from that of {@code TableChannel}: each switch
 * has a thread of its own for the calls that wait.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.control.ovs;

import org.jspecify.annotations.NullMarked;
