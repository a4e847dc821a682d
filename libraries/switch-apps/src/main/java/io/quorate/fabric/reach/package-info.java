/**
 * Which hosts reach which: the probes to send, their results as a matrix, and the comparison with a
 * fabric's {@code expect}. Nothing here sends a packet; the simulator and the live fabric do.
 *
 * <p><b>The nearest miss.</b> For each lookup, {@code quorate path} considers the entries that
 * would have won if they had matched. The command shows the entry that differs from the packet in
 * the fewest fields.
 *
 * <p><b>Violations.</b> A simulated run of a plain network reports these violations:
 *
 * <ul>
 *   <li>{@code expect}: a probe with {@code reach: no} was answered, at any time.
 *   <li>{@code expect after healing}: a rule does not hold after the faults have ended.
 *   <li>{@code unique addresses}: two hosts of one tenant, or of one unrouted VLAN, use one
 *       address.
 *   <li>{@code no forwarding loop}: a frame came round to the same link for the third time.
 *   <li>{@code isolation}: a host got a frame, although the host's port or the sender's port does
 *       not carry the frame's VLAN. Or a packet was routed between tenants, or from or into a VLAN
 *       without a gateway.
 *   <li>{@code no needless flooding}: packets between two hosts were flooded to a third host five
 *       times in a row, although the intended receiver answered each time and no fault was active.
 *   <li>{@code no app fails}: an app threw an exception, or its entries cannot be installed.
 *   <li>{@code tables converge}: after healing, a switch's entries differ from what the apps want.
 * </ul>
 *
 * <p>A user's flows or apps may mirror or flood on purpose. So if the fabric has such flows or
 * apps, {@code isolation} and {@code no needless flooding} are only warnings. {@code isolation}
 * remains a violation if {@code expect} forbids traffic between the sender and the host that got
 * the frame.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.reach;

import org.jspecify.annotations.NullMarked;
