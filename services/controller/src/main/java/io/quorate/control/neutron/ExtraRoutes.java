package io.quorate.control.neutron;

import static io.quorate.control.resource.Attribute.required;

import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceAction;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** A router's static routes. Each next hop is a host on a subnet that the router has a port in. */
final class ExtraRoutes {

  static final String ROUTES = "routes";
  static final ValueType LIST = ValueType.listOf(NeutronValues.ROUTE, 30);

  private ExtraRoutes() {}

  static List<ResourceAction> actions() {
    return List.of(
        action("add_extraroutes", "Adds routes; one that exists is no error.", List::addAll),
        action(
            "remove_extraroutes", "Removes routes; a missing one is no error.", List::removeAll));
  }

  private static ResourceAction action(
      String name, String description, BiConsumer<List<AttributeMap>, List<AttributeMap>> change) {
    ValueType shown = ValueType.described(AttributeMap.of("$ref", "#/components/schemas/router"));
    return new ResourceAction(
        name,
        description,
        ValueType.object(required("router", ValueType.object(required(ROUTES, LIST, "")), "")),
        ValueType.object(required("router", shown, "")),
        (edit, router, request) -> {
          List<AttributeMap> routes = new ArrayList<>(router.objects(ROUTES));
          change.accept(routes, request.object("router").objects(ROUTES));
          ResourceType type = RouterResource.TYPE;
          AttributeMap update = AttributeMap.of(ROUTES, routes.stream().distinct().toList());
          return AttributeMap.of("router", type.show(edit, type.update(edit, router.id(), update)));
        });
  }

  static void check(Edit edit, ResourceChange change) {
    if (change.changes(ROUTES)) {
      NeutronValues.requireDistinct(
          change.next().objects(ROUTES),
          route -> route.text("destination"),
          "InvalidRoutes",
          "multipath routes are not supported, but the destination");
      List<String> stranded = stranded(edit, change.next());
      if (!stranded.isEmpty()) {
        throw new ApiException(
            400,
            "InvalidRoutes",
            "the next hop %s is not another host on a subnet of the router"
                .formatted(stranded.getFirst()));
      }
    } else if (change.changes(RouterResource.GATEWAY)) {
      requireStillReachable(edit, change.next());
    }
  }

  /** Refuses a change of the router's ports that has cut a next hop off. */
  static void requireStillReachable(RecordSet records, AttributeMap router) {
    List<String> stranded = stranded(records, router);
    if (!stranded.isEmpty()) {
      throw ApiException.conflict(
          "RouterInterfaceInUseByRoute",
          "the router could not reach the next hop %s any more; remove its route first"
              .formatted(stranded.getFirst()));
    }
  }

  private static List<String> stranded(RecordSet records, AttributeMap router) {
    List<String> hops =
        new ArrayList<>(router.objects(ROUTES).stream().map(r -> r.text("nexthop")).toList());
    if (hops.isEmpty()) {
      return hops;
    }
    Stream.of(PortRecord.INTERFACE, PortRecord.GATEWAY)
        .flatMap(owner -> PortResource.of(records, router, owner))
        .flatMap(port -> port.objects(PortRecord.FIXED_IPS).stream())
        .forEach(own -> hops.removeIf(hop -> isNeighbour(records, own, hop)));
    return hops;
  }

  private static boolean isNeighbour(RecordSet records, AttributeMap own, String hop) {
    AttributeMap subnet = SubnetResource.TYPE.get(records, own.text(PortRecord.SUBNET));
    return !hop.equals(own.text(PortRecord.IP))
        && SubnetResource.hosts(subnet).contains(NeutronValues.number(hop));
  }
}
