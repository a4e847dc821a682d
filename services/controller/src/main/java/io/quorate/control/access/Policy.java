package io.quorate.control.access;

import static io.quorate.control.neutron.NeutronModule.NETWORKS;
import static io.quorate.control.neutron.NeutronModule.PORTS;
import static io.quorate.control.neutron.NeutronModule.ROUTERS;
import static io.quorate.control.neutron.NeutronModule.SECURITY_GROUPS;
import static io.quorate.control.neutron.NeutronModule.SECURITY_GROUP_RULES;
import static io.quorate.control.neutron.NeutronModule.SUBNETS;

import io.quorate.control.inventory.Bindings;
import io.quorate.control.neutron.NeutronModule;
import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceAction;
import io.quorate.control.resource.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The resources of one type, as one caller may see and change them. What the caller may not see
 * gives 404, like what does not exist; what it may see but not change gives 403.
 */
public final class Policy {

  private static final String PROJECT = "project_id";

  private final Caller caller;
  private final ResourceType type;

  public Policy(Caller caller, ResourceType type) {
    this.caller = caller;
    this.type = type;
  }

  private Policy of(ResourceType other) {
    return new Policy(caller, other);
  }

  private boolean owns(AttributeMap resource) {
    return caller.isAdmin() || caller.project().equals(resource.get(PROJECT));
  }

  /** Its own, the parts of its own, shared and external networks, and shared networks' subnets. */
  public boolean sees(RecordSet records, AttributeMap resource) {
    if (owns(resource)) {
      return true;
    }
    if (type.equals(NETWORKS)) {
      return resource.flag("shared") || resource.flag("router:external");
    }
    return wholes(records, resource)
        .anyMatch(whole -> owns(whole) || (type.equals(SUBNETS) && whole.flag("shared")));
  }

  private Stream<AttributeMap> wholes(RecordSet records, AttributeMap part) {
    return type.parents().entrySet().stream()
        .filter(parent -> part.has(parent.getKey()))
        .flatMap(parent -> parent.getValue().find(records, part.text(parent.getKey())).stream());
  }

  /** The ids of what it {@link #sees}, found by index; empty if it sees everything. */
  public Optional<NavigableSet<String>> visibleIds(RecordSet records) {
    if (caller.isAdmin()) {
      return Optional.empty();
    }
    NavigableSet<String> ids = new TreeSet<>(ownIds(records));
    List<String> shared = records.ids(NETWORKS.index("shared"), "true");
    if (type.equals(NETWORKS)) {
      ids.addAll(shared);
      ids.addAll(records.ids(NETWORKS.index("router:external"), "true"));
    } else if (type.equals(SUBNETS)) {
      shared.forEach(network -> ids.addAll(records.ids(SUBNETS.index("network_id"), network)));
    }
    type.parents()
        .forEach(
            (attribute, parent) ->
                of(parent)
                    .ownIds(records)
                    .forEach(whole -> ids.addAll(records.ids(type.index(attribute), whole))));
    return Optional.of(ids);
  }

  private List<String> ownIds(RecordSet records) {
    return records.ids(type.index(PROJECT), caller.project());
  }

  public AttributeMap get(RecordSet records, String id) {
    return type.find(records, id)
        .filter(resource -> sees(records, resource))
        .orElseThrow(() -> type.notFound(id));
  }

  /** A resource that the caller may change. */
  public AttributeMap getOwn(RecordSet records, String id) {
    AttributeMap resource = get(records, id);
    if (!owns(resource)) {
      throw Caller.forbidden(
          type.name().replace('_', ' ') + " " + id + " belongs to another project");
    }
    return resource;
  }

  public boolean shows(String attribute) {
    return caller.isAdmin() || !MemberRules.isHidden(attribute);
  }

  /** Removes from an answer what only administrators see. */
  public AttributeMap withoutHidden(AttributeMap shown) {
    shown.keySet().removeIf(attribute -> !shows(attribute));
    return shown;
  }

  public AttributeMap show(RecordSet records, AttributeMap resource) {
    return withoutHidden(type.show(records, resource));
  }

  /** Makes what a project has from its start, such as its default security group. */
  public void prepareList(Edit edit) {
    if (type.equals(SECURITY_GROUPS) && !caller.project().isEmpty()) {
      NeutronModule.defaultGroup(edit, caller.project());
    } else {
      type.prepareList(edit);
    }
  }

