/**
 * Unix sockets through which the owner of a process gives it commands.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.net.socket;

import org.jspecify.annotations.NullMarked;
