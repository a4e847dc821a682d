package io.quorate.control.neutron;

import static io.quorate.control.inventory.PortRecord.FIXED_IPS;
import static io.quorate.control.resource.Attribute.chosen;
import static io.quorate.control.resource.Attribute.constant;
import static io.quorate.control.resource.Attribute.derived;
import static io.quorate.control.resource.Attribute.optional;
import static io.quorate.control.resource.Attribute.required;
import static io.quorate.control.resource.ValueType.FLAG;
import static io.quorate.control.resource.ValueType.ID;
import static io.quorate.control.resource.ValueType.TEXT;

import io.quorate.base.json.JsonText;
import io.quorate.control.inventory.PortRecord;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.MemberRequest;
import io.quorate.control.resource.ResourceChange;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Routers and their gateways. {@link RouterInterfaces} and {@link ExtraRoutes} have the rest. */
final class RouterResource {

  static final String GATEWAY = "external_gateway_info";
  private static final String EXTERNAL_IPS = "external_fixed_ips";

  static final Index BY_EXTERNAL_NETWORK =
      new Index(
          "routers",
          "neutron-external",
          router -> externalNetwork(AttributeMap.from(router)).stream().toList());

  /** Clients remove a gateway by null or by an empty object. */
  private static final ValueType GATEWAY_TYPE =
      ValueType.object(
              required("network_id", ID, "An external network."),
              optional("enable_snat", FLAG, true, "Whether hosts go out by the gateway's address."),
              chosen(
                  EXTERNAL_IPS,
                  ValueType.listOf(NeutronValues.FIXED_IP, 1),
                  "By default the next free address."))
          .orNull()
          .after(given -> given instanceof Map<?, ?> map && map.isEmpty() ? null : given);

  static final ResourceType TYPE =
      ResourceType.of(
              "router",
              NeutronValues.NAME,
              NeutronValues.ADMIN_STATE,
              optional(GATEWAY, GATEWAY_TYPE, null, "Its way out; null for none.").editable(),
              optional(ExtraRoutes.ROUTES, ExtraRoutes.LIST, List.of(), "One for a destination.")
                  .editable(),
              derived(
                  "status",
                  NeutronValues.STATUS,
                  (_, router) -> NeutronValues.activeIf(router.flag("admin_state_up")),
                  "Follows admin_state_up."),
              derived(
                  "quorate:switch",
                  TEXT.orNull(),
                  (records, router) -> gatewaySwitch(records, router.id()),
                  "Where its gateway is."),
              constant("distributed", true).forAdministrators(),
              constant("ha", false).forAdministrators(),
              constant("availability_zone_hints", List.of()),
              Allocation.NUMBER)
          .forMembers(10)
          .onMemberWrite(RouterResource::admit)
          .onWrite(RouterResource::write)
          .onWrite(ExtraRoutes::check)
          .onDelete(RouterResource::delete)
          .with(RouterInterfaces.actions())
          .with(ExtraRoutes.actions())
          .onMemberAction(RouterInterfaces.ADD, RouterInterfaces::admit);

  private RouterResource() {}

  static @Nullable String gatewaySwitch(RecordSet records, String routerId) {
    String json = records.get("gateways/" + routerId);
    if (json == null) {
      return null;
    }
    AttributeMap choice =
        AttributeMap.from((Map<?, ?>) Objects.requireNonNull(JsonText.parse(json)));
    return choice.has("leaving") || choice.text("switch").isEmpty() ? null : choice.text("switch");
  }

  static Optional<String> externalNetwork(AttributeMap router) {
    return router.has(GATEWAY)
        ? Optional.of(router.object(GATEWAY).text("network_id"))
        : Optional.empty();
  }

  static Stream<AttributeMap> withGatewayOn(RecordSet records, String networkId) {
    return TYPE.under(records, BY_EXTERNAL_NETWORK, networkId);
  }

  private static void admit(MemberRequest request) {
    if (!request.changes().has(GATEWAY)) {
      return;
    }
    AttributeMap gateway = request.changes().object(GATEWAY);
    request.get(NetworkResource.TYPE, gateway.text("network_id"));
    AttributeMap old =
        request.before().has(GATEWAY) ? request.before().object(GATEWAY) : new AttributeMap();
    boolean stays = gateway.text("network_id").equals(old.get("network_id"));
    if (!gateway.flag("enable_snat") && !(stays && !old.flag("enable_snat"))) {
      throw ApiException.forbidden("only an administrator may set enable_snat");
    }
    if (gateway.has(EXTERNAL_IPS)
        && !gateway.objects(EXTERNAL_IPS).isEmpty()
        && !gateway.objects(EXTERNAL_IPS).equals(old.get(EXTERNAL_IPS))) {
      throw ApiException.forbidden("only an administrator may set " + EXTERNAL_IPS);
    }
  }

  private static void write(Edit edit, ResourceChange change) {
    Allocation.number(edit, TYPE, change);
    AttributeMap router = change.next();
    if (!change.changes(GATEWAY)) {
      return;
    }
    Optional<String> network = externalNetwork(router);
    if (!network.equals(externalNetwork(change.before()))) {
      removeGateway(edit, router);
    }
    if (network.isPresent()) {
      AttributeMap gateway = router.object(GATEWAY);
      List<AttributeMap> wanted =
          gateway.has(EXTERNAL_IPS) ? gateway.objects(EXTERNAL_IPS) : List.of();
      AttributeMap port =
          PortResource.of(edit, router, PortRecord.GATEWAY)
              .findFirst()
              .map(old -> readdress(edit, old, wanted))
              .orElseGet(() -> addGateway(edit, router, network.get(), wanted));
      router.put(GATEWAY, gateway.with(EXTERNAL_IPS, port.get(FIXED_IPS)));
    }
  }

  private static AttributeMap addGateway(
      Edit edit, AttributeMap router, String network, List<AttributeMap> wanted) {
    NetworkResource.external(edit, network);
    RouterInterfaces.requireNoOverlap(edit, router, SubnetResource.of(edit, network));
    return PortResource.createFor(edit, router, PortRecord.GATEWAY, network, wanted);
  }

  private static AttributeMap readdress(Edit edit, AttributeMap port, List<AttributeMap> wanted) {
    if (wanted.isEmpty()) {
      return port;
    }
    AttributeMap next = AttributeMap.from(port).with(FIXED_IPS, wanted);
    PortAddresses.assign(edit, new ResourceChange(next, port, AttributeMap.of(FIXED_IPS, wanted)));
    if (!next.equals(port)) {
      PortResource.TYPE.save(edit, next);
    }
    return next;
  }

  private static void removeGateway(Edit edit, AttributeMap router) {
    Optional<String> floating =
        Allocation.holder(edit, FloatingIpResource.TYPE.index("router_id"), router.id());
    if (floating.isPresent()) {
      throw ApiException.conflict(
          "RouterExternalGatewayInUseByFloatingIp",
          "floating address " + floating.get() + " needs the gateway; disassociate it first");
    }
    PortResource.of(edit, router, PortRecord.GATEWAY)
        .forEach(port -> edit.remove(PortResource.TYPE.key(port.id())));
  }

  private static void delete(Edit edit, AttributeMap router) {
    if (PortResource.of(edit, router, PortRecord.INTERFACE).findAny().isPresent()) {
      throw ApiException.conflict(
          "RouterInUse", "router " + router.id() + " still has interfaces; remove them first");
    }
    removeGateway(edit, router);
  }
}
