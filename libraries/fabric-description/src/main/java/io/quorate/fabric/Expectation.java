package io.quorate.fabric;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One rule of {@code expect:}. Where two rules cover the same pair and port, the later one counts.
 *
 * @param from host names, or {@link #ALL}
 * @param to host names, dotted IPv4 addresses, or {@link #ALL}
 * @param port null for ICMP echo
 * @param reach false if no answer may come
 */
public record Expectation(
    List<String> from, List<String> to, @Nullable TransportPort port, boolean reach) {

  /** Every host; as a destination with a port, every host that listens on it. */
  public static final String ALL = "all";

  public Expectation {
    from = List.copyOf(from);
    to = List.copyOf(to);
  }
}
