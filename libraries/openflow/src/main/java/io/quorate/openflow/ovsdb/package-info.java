/**
 * Open vSwitch's database (RFC 7047 and ovsdb-server's extensions): a local copy of the bridges,
 * ports and interfaces that is kept up to date, and transactions that wait until ovs-vswitchd has
 * applied them.
 *
 * <p>Calls block, with a timeout. Bytes from the server are untrusted: a message that is not
 * JSON-RPC, is too long or is nested too deeply closes the connection with a one-line reason.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.openflow.ovsdb;

import org.jspecify.annotations.NullMarked;
