package io.quorate.control.access;

import io.quorate.control.records.Edit;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.Attribute;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.MemberRules;
import io.quorate.control.resource.ResourceAction;
import io.quorate.control.resource.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The resources of one type, as one caller may see and change them: an administrator all, and
 * others by the {@link MemberRules}.
 */
public final class Policy {

  private static final String PROJECT = "project_id";

  private final Caller caller;
  private final ResourceType type;
  private final MemberRules rules;

  public Policy(Caller caller, ResourceType type) {
    this.caller = caller;
    this.type = type;
    this.rules = new MemberRules(caller.project(), type);
  }

  public boolean sees(RecordSet records, AttributeMap resource) {
    return caller.isAdmin() || rules.sees(records, resource);
  }

  /** The ids of what it {@link #sees}; empty if it sees everything. */
  public Optional<NavigableSet<String>> visibleIds(RecordSet records) {
    return caller.isAdmin() ? Optional.empty() : Optional.of(rules.visibleIds(records));
  }

  public AttributeMap get(RecordSet records, String id) {
    return caller.isAdmin() ? type.get(records, id) : rules.get(records, id);
  }

  /** A resource that the caller may change. */
  public AttributeMap getOwn(RecordSet records, String id) {
    return caller.isAdmin() ? type.get(records, id) : rules.getOwn(records, id);
  }

  public boolean shows(Attribute attribute) {
    return caller.isAdmin() || MemberRules.shows(attribute);
  }

  private AttributeMap withoutHidden(AttributeMap shown) {
    type.attributes().stream().filter(it -> !shows(it)).forEach(it -> shown.remove(it.name()));
    return shown;
  }

  public AttributeMap show(RecordSet records, AttributeMap resource) {
    return withoutHidden(type.show(records, resource));
  }

  /**
   * Makes what a project has from its start, such as its default security group.
   *
   * @param filtered the project that the list asks for, which counts only for an administrator
   */
  public void prepareList(Edit edit, Optional<String> filtered) {
    String own = caller.project().isEmpty() ? ResourceType.DEFAULT_PROJECT : caller.project();
    type.prepareList(edit, filtered.filter(_ -> caller.isAdmin()).orElse(own));
  }

  /**
   * Creates all or none, within the quotas.
   *
   * @param types all there are, since a resource may come with parts that have a quota too
   */
  public List<AttributeMap> create(Edit edit, List<Map<?, ?>> requests, List<ResourceType> types) {
    if (!caller.isAdmin()) {
      // A long list is refused before the controller's thread has worked through it.
      Quotas.require(edit, caller, type, caller.project(), requests.size());
    }
    List<AttributeMap> created = new ArrayList<>();
    requests.forEach(
        each -> created.add(type.create(edit, admitted(edit, AttributeMap.from(each)))));
    List<ResourceType> grown =
        Stream.concat(Stream.of(type), types.stream().filter(it -> hasParts(edit, created, it)))
            .toList();
    for (String project : created.stream().map(each -> each.text(PROJECT)).distinct().toList()) {
      grown.forEach(each -> Quotas.require(edit, caller, each, project, 0));
    }
    return created;
  }

  private boolean hasParts(RecordSet records, List<AttributeMap> wholes, ResourceType parts) {
    return parts.parents().entrySet().stream()
        .filter(parent -> parent.getValue().name().equals(type.name()))
        .map(parent -> parts.index(parent.getKey()))
        .anyMatch(index -> wholes.stream().anyMatch(it -> !records.ids(index, it.id()).isEmpty()));
  }

  /** As in Neutron, what names no project is the token's, also if it is a part of another's. */
  private AttributeMap admitted(Edit edit, AttributeMap request) {
    List<Object> named =
        Stream.of(PROJECT, "tenant_id").map(request::get).filter(Objects::nonNull).toList();
    if (caller.isAdmin()) {
      return !named.isEmpty() || caller.project().isEmpty()
          ? request
          : request.with(PROJECT, caller.project());
    }
    if (!named.stream().allMatch(caller.project()::equals)) {
      throw ApiException.malformed("only an administrator may name another project");
    }
    rules.admitWrite(edit, new AttributeMap(), request);
    return request.with(PROJECT, caller.project());
  }

  public AttributeMap update(Edit edit, String id, Map<?, ?> request) {
    if (!caller.isAdmin()) {
      rules.admitWrite(edit, rules.getOwn(edit, id), AttributeMap.from(request));
    }
    return type.update(edit, id, request);
  }

  /** Carries out an action on a resource of the caller's. */
  public AttributeMap act(Edit edit, String id, ResourceAction action, AttributeMap request) {
    AttributeMap resource = getOwn(edit, id);
    if (!caller.isAdmin()) {
      rules.admitAction(edit, resource, action.name(), request);
    }
    AttributeMap answer = action.handler().apply(edit, resource, request);
    return !caller.isAdmin() && answer.get(type.name()) instanceof Map<?, ?> shown
        ? AttributeMap.from(answer).with(type.name(), withoutHidden(AttributeMap.from(shown)))
        : answer;
  }

  public void delete(Edit edit, String id) {
    if (!caller.isAdmin()) {
      rules.admitDelete(edit, id);
    }
    type.delete(edit, id);
  }
}
