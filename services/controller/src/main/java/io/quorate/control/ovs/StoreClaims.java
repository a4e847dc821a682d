package io.quorate.control.ovs;

import io.quorate.control.core.ControlCore;
import io.quorate.control.core.ControlLoop;
import io.quorate.control.inventory.SwitchRecord;
import io.quorate.openflow.ovsdb.OvsdbBridge;
import io.quorate.openflow.ovsdb.View;
import java.util.Optional;

/**
 * Keeps a controller away from the switches of another store, whose tenants would lose their flows.
 * Before a controller first uses a bridge, it writes its store's id into the bridge's external ids.
 *
 * <p>A bridge without an id is claimed if it has no flows. Releases before 0.9.0 wrote no id, so it
 * is also claimed if the store has its record.
 */
final class StoreClaims {

  private static final String KEY = "quorate-store";

  /** {@code control join --accept-loss} writes this in place of an id. */
  private static final String ANY = "any";

  private final ControlCore core;
  private final ControlLoop loop;

  StoreClaims(ControlCore core, ControlLoop loop) {
    this.core = core;
    this.loop = loop;
  }

  /** The id of the store that has claimed a bridge; empty if none has. */
  static String of(View view, String bridge) {
    return view.bridge(bridge).map(OvsdbBridge::externalIds).map(ids -> ids.get(KEY)).orElse("");
  }

  /** True if the controller may use the switch now. Begins to claim a switch that is free. */
  boolean admits(DatabaseSide database, BridgeSide bridge) {
    if (isOwn(database)) {
      return true;
    }
    if (!database.isClaiming && refusal(database, bridge).isEmpty()) {
      claim(database, bridge);
    }
    return database.store.isEmpty() && isRecorded(database);
  }

  /** Why the controller will not use the switch. */
  Optional<String> refusal(DatabaseSide database, BridgeSide bridge) {
    boolean isForeign =
        database.store.isEmpty()
            ? bridge.hasUnknownFlows && !isRecorded(database)
            : !database.store.equals(ANY) && !isOwn(database);
    if (!isForeign) {
      return Optional.empty();
    }
    return Optional.of(
        ("switch %s is ignored, because %s; start the controller with the switch's own store, or"
                + " give up its flows with quorate control join --accept-loss there")
            .formatted(
                database.identity().name(),
                database.store.isEmpty()
                    ? "it has flows, and this store does not know it"
                    : "it belongs to another store"));
  }

  private boolean isOwn(DatabaseSide database) {
    return core.storeId() != 0 && database.store.equals(Long.toString(core.storeId()));
  }

  private boolean isRecorded(DatabaseSide database) {
    SwitchIdentity identity = database.identity();
    return core.records()
        .find(SwitchRecord.class, SwitchRecord.key(identity.name()))
        .filter(known -> known.datapathId().equals(identity.datapathId()))
        .isPresent();
  }

  /** The database reports the new id by itself. After a failure, the next call tries again. */
  private void claim(DatabaseSide database, BridgeSide bridge) {
    boolean mustBeEmpty = database.store.isEmpty() && !isRecorded(database);
    String name = database.identity().bridge();
    database.isClaiming = true;
    loop.await(
        core.identifyStore()
            .thenCompose(id ->
                bridge.tables.inTurn(() -> {
                  if (mustBeEmpty && !bridge.bridge.readFlows().isEmpty()) {
                    bridge.hasUnknownFlows = true;
                  } else {
                    database.database.claimBridge(name, KEY, ANY, Long.toString(id));
                  }
                })),
        _ -> database.isClaiming = false,
        _ -> database.isClaiming = false);
  }
}
