package io.quorate.simulations.control;

import static io.quorate.fabric.planted.PlantedBug.named;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.planted.PlantedBug;
import java.util.List;

/** Mistakes that controllers have made, as patches to ours. */
final class ControllerBugs {
  private static final String SESSION = "control/core/SwitchSession";

  /**
   * A bug, and how it shows.
   *
   * @param seed where the search begins; it showed the bug when it was chosen
   */
  record Case(PlantedBug bug, Invariant check, long seed) {
    @Override
    public String toString() {
      return bug.name();
    }
  }

  static final List<Case> ALL =
      List.of(
          new Case(
              named("vni-as-number", "A switch takes a frame's VNI for its network's number.")
                  .in(
                      "control/apps/IngressStage",
                      "is(TUN_ID, network.tag())",
                      "is(TUN_ID, network.number())"),
              ControlInvariant.TENANTS_APART,
              1),
          new Case(
              named("stale-transaction", "A commit that lost a race is sent again as it is.")
                  .in(
                      "control/core/Committer",
                      "streak = 0; runAgain(sent);",
                      "Map<String, String> writes = new java.util.TreeMap<>(sent.commit.writes());"
                          + " writes.put(leases.ownKey(), ownRecord(mirror.revision() + 1));"
                          + " round = new Round(sent.requests,"
                          + " new Commit(mirror.revision() + 1, writes), sent.startNs);"
                          + " send(round);"),
              ControlInvariant.ADDRESSES_UNIQUE,
              2),
          new Case(
              named("any-commit-is-ours", "A controller takes another's commit for its own.")
                  .in(
                      "control/core/Committer",
                      "own != null && own.equals(sent.commit.writes().get(leases.ownKey()))",
                      "leases.isOwnRecord(own)"),
              ControlInvariant.CHANGES_KEPT,
              0),
          new Case(
              named("read-from-the-copy", "A read does not ask the store whether it is behind.")
                  .in("control/core/PendingTransaction", "return mayBeStale;", "return false;"),
              ControlInvariant.CHANGES_KEPT,
              0),
          new Case(
              named("any-owner-will-do", "A controller drives a switch that another one owns.")
                  .in(
                      SESSION,
                      "Optional<Ownership> own = ownIn(parts.stored());",
                      "Optional<Ownership> own = parts.stored().find(Ownership.class, Ownership.key(name));"),
              ControlInvariant.OWNERS_FENCED,
              0),
          new Case(
              named("emptied-first", "A new owner empties the tables before it fills them.")
                  .in(
                      SESSION,
                      "tables.send(lacking(installed));",
                      "tables.send(new Update(name, Entries.NONE, installed, java.util.List.of()));"
                          + " tables.send(lacking(Entries.NONE));"),
              ControlInvariant.FLOWS_KEPT,
              0),
          new Case(
              named("leftovers-stay", "A new owner adds its flows, and deletes none.")
                  .in(SESSION, "send(lacking(installed))", "send(lacking(Entries.NONE))"),
              ControlInvariant.FLOWS_MATCH,
              5),
          new Case(
              named("deletions-missed", "After a compaction, deleted records stay in the copy.")
                  .in("control/core/Mirror", "gone.forEach(key -> set(key, null));", ""),
              ControlInvariant.CHANGES_KEPT,
              0),
          new Case(
              named(
                      "active-when-bound",
                      "A port counts as installed as soon as it has an interface.")
                  .in(
                      "control/inventory/Bindings",
                      "best.ifaceId(), 0)",
                      "best.ifaceId(), best.ofport())"),
              ControlInvariant.STATUS_TRUE,
              0),
          new Case(
              named("direction-ignored", "A rule for egress also lets packets in.")
                  .in(
                      "control/apps/FilterRule",
                      "INBOUND.is(direction.equals(\"ingress\") ? 1 : 0)",
                      "direction.equals(\"ingress\") ? INBOUND.is(1) : ANY"),
              ControlInvariant.REACHABILITY,
              5),
          new Case(
              named("no-guard", "A gateway that hears no witness goes on sending.")
                  .in(
                      "control/apps/UplinkStage",
                      "own.piece(() -> addGuard(own, now, network));",
                      ""),
              ControlInvariant.ONE_GATEWAY,
              18),
          new Case(
              named(
                      "witnesses-return",
                      "Witnesses keep their sessions with a switch that they shun.")
                  .in(
                      "control/apps/Witnesses",
                      ".filter(peer -> requireNonNull(next.get(peer)).isMember())",
                      ""),
              ControlInvariant.ONE_GATEWAY,
              46),
          new Case(
              named("moved-when-lost", "Routers leave a switch that has lost only its controllers.")
                  .in(
                      "control/apps/SwitchState",
                      "address().isEmpty() ? known.lost() :",
                      "known.lost() ||"),
              ControlInvariant.ONE_GATEWAY,
              95),
          new Case(
              named(
                      "sessions-need-owner",
                      "Sessions end with a switch that has lost only its controllers.")
                  .in(
                      "control/apps/Witnesses",
                      ".map(peer -> named(peer).address())",
                      ".filter(peer -> named(peer).owner() != null).map(peer -> named(peer).address())"),
              ControlInvariant.GATEWAY_STAYS,
              6),
          new Case(
              named(
                      "isolation-ignored",
                      "A gateway without tunnels stays while it has a controller.")
                  .in(
                      "control/apps/GatewayMoves",
                      "return state.watch().isolated();",
                      "return false;"),
              ControlInvariant.GATEWAY_MOVES,
              21),
          new Case(
              named("silent-move", "A new gateway sends no gratuitous ARP.")
                  .in(
                      "control/apps/ArpStage",
                      "if (uplink > 0) {",
                      "if (uplink > 0 && !address.ofRouter()) {"),
              ControlInvariant.MOVE_ANNOUNCED,
              18));

  private ControllerBugs() {}
}
