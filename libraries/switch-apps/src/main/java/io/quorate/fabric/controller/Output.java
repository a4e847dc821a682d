package io.quorate.fabric.controller;

import java.util.List;

/**
 * The result of an event. Send the updates before the packet-outs. Drop what is meant for a
 * disconnected switch, and call {@link Controller#sync} when it returns.
 *
 * @param problems lines for the operator: an app failed, or the store cannot be written
 * @param warnings lines from apps that work as they should, such as a full DHCP pool
 */
public record Output(
    List<Update> updates,
    List<PacketOut> packetOuts,
    List<String> problems,
    List<String> warnings) {
  public Output {
    updates = List.copyOf(updates);
    packetOuts = List.copyOf(packetOuts);
    problems = List.copyOf(problems);
    warnings = List.copyOf(warnings);
  }
}
