package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.control.access.Caller;
import io.quorate.control.resource.ApiException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Knows whose a token is: from a list, and otherwise from a Keystone. Thread-safe. */
public final class Tokens {

  /** By digest, so that the time of a search tells nothing about any token. */
  private final Map<String, Caller> listed = new HashMap<>();

  private final @Nullable Keystone keystone;

  /** Without either, everybody is an administrator. */
  public Tokens(Map<String, Caller> listed, @Nullable Keystone keystone) {
    if (!listed.keySet().stream().allMatch(Tokens::isWellFormed)) {
      throw new IllegalArgumentException("a token must be printable ASCII without spaces");
    }
    listed.forEach((token, caller) -> this.listed.put(digest(token), caller));
    this.keystone = keystone;
  }

  private static boolean isWellFormed(String token) {
    return token.matches("[!-~]+");
  }

  boolean areRequired() {
    return !listed.isEmpty() || keystone != null;
  }

  /** The caller of a request, whose path has no query. Fails with an {@link ApiException}. */
  CompletableFuture<Caller> identify(String token, String method, String path) {
    Caller known = areRequired() ? listed.get(digest(token)) : Caller.ADMINISTRATOR;
    if (known != null) {
      return CompletableFuture.completedFuture(known);
    }
    return keystone != null && isWellFormed(token)
        ? keystone.identify(token, method, path)
        : CompletableFuture.failedFuture(unknown());
  }

  static ApiException unknown() {
    return new ApiException(
        401, "HTTPUnauthorized", "send a valid token, as X-Auth-Token or as a Bearer token");
  }

  static String digest(String token) {
    try {
      return HexFormat.of()
          .formatHex(MessageDigest.getInstance("SHA-256").digest(token.getBytes(UTF_8)));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JVM has SHA-256", e);
    }
  }
}
