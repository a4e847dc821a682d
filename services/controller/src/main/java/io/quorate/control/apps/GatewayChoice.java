package io.quorate.control.apps;

import io.quorate.base.json.JsonKey;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The gateway switch of a router that has a gateway port or a port in a physical network. {@link
 * GatewayMoves} changes it.
 *
 * @param switchName empty while no switch is available
 * @param leaving while the switch gives the router up, the ticket by which it confirms that
 */
record GatewayChoice(@JsonKey("switch") String switchName, @Nullable Long leaving) {
  static final String PREFIX = "gateways/";

  /** Its ids are those of routers. */
  static final Index BY_SWITCH = Index.of("gateways", "switch");

  /** Likewise, but only those that are leaving the switch. */
  static final Index LEAVING =
      new Index(
          "gateways",
          "leaving-switch",
          fields ->
              fields.get("leaving") == null
                  ? List.of()
                  : List.of(String.valueOf(fields.get("switch"))));

  /** Empty if the router has none, also in the middle of a move. */
  static String switchOf(RecordSet records, String routerId) {
    return records
        .find(GatewayChoice.class, PREFIX + routerId)
        .filter(choice -> choice.leaving == null)
        .map(GatewayChoice::switchName)
        .orElse("");
  }

  /** Makes the choice when a router begins to need one, and removes it when that ends. */
  @SuppressWarnings("JdkObsolete") // As in RecordSet.
  static void follow(String key, @Nullable String before, Edit edit) {
    if (key.startsWith(PortRecord.PREFIX)) {
      Stream.of(before, edit.get(key))
          .filter(Objects::nonNull)
          .flatMap(json -> RecordSet.parse(PortRecord.class, json).routerId().stream())
          .forEach(id -> update(id, edit));
    } else if (key.startsWith(SwitchRecord.PREFIX)
        && edit.under(PREFIX).isEmpty()
        && before == null) {
      // Earlier releases stored no choice while there was no switch.
      List.copyOf(edit.under(Stored.ROUTERS).keySet())
          .forEach(router -> update(router.substring(Stored.ROUTERS.length()), edit));
    }
  }

  private static void update(String routerId, Edit edit) {
    boolean needed =
        Stored.ports(edit, Stored.ROUTER_PORTS_BY_ROUTER, routerId)
            .anyMatch(port -> port.isGateway() || isPhysical(edit, port.networkId()));
    if (!needed) {
      edit.remove(PREFIX + routerId);
    } else if (edit.get(PREFIX + routerId) == null) {
      edit.put(
          PREFIX + routerId, new GatewayChoice(new GatewayMoves(edit).firstFor(routerId), null));
    }
  }

  /** Also while it is down: a new choice might overlap with the former one. */
  private static boolean isPhysical(RecordSet records, String networkId) {
    return records
        .find(Stored.NetworkFields.class, Stored.NETWORKS + networkId)
        .filter(network -> network.physicalNetwork() != null)
        .isPresent();
  }
}
