package io.quorate.simulations.control;

import io.quorate.control.store.ControlStore.Commit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** After each commit: no two records hold one address or one segment. */
final class AddressCheck {
  private final RunScope scope;
  private final CommitLog log;

  AddressCheck(RunScope scope, CommitLog log) {
    this.scope = scope;
    this.log = log;
  }

  void committed(Commit commit) {
    check(commit, "ports", this::ofPort);
    check(commit, "floatingips", each -> List.of("address " + each.text("floating_ip_address")));
    check(commit, "networks", AddressCheck::ofNetwork);
  }

  private List<String> ofPort(StoredObject port) {
    String id = port.text("network_id");
    String network = log.find("networks", id).map(StoredObject::toString).orElse(id);
    return Stream.concat(
            Stream.of(port.text("mac_address")),
            port.objects("fixed_ips").stream().map(ip -> ip.text("ip_address")))
        .map(address -> "address " + address + " in network " + network)
        .toList();
  }

  private static List<String> ofNetwork(StoredObject network) {
    String segment = network.text("provider:segmentation_id");
    return segment.isEmpty()
        ? List.of()
        : List.of(network.text("provider:network_type") + " segment " + segment);
  }

  private void check(Commit commit, String collection, Function<StoredObject, List<String>> held) {
    if (log.written(commit, collection).isEmpty()) {
      return;
    }
    Map<String, StoredObject> holders = new TreeMap<>();
    for (StoredObject each : log.all(collection)) {
      for (String address : held.apply(each)) {
        StoredObject other = holders.put(address, each);
        if (other != null) {
          scope.violated(
              ControlInvariant.ADDRESSES_UNIQUE,
              "the %s %s and %s both have %s",
              collection,
              other,
              each,
              address);
        }
      }
    }
  }
}
