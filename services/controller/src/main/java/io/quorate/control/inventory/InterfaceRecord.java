package io.quorate.control.inventory;

import io.quorate.base.json.JsonKey;
import io.quorate.control.records.Index;
import java.util.List;

/**
 * An interface of a switch's bridge, as OVSDB and OpenFlow together describe it.
 *
 * @param ofport its OpenFlow port; 0 unless both agree on one
 * @param ifaceId the id or name of a logical port, from {@code external_ids}; empty if it has none
 * @param tunnel true for the VXLAN port whose flows choose endpoint and network
 * @param up true if it can carry frames
 * @param error why it cannot be used; empty if it can
 */
public record InterfaceRecord(
    @JsonKey("switch") String switchName,
    String name,
    int ofport,
    @JsonKey("iface_id") String ifaceId,
    boolean tunnel,
    boolean up,
    String error) {

  public static final String PREFIX = "interfaces/";

  /** Its ids are {@code SWITCH/NAME}. */
  public static final Index BY_IFACE_ID = Index.of("interfaces", "iface_id");

  /** The tunnel ports of a switch. */
  public static final Index TUNNELS =
      new Index(
          "interfaces",
          "tunnels",
          fields ->
              fields.get("tunnel") instanceof Boolean tunnel && tunnel
                  ? List.of(String.valueOf(fields.get("switch")))
                  : List.of());

  public static String prefix(String switchName) {
    return PREFIX + switchName + "/";
  }

  public static String key(String switchName, String name) {
    return prefix(switchName) + name;
  }
}
