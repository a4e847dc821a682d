/**
 * An HTTP/1.1 and HTTP/2 server on one port. {@code HttpServer} gives each request to a handler as
 * an {@code HttpExchange}, which streams in both directions and with back-pressure.
 *
 * <p>Internal: it knows nothing of the store, so that other servers can use it.
 */
@NullMarked
package io.quorate.store.http;

import org.jspecify.annotations.NullMarked;
