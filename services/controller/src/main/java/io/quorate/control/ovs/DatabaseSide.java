package io.quorate.control.ovs;

import io.quorate.openflow.ovsdb.DatabaseWatcher;
import io.quorate.openflow.ovsdb.Ovsdb;
import io.quorate.openflow.ovsdb.OvsdbInterface;
import io.quorate.openflow.ovsdb.View;
import io.quorate.openflow.peer.Sockets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/** One OVSDB connection. It passes the database's events to the core's thread. */
final class DatabaseSide implements DatabaseWatcher {

  final Ovsdb database;
  final String host;
  final CompletableFuture<String> ended = new CompletableFuture<>();

  /** Those of all bridges, by name. */
  final Map<String, OvsdbInterface> interfaces = new LinkedHashMap<>();

  private final SwitchPairs pairs;
  private final Executor loop;
  private SwitchIdentity identity;

  @Nullable JoinedSwitch joined;

  /** See {@link StoreClaims#of}. */
  String store;

  boolean isClaiming;

  /** How long it has been waiting to be joined. */
  int waitedTicks;

  private DatabaseSide(Ovsdb database, SwitchPairs pairs, Executor loop) {
    this.database = database;
    this.host = Sockets.host(database.peer());
    this.pairs = pairs;
    this.loop = loop;
    View view = database.view();
    this.identity = SwitchIdentity.of(view);
    this.store = StoreClaims.of(view, identity.bridge());
  }

  /** Adds a connection to the pairs once its interfaces are known. Any thread may call. */
  static DatabaseSide follow(Ovsdb database, SwitchPairs pairs, Executor loop) {
    DatabaseSide side = new DatabaseSide(database, pairs, loop);
    database.watch(side);
    // The connection's thread tells the watcher first, and then runs this.
    Sockets.loop().execute(() -> loop.execute(() -> pairs.add(side)));
    return side;
  }

  SwitchIdentity identity() {
    return identity;
  }

  @Override
  public void settingsChanged() {
    View view = database.view();
    SwitchIdentity now = SwitchIdentity.of(view);
    String claimed = StoreClaims.of(view, now.bridge());
    loop.execute(() -> {
      if (!now.equals(identity) && joined != null) {
        joined.close();
      }
      identity = now;
      store = claimed;
      pairs.match();
    });
  }

  @Override
  public void interfacesChanged(List<OvsdbInterface> removed, List<OvsdbInterface> changed) {
    loop.execute(() -> {
      removed.forEach(each -> put(each.name(), null));
      changed.forEach(each -> put(each.name(), each));
    });
  }

  private void put(String name, @Nullable OvsdbInterface now) {
    interfaces.compute(name, (_, _) -> now);
    if (joined != null) {
      joined.interfaceChanged(name, now);
    }
  }

  @Override
  public void disconnected(String reason) {
    ended.complete(reason);
  }
}
