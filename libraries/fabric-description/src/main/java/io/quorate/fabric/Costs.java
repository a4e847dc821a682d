package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The simulated time that processing takes. A member or a server does one thing at a time. Each
 * time is 0 to a second.
 *
 * @param member what a member in a switch takes for a message
 * @param host what a member on a host, or a server, takes for a message
 * @param executeNs for each request, wherever the service runs
 * @param hopNs delays each frame that passes a switch; frames do not wait for each other
 * @param linkNs delays each frame on each link, in the same way
 * @param clientNs delays each answer at its client, in the same way
 */
public record Costs(
    PerMessage member, PerMessage host, long executeNs, long hopNs, long linkNs, long clientNs) {

  /** Processing takes no time. */
  public static final Costs NONE = new Costs(0, 0);

  /** The messages that a member or a server with a cost holds. A further one is dropped. */
  public static final int QUEUE_MESSAGES = 4_096;

  static final String KEY = "cost";

  private static final long NS_MAX = 1_000_000_000;

  /**
   * The table {@code cost}. Only the simulator uses it. Each time is at most 1s, and 0us by
   * default.
   *
   * <dl>
   *   <dt>{@code member}
   *   <dd>What a member in a switch takes for each request or message of its group, like {@code
   *       {receive: 2us, send: 1us}}. A single time is that of receiving.
   *   <dt>{@code host}
   *   <dd>The same for a member on a host, and for a server. If it is 0, the members that a
   *       baseline has moved to hosts take the time {@code member}.
   *   <dt>{@code execute}
   *   <dd>What the service takes for each request, in a member or in a server.
   *   <dt>{@code hop}
   *   <dd>The delay of each frame that passes a switch. It does not limit the rate.
   *   <dt>{@code link}, {@code client}
   *   <dd>Such a delay on each link, and for each answer at its client. A live sweep measures these
   *       two.
   * </dl>
   */
  private static final List<String> KEYS =
      List.of("member", "host", "execute", "hop", "link", "client");

  /** The times of one message. A multicast is one send. */
  public record PerMessage(long receiveNs, long sendNs) {

    public static final PerMessage FREE = new PerMessage(0, 0);

    public PerMessage {
      Checks.within("the cost of receiving in nanoseconds", receiveNs, 0, NS_MAX);
      Checks.within("the cost of sending in nanoseconds", sendNs, 0, NS_MAX);
    }

    private static PerMessage read(@Nullable Entry given) {
      if (given == null || !given.isTable()) {
        return new PerMessage(timeNs(given), 0);
      }
      Fields fields = given.fields("the cost of a message", List.of("receive", "send"));
      return new PerMessage(timeNs(fields.get("receive")), timeNs(fields.get("send")));
    }

    private String yaml() {
      return sendNs == 0
          ? Units.time(receiveNs)
          : "{receive: %s, send: %s}".formatted(Units.time(receiveNs), Units.time(sendNs));
    }
  }

  public Costs {
    Checks.within("the cost of executing in nanoseconds", executeNs, 0, NS_MAX);
    Checks.within("the cost of a hop in nanoseconds", hopNs, 0, NS_MAX);
    Checks.within("the cost of a link in nanoseconds", linkNs, 0, NS_MAX);
    Checks.within("a client's cost in nanoseconds", clientNs, 0, NS_MAX);
  }

  /** Only receiving takes time. */
  public Costs(long memberNs, long hostNs) {
    this(new PerMessage(memberNs, 0), new PerMessage(hostNs, 0), 0, 0, 0, 0);
  }

  /** What a member pays at this place of a fabric. */
  public static PerMessage ofMember(Fabric fabric, Switch at) {
    Costs costs = fabric.costs();
    boolean isLikeSwitch = fabric.baseline().isOnHosts() && costs.host.equals(PerMessage.FREE);
    return at.isHost() && !isLikeSwitch ? costs.host : costs.member;
  }

  static Costs read(@Nullable Entry given) {
    if (given == null) {
      return NONE;
    }
    Fields fields = given.fields("a cost", KEYS);
    return new Costs(
        PerMessage.read(fields.get("member")),
        PerMessage.read(fields.get("host")),
        timeNs(fields.get("execute")),
        timeNs(fields.get("hop")),
        timeNs(fields.get("link")),
        timeNs(fields.get("client")));
  }

  private static long timeNs(@Nullable Entry given) {
    return given == null ? 0 : Units.timeNs(given, 0, NS_MAX);
  }

  /** The line of a fabric file. */
  public String yaml() {
    return "%s: {member: %s, host: %s%s%s%s%s}"
        .formatted(
            KEY,
            member.yaml(),
            host.yaml(),
            part("execute", executeNs),
            part("hop", hopNs),
            part("link", linkNs),
            part("client", clientNs));
  }

  private static String part(String key, long ns) {
    return ns == 0 ? "" : ", " + key + ": " + Units.time(ns);
  }
}
