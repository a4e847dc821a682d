package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The simulated time that processing takes. Messages wait in order, and each takes this long.
 *
 * @param memberNs for each request or message of its group that a member receives; 0 to a second
 * @param hostNs for each datagram that the server on a service host receives; 0 to a second
 */
public record Costs(long memberNs, long hostNs) {

  /** Processing takes no time. */
  public static final Costs NONE = new Costs(0, 0);

  /** The messages that a member or a server with a cost holds. A further one is dropped. */
  public static final int QUEUE_MESSAGES = 4_096;

  static final String KEY = "cost";

  private static final long NS_MAX = 1_000_000_000;

  /**
   * The table {@code cost}. Only the simulator uses it.
   *
   * <dl>
   *   <dt>{@code member}
   *   <dd>The time that a member takes for each request or message of its group, at most 1s.
   *       Default: 0us.
   *   <dt>{@code host}
   *   <dd>The time that the server on a service host takes for each datagram, at most 1s. In a
   *       baseline, a member on a host takes this time too, unless it is 0. Default: 0us.
   * </dl>
   */
  private static final List<String> KEYS = List.of("member", "host");

  public Costs {
    Checks.within("a member's cost in nanoseconds", memberNs, 0, NS_MAX);
    Checks.within("a host's cost in nanoseconds", hostNs, 0, NS_MAX);
  }

  static Costs read(@Nullable Entry given) {
    if (given == null) {
      return NONE;
    }
    Fields fields = given.fields("a cost", KEYS);
    return new Costs(timeNs(fields.get("member")), timeNs(fields.get("host")));
  }

  private static long timeNs(@Nullable Entry given) {
    return given == null ? 0 : Units.timeNs(given, 0, NS_MAX);
  }
}
