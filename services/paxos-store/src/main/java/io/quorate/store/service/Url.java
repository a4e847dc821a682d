package io.quorate.store.service;

import io.quorate.trunk.config.Address;
import java.util.Locale;

/**
 * An address, and whether it is for TLS.
 *
 * @param scheme {@code http://}, {@code https://}, or empty if that is left to other settings
 */
public record Url(String scheme, Address address) {

  private static final String PLAIN = "http://";
  private static final String SECURE = "https://";

  public static Url of(Address address) {
    return new Url("", address);
  }

  /** Reads {@code host:port} with or without a scheme; throws IllegalArgumentException. */
  public static Url parse(String text) {
    String lower = text.strip().toLowerCase(Locale.ROOT);
    String scheme = lower.startsWith(SECURE) ? SECURE : lower.startsWith(PLAIN) ? PLAIN : "";
    return new Url(scheme, Address.parseUrl(text, true));
  }

  public boolean hasScheme() {
    return !scheme.isEmpty();
  }

  public boolean isPlain() {
    return scheme.equals(PLAIN);
  }

  public boolean isSecure() {
    return scheme.equals(SECURE);
  }

  /** With a scheme, if it has none. */
  public Url orElse(boolean isSecure) {
    return hasScheme() ? this : new Url(isSecure ? SECURE : PLAIN, address);
  }

  @Override
  public String toString() {
    return scheme + address;
  }
}
