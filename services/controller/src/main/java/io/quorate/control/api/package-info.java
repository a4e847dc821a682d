/**
 * The web API without sockets: a table of routes, which both answers requests and gives the OpenAPI
 * document. Start with {@link io.quorate.control.api.WebApi}.
 *
 * <p><b>Failures.</b> If a request fails with 503, the error message says whether the change may
 * have been made anyway.
 *
 * <p><b>Waiting.</b> {@code GET /v2.0/changes?after=REVISION} waits for the next change.
 *
 * <p>Internal: modules use {@code control.resource}.
 */
@NullMarked
package io.quorate.control.api;

import org.jspecify.annotations.NullMarked;
