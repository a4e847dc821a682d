/**
 * Sockets and reconnection, shared by the OpenFlow and OVSDB clients.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.openflow.peer;

import org.jspecify.annotations.NullMarked;
