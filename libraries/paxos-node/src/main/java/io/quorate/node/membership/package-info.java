/**
 * Who belongs to a group. A member without a log finds its group by {@code Discovery}, and {@code
 * CreationGuard} keeps founders from creating it twice. The {@code Roster} is the list that the log
 * has decided, and {@code Reconfigurer} brings the replica's configuration to it.
 *
 * <p><b>Starting.</b> A node with an empty disk first asks every peer whether the group already
 * exists. So you can use the same program and the same file for the first start and for all later
 * starts.
 *
 * <p><b>Changes.</b> A new node lists a running member under {@code peers}, and calls {@code join}.
 * The members refuse the node until you call {@code add}. After that call, the members remember the
 * node's address. A change is itself replicated, so it can still take effect after the call's
 * deadline has passed. To withdraw a change, make the opposite call at the same node, such as
 * {@code remove} after {@code add}. That call may come too late, so check the list of members
 * before you change another member.
 *
 * <p><b>A lost disk.</b> A member may start with its old id and an empty directory. The group takes
 * the node's vote away, brings the node up to date, and lets the node vote again.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.membership;

import org.jspecify.annotations.NullMarked;
