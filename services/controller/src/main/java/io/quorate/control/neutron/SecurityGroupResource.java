package io.quorate.control.neutron;

import static io.quorate.control.resource.Attribute.constant;
import static io.quorate.control.resource.Attribute.derived;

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
import java.util.Optional;

/** Security groups. As in Neutron, a project's default group is created when it is first needed. */
final class SecurityGroupResource {

  private static final String DEFAULT = "default";

  /** The default groups, by project. */
  static final Index DEFAULTS =
      new Index(
          "security_groups",
          "neutron-default",
          group ->
              DEFAULT.equals(group.get("name"))
                  ? List.of(String.valueOf(group.get("project_id")))
                  : List.of());

  private static final ValueType RULE =
      ValueType.described(AttributeMap.of("$ref", "#/components/schemas/security_group_rule"));

  static final ResourceType TYPE =
      ResourceType.of(
              "security_group",
              NeutronValues.NAME,
              derived(
                  "security_group_rules",
                  ValueType.listOf(RULE),
                  SecurityGroupResource::rules,
                  "What it allows. A new group allows all egress."),
              constant("stateful", true),
              constant("shared", false),
              Allocation.NUMBER)
          .forMembers(10)
          .onWrite(SecurityGroupResource::write)
          .onDelete(SecurityGroupResource::delete)
          .onMemberDelete(SecurityGroupResource::admitDelete)
          .onProjectList(SecurityGroupResource::defaultOf);

  private SecurityGroupResource() {}

  /** The id of a project's default group. */
  static String defaultOf(Edit edit, String project) {
    AttributeMap own =
        AttributeMap.of("name", DEFAULT)
            .with("description", "Default security group")
            .with("project_id", project);
    return Allocation.holder(edit, DEFAULTS, project)
        .orElseGet(() -> TYPE.create(edit, new AttributeMap(), own).id());
  }

  private static List<AttributeMap> rules(RecordSet records, AttributeMap group) {
    ResourceType rules = SecurityRuleResource.TYPE;
    return rules
        .under(records, rules.index(SecurityRuleResource.GROUP), group.id())
        .map(rule -> rules.show(records, rule))
        .toList();
  }

  private static void write(Edit edit, ResourceChange change) {
    AttributeMap group = change.next();
    if (change.isGiven("name") && change.changes("name")) {
      if (isDefault(change.before())) {
        throw ApiException.conflict(
            "SecurityGroupCannotUpdateDefault", "the default group cannot be renamed");
      }
      if (group.text("name").equalsIgnoreCase(DEFAULT)) {
        throw ApiException.conflict(
            "SecurityGroupDefaultAlreadyExists", "each project has a default group already");
      }
    }
    if (!change.isNew()) {
      return;
    }
    if (isDefault(group)) {
      addRules(edit, group, "ingress", AttributeMap.of(SecurityRuleResource.REMOTE, group.id()));
    } else {
      defaultOf(edit, group.text("project_id"));
    }
    addRules(edit, group, "egress", new AttributeMap());
    Allocation.number(edit, TYPE, change);
  }

  private static boolean isDefault(AttributeMap group) {
    return DEFAULT.equals(group.get("name"));
  }

  private static void addRules(Edit edit, AttributeMap group, String direction, AttributeMap own) {
    own.with(SecurityRuleResource.GROUP, group.id()).with("project_id", group.get("project_id"));
    for (String ethertype : List.of("IPv4", "IPv6")) {
      own.put(SecurityRuleResource.ETHERTYPE, ethertype);
      SecurityRuleResource.TYPE.create(edit, AttributeMap.of("direction", direction), own);
    }
  }

  private static void admitDelete(MemberRequest request) {
    if (isDefault(request.before())) {
      throw ApiException.conflict(
          "SecurityGroupCannotRemoveDefault", "only an administrator may delete a default group");
    }
  }

  /** Rules of other groups that name this one go with it. */
  private static void delete(Edit edit, AttributeMap group) {
    Optional<String> port =
        Allocation.holder(edit, PortResource.TYPE.index(PortRecord.GROUPS), group.id());
    if (port.isPresent()) {
      throw ApiException.conflict(
          "SecurityGroupInUse",
          "security group " + group.id() + " is in use by port " + port.get());
    }
    if (isDefault(group) && group.text("project_id").equals(ResourceType.DEFAULT_PROJECT)) {
      throw ApiException.conflict(
          "SecurityGroupCannotRemoveDefault", "the default project keeps its default group");
    }
    ResourceType rules = SecurityRuleResource.TYPE;
    edit.ids(rules.index(SecurityRuleResource.REMOTE), group.id())
        .forEach(id -> rules.delete(edit, id));
  }
}
