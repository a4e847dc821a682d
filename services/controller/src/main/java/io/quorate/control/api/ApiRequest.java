package io.quorate.control.api;

import io.quorate.control.access.Caller;
import org.jspecify.annotations.Nullable;

/**
 * A request whose sender is known.
 *
 * @param target the path and the query, percent-encoded
 * @param body JSON, or empty
 * @param ifMatch the header of that name
 * @param origin what links begin with, such as {@code http://127.0.0.1:9696}
 */
public record ApiRequest(
    String method,
    String target,
    String body,
    @Nullable String ifMatch,
    String origin,
    Caller caller) {

  public static ApiRequest of(String method, String target, String body) {
    return new ApiRequest(
        method, target, body, null, "http://127.0.0.1:9696", Caller.ADMINISTRATOR);
  }
}
