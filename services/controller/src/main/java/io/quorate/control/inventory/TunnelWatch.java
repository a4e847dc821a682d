package io.quorate.control.inventory;

import io.quorate.base.json.JsonKey;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.fabric.packet.Ipv4Address;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;

/**
 * Internal: how BFD watches the tunnels of one switch. A witness is another switch with which it
 * has a session that is up. While it has witnesses, its flows contain a guard: they send nothing
 * for a router into a physical network unless one of these sessions is up.
 *
 * @param addresses the tunnel addresses with which it should have sessions
 * @param witnesses the switches that its guard should name
 * @param possibleWitnesses all that its guard may name, until it has confirmed the last change
 * @param guarded true if it has a guard, whichever change it has applied last
 * @param isolated true if there are other switches, and it reaches none
 * @param ticket its {@link Ownership#waited} once it has confirmed the last change
 */
public record TunnelWatch(
    List<String> addresses,
    List<String> witnesses,
    @JsonKey("possible_witnesses") List<String> possibleWitnesses,
    boolean guarded,
    boolean isolated,
    Standing standing,
    long ticket) {

  /** What the other switches make of it. */
  public enum Standing {
    MEMBER,
    /** No witness hears it any more, so they are told to end their sessions with it. */
    SHUNNED,
    /** They have done so, and its guard has had the time to close. */
    FENCED
  }

  public static final String PREFIX = "watches/";

  /** Under {@code true} are the switches that are isolated. */
  public static final Index BY_ISOLATED = Index.of("watches", "isolated");

  /** Between two packets of a session. */
  public static final Duration INTERVAL = Duration.ofMillis(300);

  /** A session is down after so many intervals without a packet. */
  public static final int MISSES = 6;

  private static final String PORT_PREFIX = "qbfd-";

  private static final TunnelWatch NONE =
      new TunnelWatch(List.of(), List.of(), List.of(), false, false, Standing.MEMBER, 0);

  public static String key(String switchName) {
    return PREFIX + switchName;
  }

  /** A switch that is not watched has no sessions, and is a member. */
  public static TunnelWatch of(RecordSet records, String switchName) {
    return records.find(TunnelWatch.class, key(switchName)).orElse(NONE);
  }

  /** The name of the interface that runs the session with a tunnel address. */
  public static String portName(String address) {
    return PORT_PREFIX + HexFormat.of().toHexDigits(Ipv4Address.parse(address));
  }

  public static boolean isPortName(String interfaceName) {
    return interfaceName.startsWith(PORT_PREFIX);
  }

  public boolean isMember() {
    return standing == Standing.MEMBER;
  }
}