  /** Creates all or none, within the quotas. */
  public List<AttributeMap> create(Edit edit, List<Map<?, ?>> requests) {
    if (!caller.isAdmin()) {
      // A long list is refused before the controller's thread has worked through it.
      Quotas.require(edit, caller, type, caller.project(), requests.size());
    }
    List<AttributeMap> created = new ArrayList<>();
    requests.forEach(
        each -> created.add(type.create(edit, admitted(edit, AttributeMap.from(each)))));
    for (String project : created.stream().map(each -> each.text(PROJECT)).distinct().toList()) {
      Quotas.require(edit, caller, type, project, 0);
      if (type.equals(SECURITY_GROUPS)) {
        Quotas.require(edit, caller, SECURITY_GROUP_RULES, project, 0);
      }
    }
    return created;
  }

  private AttributeMap admitted(Edit edit, AttributeMap request) {
    List<Object> named =
        Stream.of(PROJECT, "tenant_id").map(request::get).filter(Objects::nonNull).toList();
    if (caller.isAdmin()) {
      boolean hasProject = !named.isEmpty() || !type.parents().isEmpty();
      return hasProject || caller.project().isEmpty()
          ? request
          : request.with(PROJECT, caller.project());
    }
    if (!named.stream().allMatch(caller.project()::equals)) {
      throw ApiException.malformed("only an administrator may name another project");
    }
    admit(edit, new AttributeMap(), request);
    return request.with(PROJECT, caller.project());
  }

  public AttributeMap update(Edit edit, String id, Map<?, ?> request) {
    AttributeMap before = getOwn(edit, id);
    if (!caller.isAdmin()) {
      admit(edit, before, AttributeMap.from(request));
    }
    return type.update(edit, id, request);
  }

  private void admit(Edit edit, AttributeMap before, AttributeMap request) {
    AttributeMap changes = changes(edit, before, request);
    type.parents()
        .forEach(
            (attribute, parent) -> {
              if (changes.has(attribute)) {
                AttributeMap whole = of(parent).get(edit, changes.text(attribute));
                if (!(type.equals(PORTS) && whole.flag("shared"))) {
                  of(parent).getOwn(edit, whole.id());
                }
              }
            });
    new MemberRules(caller, edit, before, changes).check(type);
    if (type.equals(PORTS) && changes.has("name")) {
      Bindings.withhold(edit, changes.text("name"));
    }
  }

  /**
   * The values as they would be stored, without those that change nothing: clients such as
   * Terraform send defaults too.
   */
  private AttributeMap changes(RecordSet records, AttributeMap before, AttributeMap request) {
    AttributeMap changes = type.checked(request);
    for (Attribute each : type.attributes()) {
      if (changes.containsKey(each.name())
          && Objects.equals(changes.get(each.name()), each.value(records, before))) {
        changes.remove(each.name());
      }
    }
    return changes;
  }

  /** Carries out an action on a resource of the caller's. */
  public AttributeMap act(Edit edit, String id, ResourceAction action, AttributeMap request) {
    AttributeMap resource = getOwn(edit, id);
    if (!caller.isAdmin() && type.equals(ROUTERS) && action.name().equals("add_router_interface")) {
      new MemberRules(caller, edit, resource, request).checkInterface();
    }
    AttributeMap answer = action.handler().apply(edit, resource, request);
    return !caller.isAdmin() && answer.get(type.name()) instanceof Map<?, ?> shown
        ? AttributeMap.from(answer).with(type.name(), withoutHidden(AttributeMap.from(shown)))
        : answer;
  }

  /** The owner of a network may delete other projects' ports on it. */
  public void delete(Edit edit, String id) {
    AttributeMap resource = get(edit, id);
    if (wholes(edit, resource).noneMatch(this::owns)) {
      getOwn(edit, id);
    }
    if (!caller.isAdmin()
        && type.equals(SECURITY_GROUPS)
        && "default".equals(resource.get("name"))) {
      throw ApiException.conflict(
          "SecurityGroupCannotRemoveDefault", "only an administrator may delete a default group");
    }
    type.delete(edit, id);
  }
}
