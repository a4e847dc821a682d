package io.quorate.openflow.ovsdb;

import java.util.List;
import java.util.Map;

/**
 * A bridge as the database has it.
 *
 * @param name its name
 * @param datapathType as {@link BridgeSpec}
 * @param datapathId 16 hexadecimal digits; empty while ovs-vswitchd has not made it
 * @param failMode {@code secure}, {@code standalone} or empty
 * @param protocols versions of OpenFlow; empty = Open vSwitch's default
 * @param ports names, its own among them
 * @param controllers targets that it connects to
 * @param externalIds its {@code external_ids} column
 */
public record OvsdbBridge(
    String name,
    String datapathType,
    String datapathId,
    String failMode,
    List<String> protocols,
    List<String> ports,
    List<String> controllers,
    Map<String, String> externalIds) {}
