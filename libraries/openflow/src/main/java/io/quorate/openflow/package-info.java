/**
 * OpenFlow 1.0 (with Open vSwitch's Nicira extensions) and 1.3 as a controller speaks it: the codec
 * for the messages that flow tables need, one connection to a switch, and {@link
 * io.quorate.openflow.FlowSync}, which brings a switch's tables to the desired state.
 *
 * <p>Calls block, with a timeout; events are delivered on one thread per switch. Bytes from a
 * switch are untrusted: any error in them causes a {@link
 * io.quorate.openflow.MalformedMessageException}, and closes the connection.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.openflow;

import org.jspecify.annotations.NullMarked;
