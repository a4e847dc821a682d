package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.ALLOWED;
import static io.quorate.control.apps.Bits.GROUP;
import static io.quorate.control.apps.Bits.OWN;
import static io.quorate.control.apps.Bits.REMOTE_GROUP;
import static io.quorate.control.apps.Matches.all;

import io.quorate.control.inventory.PortRecord;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.switchapp.Actions;
import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.Prefix;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.TypedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Tells a firewall whether a port's groups allow a connection. It tries each group of the port, and
 * each remote group of that group's rules, so ports, rules and members cost entries in sum, not in
 * product.
 */
final class SecurityGroupStage extends LogicalStage {

  @Override
  void fill(TypedTable own, SwitchView now) {
    LocalPort.forEach(
        own,
        now,
        port -> {
          if (port.logical().secured()) {
            addPort(own, now, port);
          }
        });
  }

  private static void addPort(TypedTable own, SwitchView now, LocalPort port) {
    own.add(100, all(Pass.CHECK_MARK.is(), port.is(), hasMark(port.mark())), OWN.set(1));
    List<Actions> tries = new ArrayList<>();
    for (String id : port.logical().groups()) {
      numberOf(now, id)
          .ifPresent(
              group -> tries.add(Actions.all(GROUP.set(group), Pass.EACH_REMOTE_GROUP.in(own))));
      own.sharedPiece(
          "rules " + id, () -> numberOf(now, id).ifPresent(it -> addGroup(own, now, id, it)));
    }
    if (!tries.isEmpty()) {
      own.add(100, all(Pass.EACH_GROUP.is(), port.is()), Actions.all(tries));
    }
  }

  private static void addGroup(TypedTable own, SwitchView now, String id, int group) {
    String rules = Stored.RULES_BY_GROUP.prefix(id);
    own.forEachKey(
        rules, ruleId -> FilterRule.of(now, ruleId).ifPresent(it -> add(own, now, group, it)));
    own.piece(() -> {
      List<Actions> tries = new ArrayList<>();
      tries.add(Actions.all(REMOTE_GROUP.set(0), Pass.CHECK_RULES.in(own)));
      Stored.in(now).ids(Stored.RULES_BY_GROUP, id).stream()
          .flatMap(ruleId -> FilterRule.of(now, ruleId).map(FilterRule::remoteGroup).stream())
          .distinct()
          .flatMap(remote -> numberOf(now, remote).stream())
          .forEach(remote ->
              tries.add(Actions.all(REMOTE_GROUP.set(remote), Pass.CHECK_MEMBER.in(own))));
      own.add(100, all(Pass.EACH_REMOTE_GROUP.is(), GROUP.is(group)), Actions.all(tries));
    });
  }

  private static void add(TypedTable own, SwitchView now, int group, FilterRule rule) {
    String remoteId = rule.remoteGroup();
    Optional<Integer> remote = remoteId == null ? Optional.of(0) : numberOf(now, remoteId);
    if (remote.isEmpty()) {
      return;
    }
    Match head = all(Pass.CHECK_RULES.is(), GROUP.is(group), REMOTE_GROUP.is(remote.get()));
    rule.matches().forEach(match -> own.add(100, all(head, match), ALLOWED.set(1)));
    if (remoteId != null) {
      int number = remote.get();
      own.sharedPiece(
          "members " + remoteId + " " + number, () -> addMembers(own, now, remoteId, number));
    }
  }

  private static void addMembers(TypedTable own, SwitchView now, String id, int group) {
    own.forEachKey(
        Stored.PORTS_BY_GROUP.prefix(id),
        portId ->
            now.shared(SecurityGroupStage::addressesOf, portId)
                .forEach(ips ->
                    own.add(
                        100,
                        all(Pass.CHECK_MEMBER.is(), REMOTE_GROUP.is(group), ADDRESS.isIn(ips)),
                        Pass.CHECK_RULES.in(own))));
  }

  private static List<Prefix> addressesOf(FabricView now, String portId) {
    return PortRecord.find(Stored.in(now), portId).stream()
        .flatMap(PortRecord::addresses)
        .map(Stored::prefixOf)
        .toList();
  }

  private static Optional<Integer> numberOf(FabricView now, String groupId) {
    return now.shared(
        (view, id) ->
            Stored.in(view)
                .find(Stored.GroupFields.class, Stored.GROUPS + id)
                .map(Stored.GroupFields::number),
        groupId);
  }
}
