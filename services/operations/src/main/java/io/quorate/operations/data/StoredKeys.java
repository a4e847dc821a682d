package io.quorate.operations.data;

import io.quorate.base.file.Units;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Service;
import io.quorate.fabric.Switch;
import io.quorate.fabric.Tenant;
import io.quorate.paxos.Lease;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Lists the settings of a fabric file that must not change once the fabric has stored data. Other
 * settings may change between two starts: links, timeouts, batches, flows, and further clients.
 */
public final class StoredKeys {
  private StoredKeys() {}

  /**
   * Compares a new fabric file with the stored file, and names the first changed setting that makes
   * the stored data unusable. Empty if the data is still usable.
   */
  public static Optional<String> firstChanged(Fabric stored, Fabric changed) {
    Map<String, Object> now = of(changed);
    return of(stored).entrySet().stream()
        .filter(each -> !each.getValue().equals(now.get(each.getKey())))
        .map(Map.Entry::getKey)
        .findFirst();
  }

  private static Map<String, Object> of(Fabric fabric) {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("fabric", fabric.name());
    keys.put("mtu", fabric.mtuBytes());
    keys.put("switches", fabric.switches().stream().map(Switch::name).toList());
    keys.put("service", fabric.services().size());
    keys.put("service: ip", ofServices(fabric, Service::ipv4));
    keys.put("service: port", ofServices(fabric, Service::udpPort));
    keys.put("service: delivery", ofServices(fabric, Service::delivery));
    keys.put("service: machine", ofServices(fabric, Service::machine));
    keys.put("service: agree", ofServices(fabric, Service::agree));
    keys.put("paxos: group", ofGroups(fabric, PaxosGroup::id));
    keys.put("paxos: members", ofGroups(fabric, PaxosGroup::members));
    keys.put("paxos: phase1 or phase2", ofGroups(fabric, PaxosGroup::quorums));
    keys.put("paxos: acceptors or learners", ofGroups(fabric, PaxosGroup::roles));
    keys.put("paxos: window", ofGroups(fabric, PaxosGroup::windowSlots));
    keys.put("paxos: sessions", ofGroups(fabric, group -> group.limits().sessionsMax()));
    keys.put("paxos: durability", ofGroups(fabric, PaxosGroup::durability));
    for (Tenant each : fabric.services()) {
      Lease lease = each.group().reads().lease();
      if (lease.isOn()) {
        // The default has changed, so the stored value may be in no file of the user's.
        keys.put("paxos: drift: " + Units.probability(lease.driftPpm() / 1e6), true);
      }
    }
    keys.put("paxos: reads", ofGroups(fabric, PaxosGroup::reads));
    List<String> servers = new ArrayList<>();
    for (Host each : fabric.hosts()) {
      if (each.role() == Host.Role.CLIENT) {
        // A client's IP address must stay the same, because the recorded replies depend on it.
        keys.put("hosts: the client with the ip " + each.ip(), each.attachedTo());
      } else if (fabric.perService().stream().anyMatch(service -> service.serves(each))) {
        keys.put("hosts: " + each.name(), List.of(each.attachedTo(), each.group()));
        keys.put("hosts: the ip of " + each.name() + ", which was " + each.ip(), each.ipv4());
        servers.add(each.name());
      }
    }
    keys.put("hosts: service-host", servers);
    return keys;
  }

  private static List<Object> ofServices(Fabric fabric, Function<Service, Object> key) {
    return fabric.services().stream().map(Tenant::service).map(key).toList();
  }

  private static List<Object> ofGroups(Fabric fabric, Function<PaxosGroup, Object> key) {
    return fabric.services().stream().map(Tenant::group).map(key).toList();
  }
}
