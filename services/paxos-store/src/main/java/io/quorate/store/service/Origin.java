package io.quorate.store.service;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.quorate.store.access.Access;
import io.quorate.store.access.Token;
import io.quorate.store.http.ServerTls;
import io.quorate.store.proto.Caller;
import io.quorate.store.rpc.RpcCall;
import io.quorate.store.status.Code;
import java.time.Instant;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Where a request comes from.
 *
 * @param executor completes its future
 * @param hasGone whether nobody waits for the answer any more
 */
public record Origin(Caller caller, Executor executor, BooleanSupplier hasGone) {

  private static final AsciiString TOKEN = AsciiString.cached("token");
  private static final String BEARER = "Bearer ";

  /** No member accepts it, so that the caller gets the usual error and authenticates again. */
  private static final String UNUSABLE_TOKEN = "-";

  /** A caller that waits for as long as it takes. */
  public Origin(Caller caller, Executor executor) {
    this(caller, executor, () -> false);
  }

  /** The member's own process. */
  public static Origin local(Executor executor) {
    return new Origin(Access.LOCAL, executor);
  }

  static Origin of(RpcCall call) {
    String token = call.metadata(TOKEN);
    token = token != null ? token : call.metadata(HttpHeaderNames.AUTHORIZATION);
    Caller.Builder caller = Caller.newBuilder();
    if (token == null || token.isEmpty()) {
      caller.setCertificateName(ServerTls.clientName(call.channel()));
    } else {
      caller.setToken(
          unexpired(token.startsWith(BEARER) ? token.substring(BEARER.length()) : token));
    }
    return new Origin(caller.build(), call.executor(), call::isEnded);
  }

  /** Skips slow work that has waited in a queue for longer than its caller has. */
  <T> T ifWaiting(Supplier<T> work) {
    if (hasGone.getAsBoolean()) {
      throw Code.CANCELLED.with("the call was cancelled");
    }
    return work.get();
  }

  private static String unexpired(String text) {
    Token token = Token.parse(text);
    return token != null && token.expiresAt() > Instant.now().getEpochSecond()
        ? text
        : UNUSABLE_TOKEN;
  }
}
