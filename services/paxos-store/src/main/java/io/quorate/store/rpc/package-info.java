/**
 * Calls with Protocol Buffers messages, over gRPC or as JSON. {@code RpcRoutes} finds a request's
 * method, and a {@code RpcCall} carries its messages in one of the two {@code Framing}s.
 *
 * <p>Internal: it knows no particular service.
 */
@NullMarked
package io.quorate.store.rpc;

import org.jspecify.annotations.NullMarked;
