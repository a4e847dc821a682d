/**
 * Commands that change a running fabric: a reload, the return or replacement of a member, and the
 * rebuild of a group.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.operations.members;

import org.jspecify.annotations.NullMarked;
