package io.quorate.ovs.controller;

/**
 * The controller's view of one switch. The counters start with the controller.
 *
 * @param synced true if the switch holds what the apps want
 * @param changes flows, groups and meters that were added, modified or deleted
 * @param error why the switch rejects its entries; empty if it does not
 */
public record SwitchStatus(
    String name, boolean connected, boolean synced, long packetIns, long changes, String error) {
  public String describe() {
    String state = synced ? "synchronised" : connected ? "not synchronised" : "disconnected";
    return "%s: %s, %s %s sent, %s %s%s"
        .formatted(
            name,
            state,
            changes,
            changes == 1 ? "change" : "changes",
            packetIns,
            packetIns == 1 ? "packet-in" : "packet-ins",
            error.isEmpty() ? "" : "; " + error);
  }
}
