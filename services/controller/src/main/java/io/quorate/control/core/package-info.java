/**
 * One controller, without thread, clock or socket: it mirrors the store, commits transactions, owns
 * switches and keeps their tables right. Start with {@link io.quorate.control.core.ControlCore}.
 *
 * <p>A request is a transaction on the {@code Mirror} of the store. {@code Committer} commits it,
 * unless another controller has committed first. {@code Lineage} detects that the store was
 * restored from a backup. A {@code SwitchSession} sends one switch its changes.
 *
 * <p>The store holds a JSON object for each resource, switch and interface, such as {@code
 * /quorate/ports/ID}, and one revision number. {@code counters/format} has the number of this
 * format, 2; a controller stops at a later one. Each controller keeps a copy of everything, current
 * by a watch, and reads it all again if the store has compacted past that.
 *
 * <p>A request runs on the copy, and its writes are committed on condition that the revision is
 * still the same; otherwise it runs again. So all requests are serializable, reads included, and no
 * address is given out twice. Requests that wait are committed together. More controllers therefore
 * add availability and switches, but no more writes a second. A commit has at most 4,000 records
 * and 1.2 MB.
 *
 * <p>Controllers commit a heartbeat every second, unless they are alone. One whose record stays the
 * same during five heartbeats of another has lost its lease. While it computes a switch's tables
 * from nothing, it has one more for every 250 ports. Clocks need not agree, and no lease ends while
 * the store is down. Each new owner of a switch gets a higher generation from the store, which it
 * presents with its OpenFlow role.
 *
 * <p><b>Failures.</b> When a controller is cut off from the store, another controller takes over. A
 * switch refuses the former owner's flows as soon as the new owner has taken OpenFlow's master
 * role. While the store is down, controllers keep their switches, and still update the flows when
 * an interface disappears or changes its port number. A controller's restart leaves correct flows
 * untouched. A running controller notices a restored store, and removes the flows of resources that
 * are not in the backup. If the store has lost its id, {@code counters/store}, the controller stops
 * instead. Do not edit records by hand.
 *
 * <p><b>Size.</b> A controller should have about half a million flows at most. With more flows, a
 * restart takes longer, and pauses for garbage collection grow. After a pause of 5 s, the switches
 * reconnect.
 *
 * <p><b>Takeover.</b> When a controller fails, another controller takes over its switches. That
 * happens at once if the switches' connections close cleanly, and otherwise after five seconds.
 *
 * <p>Internal: programs use {@code control.server}.
 */
@NullMarked
package io.quorate.control.core;

import org.jspecify.annotations.NullMarked;
