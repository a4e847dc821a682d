/**
 * The web API without sockets: a table of routes, which both answers requests and gives the OpenAPI
 * document. Start with {@link io.quorate.control.api.WebApi}.
 *
 * <p>Internal: modules use {@code control.resource}.
 */
@NullMarked
package io.quorate.control.api;

import org.jspecify.annotations.NullMarked;
