package io.quorate.control.inventory;

import io.quorate.base.json.JsonKey;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The interface that has a logical port.
 *
 * @param ifaceId the port's id or name, by which the interface has asked for it
 * @param installed the OpenFlow port for which the switch has confirmed the port's flows, or 0
 */
public record Binding(
    @JsonKey("switch") String switchName,
    @JsonKey("interface") String interfaceName,
    @JsonKey("iface_id") String ifaceId,
    int installed) {

  public static final String PREFIX = "bindings/";

  /** Its ids are those of ports. */
  public static final Index BY_SWITCH = Index.of("bindings", "switch");

  /** By {@code SWITCH/NAME} of the interface. */
  public static final Index BY_INTERFACE =
      new Index(
          "bindings",
          "interface",
          fields -> List.of(fields.get("switch") + "/" + fields.get("interface")));

  public static String key(String portId) {
    return PREFIX + portId;
  }

  public Binding withInstalled(int ofport) {
    return new Binding(switchName, interfaceName, ifaceId, ofport);
  }

  /**
   * The port's number on its switch, or 0. A switch's owner sees its interfaces change before the
   * store does, so the interface may already belong to another port.
   *
   * @param store gives the value of a key, like {@code now.store()::get}
   */
  public int ofport(Function<String, @Nullable String> store) {
    String json = store.apply(InterfaceRecord.key(switchName, interfaceName));
    if (json == null) {
      return 0;
    }
    InterfaceRecord plugged = RecordSet.parse(InterfaceRecord.class, json);
    return plugged.ifaceId().equals(ifaceId) ? plugged.ofport() : 0;
  }
}
