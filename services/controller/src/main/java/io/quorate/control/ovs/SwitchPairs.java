package io.quorate.control.ovs;

import io.quorate.control.core.ControlCore;
import io.quorate.control.core.ControlLoop;
import io.quorate.control.inventory.Ownership;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.control.records.RecordSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Pairs each database with the bridge that has its datapath id and connects from its host. When
 * either connection ends, the other is closed, and the next pair starts from nothing.
 */
final class SwitchPairs {

  /** A switch redials within 8 s, so one that is alive has an owner again after this time. */
  private static final int SUCCESSOR_TICKS = 10;

  /** An obstacle that passes sooner is not worth a line. */
  private static final int OBSTACLE_TICKS = 3;

  /** Longer than it takes to find that an earlier connection of the same switch is dead. */
  private static final int COMPLAINT_TICKS = 12;

  private final String controller;
  private final ControlCore core;
  private final ControlLoop loop;
  private final Consumer<String> complaints;
  private final List<DatabaseSide> databases = new ArrayList<>();
  private final List<BridgeSide> bridges = new ArrayList<>();
  private final Greetings<JoinedSwitch> greetings = new Greetings<>(JoinedSwitch::greet);
  private final StoreClaims claims;
  private boolean isOpen;

  SwitchPairs(String controller, ControlCore core, ControlLoop loop, Consumer<String> complaints) {
    this.controller = controller;
    this.core = core;
    this.loop = loop;
    this.complaints = complaints;
    this.claims = new StoreClaims(core, loop);
  }

  /** Pairs are made only while the core has the store's records. */
  void setOpen(boolean open) {
    isOpen = open;
    match();
  }

  void add(DatabaseSide side) {
    databases.add(side);
    loop.await(side.ended, _ -> remove(side), _ -> {});
    match();
  }

  void add(BridgeSide side) {
    bridges.add(side);
    loop.await(side.ended, _ -> remove(side), _ -> {});
    match();
  }

  private void remove(DatabaseSide side) {
    databases.remove(side);
    if (side.joined != null) {
      side.joined.close();
    }
    match();
  }

  private void remove(BridgeSide side) {
    bridges.remove(side);
    side.close();
    if (side.joined != null) {
      side.joined.close();
    }
    match();
  }

  void match() {
    for (DatabaseSide database : databases) {
      if (isOpen && database.joined == null && obstacle(database).isEmpty()) {
        bridgeOf(database)
            .filter(bridge -> claims.admits(database, bridge))
            .ifPresent(bridge -> new JoinedSwitch(controller, core, database, bridge).start());
      } else if (isOpen
          && database.joined != null
          && database.joined.isOpen()
          && !claims.admits(database, database.joined.bridge())) {
        database.joined.close();
      }
    }
  }

  /** The latest, since an earlier one is what a switch has left behind. */
  private Optional<BridgeSide> bridgeOf(DatabaseSide database) {
    return bridges.reversed().stream()
        .filter(each -> each.joined == null && each.host.equals(database.host))
        .filter(each -> each.datapathId.equals(database.identity().datapathId()))
        .findFirst();
  }

  private Optional<String> obstacle(DatabaseSide database) {
    SwitchIdentity identity = database.identity();
    if (!identity.obstacle().isEmpty()) {
      return Optional.of("the switch at " + database.host + " " + identity.obstacle());
    }
    for (DatabaseSide other : databases) {
      SwitchIdentity rival = other.identity();
      // Their OpenFlow connections could not be told apart.
      if (other.host.equals(database.host)
          && !rival.name().equals(identity.name())
          && !rival.datapathId().isEmpty()
          && rival.datapathId().equals(identity.datapathId())) {
        return Optional.of(
            "switch %s is ignored, because %s at %s has its datapath id too; run quorate control join there"
                .formatted(identity.name(), rival.name(), other.host));
      }
    }
    return namesake(database)
        .map(other ->
            ("two switches are named %s: %s is in use, and %s at %s is ignored; join it again"
                    + " with another --name")
                .formatted(identity.name(), other, identity.datapathId(), database.host));
  }

  /** The switch that has this one's name: one connected here, or the one that the store knows. */
  private Optional<String> namesake(DatabaseSide database) {
    String name = database.identity().name();
    for (DatabaseSide other : databases) {
      if (other.joined != null && other.joined.isOpen() && other.joined.name().equals(name)) {
        return Optional.of(other.identity().datapathId() + " at " + other.host);
      }
    }
    boolean hasOwner = core.records().get(Ownership.key(name)) != null;
    return core.records()
        .find(SwitchRecord.class, SwitchRecord.key(name))
        .filter(known -> !known.lost() && (hasOwner || database.waitedTicks < SUCCESSOR_TICKS))
        .map(SwitchRecord::datapathId)
        .filter(id -> !id.equals(database.identity().datapathId()));
  }

  private void greet() {
    greetings.tick(
        databases.stream()
            .flatMap(each -> Stream.ofNullable(each.joined))
            .filter(JoinedSwitch::mustGreet)
            .toList(),
        core.records().under(SwitchRecord.PREFIX).values().stream()
            .map(json -> RecordSet.parse(SwitchRecord.class, json).tunnelIp())
            .filter(address -> !address.isEmpty())
            .toList());
  }

  /** Once a second. */
  void tick() {
    if (!isOpen) {
      return;
    }
    greet();
    for (DatabaseSide database : databases) {
      if (database.joined == null) {
        database.waitedTicks++;
        complainOf(database);
      }
    }
    for (BridgeSide bridge : bridges) {
      if (bridge.joined == null
          && ++bridge.waitedTicks >= COMPLAINT_TICKS
          && databases.stream()
              .noneMatch(each -> each.identity().datapathId().equals(bridge.datapathId))) {
        complaints.accept(
            "bridge %s at %s has no OVSDB connection; run quorate control join there"
                .formatted(bridge.datapathId, bridge.host));
      }
    }
    match();
  }

  private void complainOf(DatabaseSide database) {
    boolean mayBeItself =
        databases.stream()
            .anyMatch(each -> each.joined != null && each.identity().equals(database.identity()));
    if (database.waitedTicks > (mayBeItself ? COMPLAINT_TICKS : OBSTACLE_TICKS)) {
      obstacle(database)
          .or(() -> bridgeOf(database).flatMap(bridge -> claims.refusal(database, bridge)))
          .ifPresent(complaints);
    }
    if (database.waitedTicks > COMPLAINT_TICKS
        && obstacle(database).isEmpty()
        && bridgeOf(database).isEmpty()) {
      complaints.accept(
          "switch %s has no OpenFlow connection from %s; is ovs-vswitchd running there?"
              .formatted(database.identity().name(), database.host));
    }
  }
}
