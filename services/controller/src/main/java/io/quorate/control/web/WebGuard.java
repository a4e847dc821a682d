package io.quorate.control.web;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.util.AsciiString;
import io.netty.util.NetUtil;
import io.quorate.control.access.Caller;
import io.quorate.control.resource.ApiException;
import io.quorate.store.http.HttpExchange;
import java.net.InetAddress;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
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
  private final Tokens tokens;

  WebGuard(boolean hasTls, Tokens tokens) {
    this.scheme = hasTls ? "https://" : "http://";
    this.tokens = tokens;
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
    if (!tokens.areRequired() && !isLoopback(parts.group(1))) {
      throw forbidden("without tokens, the server answers only as localhost or 127.0.0.1");
    }
    return scheme + parts.group();
  }

  static boolean isLoopback(String host) {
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

  CompletableFuture<Caller> identify(HttpExchange exchange, String path) {
    String authorization = header(exchange, HttpHeaderNames.AUTHORIZATION);
    boolean isBearer = authorization.regionMatches(true, 0, BEARER, 0, BEARER.length());
    return tokens.identify(
        isBearer ? authorization.substring(BEARER.length()).strip() : header(exchange, TOKEN),
        exchange.method(),
        path);
  }

  /**
   * A page can send a form, plain text or bytes of no type anywhere without asking first, but not
   * JSON. A browser sends Origin with any body, so one without either header is not from a page.
   */
  void requireJson(HttpExchange exchange) {
    String type = header(exchange, HttpHeaderNames.CONTENT_TYPE).split(";", 2)[0].strip();
    if (type.isEmpty()
        && exchange.header(HttpHeaderNames.ORIGIN) == null
        && exchange.header(FETCH_SITE) == null) {
      return;
    }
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
}
