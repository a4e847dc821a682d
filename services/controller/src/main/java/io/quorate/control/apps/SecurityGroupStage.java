package io.quorate.control.apps;

import static io.quorate.control.apps.Bits.ADDRESS;
import static io.quorate.control.apps.Bits.ALLOWED;
import static io.quorate.control.apps.Bits.GROUP;
import static io.quorate.control.apps.Bits.OWN;
import static io.quorate.control.apps.Bits.REMOTE_GROUP;
import static io.quorate.fabric.switchapp.Table.join;

import io.quorate.fabric.switchapp.FabricView;
import io.quorate.fabric.switchapp.SwitchView;
import io.quorate.fabric.switchapp.Table;
import java.util.Optional;
import java.util.StringJoiner;

/**
 * Tells a firewall whether a port's groups allow a connection. It tries each group of the port, and
 * each remote group of that group's rules, so ports, rules and members cost entries in sum, not in
 * product.
 */
final class SecurityGroupStage extends LogicalStage {

  @Override
  void fill(Table own, SwitchView now) {
    LocalPort.forEach(
        own,
        now,
        port -> {
          if (port.logical().secured()) {
            addPort(own, now, port);
          }
        });
  }

  private static void addPort(Table own, SwitchView now, LocalPort port) {
    own.add(100, join(Pass.CHECK_MARK.is(), port.is(), hasMark(port.mark())), OWN.set(1));
    StringJoiner tries = new StringJoiner(",");
    for (String id : port.logical().groups()) {
      numberOf(now, id)
          .ifPresent(group -> tries.add(GROUP.set(group)).add(Pass.EACH_REMOTE_GROUP.in(own)));
      own.sharedPiece(
          "rules " + id, () -> numberOf(now, id).ifPresent(it -> addGroup(own, now, id, it)));
    }
    if (tries.length() > 0) {
      own.add(100, join(Pass.EACH_GROUP.is(), port.is()), tries.toString());
    }
  }

  private static void addGroup(Table own, SwitchView now, String id, int group) {
    String rules = Stored.RULES_BY_GROUP.prefix(id);
    own.forEachStored(
        rules, (_, ruleId) -> FilterRule.of(now, ruleId).ifPresent(it -> add(own, now, group, it)));
    own.piece(
        () -> {
          StringJoiner tries = new StringJoiner(",");
          tries.add(REMOTE_GROUP.set(0)).add(Pass.CHECK_RULES.in(own));
          Stored.in(now).ids(Stored.RULES_BY_GROUP, id).stream()
              .flatMap(ruleId -> FilterRule.of(now, ruleId).map(FilterRule::remoteGroup).stream())
              .distinct()
              .flatMap(remote -> numberOf(now, remote).stream())
              .forEach(
                  remote -> tries.add(REMOTE_GROUP.set(remote)).add(Pass.CHECK_MEMBER.in(own)));
          own.add(100, join(Pass.EACH_REMOTE_GROUP.is(), GROUP.is(group)), tries.toString());
        });
  }

  private static void add(Table own, SwitchView now, int group, FilterRule rule) {
    String remoteId = rule.remoteGroup();
    Optional<Integer> remote = remoteId == null ? Optional.of(0) : numberOf(now, remoteId);
    if (remote.isEmpty()) {
      return;
    }
    String head = join(Pass.CHECK_RULES.is(), GROUP.is(group), REMOTE_GROUP.is(remote.get()));
    rule.matches().forEach(match -> own.add(100, join(head, match), ALLOWED.set(1)));
    if (remoteId != null) {
      int number = remote.get();
      own.sharedPiece(
          "members " + remoteId + " " + number, () -> addMembers(own, now, remoteId, number));
    }
  }

  private static void addMembers(Table own, SwitchView now, String id, int group) {
    own.forEachStored(
        Stored.PORTS_BY_GROUP.prefix(id),
        (_, portId) ->
            Stored.port(Stored.in(now), portId).stream()
                .flatMap(Stored.PortFields::addresses)
                .forEach(
                    ips ->
                        own.add(
                            100,
                            join(Pass.CHECK_MEMBER.is(), REMOTE_GROUP.is(group), ADDRESS.isIn(ips)),
                            Pass.CHECK_RULES.in(own))));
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
