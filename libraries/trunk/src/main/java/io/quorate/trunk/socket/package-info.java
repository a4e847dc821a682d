/**
 * Unix sockets through which the owner of a process gives it commands.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.trunk.socket;

import org.jspecify.annotations.NullMarked;
