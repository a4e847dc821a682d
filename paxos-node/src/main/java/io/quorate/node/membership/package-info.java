/**
 * Who belongs to a group. A member without a log finds its group by {@code Discovery}, and {@code
 * CreationGuard} keeps founders from creating it twice. The {@code Roster} is the list that the log
 * has decided, and {@code Reconfigurer} brings the replica's configuration to it.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.node.membership;

import org.jspecify.annotations.NullMarked;
