/**
 * An HTTP/1.1 and HTTP/2 server on one port. {@code HttpServer} gives each request to a handler as
 * an {@code HttpExchange}, which streams in both directions and with back-pressure. {@code
 * ServerLoad} bounds the memory and the rate of all clients together, and {@code Connections} ends
 * those that are idle or have stalled.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.store.http;

import org.jspecify.annotations.NullMarked;
