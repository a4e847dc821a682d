/**
 * Connects the other packages into one replica, and serves its clients.
 *
 * <p>{@code Components} creates the parts, and {@code EventRouter} hands each event to them. A
 * member's message must pass {@code MessageFilter}, which lists every check on an ACCEPT; all but
 * ACCEPT and LEARN then go through {@code MessageDispatcher}. A client's request enters at {@code
 * ClientRequests}, and {@code Delivery} executes and answers it once it is chosen. {@code
 * ReadIndex} serves reads without a slot.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.paxos.replica;

import org.jspecify.annotations.NullMarked;
