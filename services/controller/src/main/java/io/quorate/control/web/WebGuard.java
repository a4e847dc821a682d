package io.quorate.control.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import io.quorate.control.resource.ApiException;
import io.quorate.net.http.HttpExchange;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Decides by its headers whether a request is served. Each check refuses by ApiException. */
final class WebGuard {

  private static final AsciiString AUTHORITY = AsciiString.cached(":authority");
  private static final AsciiString TOKEN = AsciiString.cached("x-auth-token");
  private static final AsciiString FETCH_SITE = AsciiString.cached("sec-fetch-site");
  private static final String BEARER = "bearer ";

  private static final Pattern HOST =
      Pattern.compile("([a-z0-9._-]{1,253}|\\[[0-9a-f:.]{2,45}])(:[0-9]{1,5})?");

  private final String scheme;
  private final List<byte[]> tokenDigests;

  WebGuard(boolean hasTls, List<String> tokens) {
    this.scheme = hasTls ? "https://" : "http://";
    this.tokenDigests = tokens.stream().map(WebGuard::digest).toList();
  }

  /**
   * The origin that the client believes it has reached. Without tokens that must be loopback by
   * name too: whoever owns any other name can point it here, and so share an origin with the API.
   */
  String origin(HttpExchange exchange) {
    String authority = exchange.isHttp2() ? header(exchange, AUTHORITY) : "";
    String host = authority.isEmpty() ? header(exchange, HttpHeaderNames.HOST) : authority;
    Matcher parts = HOST.matcher(host.toLowerCase(Locale.ROOT));
    if (!parts.matches()) {
      throw ApiException.malformed("the Host header is missing or invalid");
    }
    if (tokenDigests.isEmpty() && !isLoopback(parts.group(1))) {
      throw forbidden("without tokens, the server answers only as localhost or 127.0.0.1");
    }
    return scheme + parts.group();
  }

  private static boolean isLoopback(String host) {
    InetAddress literal = NetUtil.createInetAddressFromIpAddressString(host);
    return literal != null ? literal.isLoopbackAddress() : host.equals("localhost");
  }

  /** Browsers say where a request comes from; other clients send neither header. */
  void requireSameOrigin(HttpExchange exchange, String origin) {
    String from = exchange.header(HttpHeaderNames.ORIGIN);
    String site = header(exchange, FETCH_SITE);
    if ((from != null && !from.equalsIgnoreCase(origin)) || site.endsWith("-site")) {
      throw forbidden("requests from pages of other origins are refused");
    }
  }

  /** Digests are compared, and all of them, so that the time tells nothing about any token. */
  void requireToken(HttpExchange exchange) {
    String authorization = header(exchange, HttpHeaderNames.AUTHORIZATION);
    boolean isBearer = authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
    byte[] given =
        digest(
            isBearer ? authorization.substring(BEARER.length()).strip() : header(exchange, TOKEN));
    boolean isKnown = tokenDigests.isEmpty();
    for (byte[] each : tokenDigests) {
      isKnown |= MessageDigest.isEqual(each, given);
    }
    if (!isKnown) {
      throw new ApiException(
          401, "HTTPUnauthorized", "send a valid token, as X-Auth-Token or as a Bearer token");
    }
  }

  /** A page can send a form or plain text anywhere without asking first, but not JSON. */
  void requireJson(HttpExchange exchange) {
    String type = header(exchange, HttpHeaderNames.CONTENT_TYPE).split(";", 2)[0].strip();
    if (!type.equalsIgnoreCase("application/json")) {
      throw new ApiException(
          415, "HTTPUnsupportedMediaType", "send the body with Content-Type: application/json");
    }
  }

  static String header(HttpExchange exchange, AsciiString name) {
    return Objects.requireNonNullElse(exchange.header(name), "");
  }

  private static ApiException forbidden(String message) {
    return new ApiException(403, "HTTPForbidden", message);
  }

  private static byte[] digest(String token) {
    try {
      return MessageDigest.getInstance("SHA-256").digest(token.getBytes(UTF_8));
    } catch (NoSuchAlgorithmException e) {
      throw new AssertionError("every JVM has SHA-256", e);
    }
  }
}
