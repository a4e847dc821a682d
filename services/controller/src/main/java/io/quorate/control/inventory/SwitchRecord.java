package io.quorate.control.inventory;

import io.quorate.base.json.JsonKey;

/**
 * A switch that has joined.
 *
 * @param name letters, digits and {@code _ . -}
 * @param datapathId 16 hexadecimal digits
 * @param tunnelIp its IPv4 address in the underlay; empty if it has none
 * @param lost true if no controller has reached it for so long that others take over its work
 */
public record SwitchRecord(
    String name,
    @JsonKey("datapath_id") String datapathId,
    @JsonKey("tunnel_ip") String tunnelIp,
    boolean lost) {

  public static final String PREFIX = "switches/";

  public static String key(String name) {
    return PREFIX + name;
  }

  public SwitchRecord asLost() {
    return new SwitchRecord(name, datapathId, tunnelIp, true);
  }
}
