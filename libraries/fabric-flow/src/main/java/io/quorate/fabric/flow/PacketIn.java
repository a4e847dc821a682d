package io.quorate.fabric.flow;

/**
 * The metadata of an OpenFlow packet-in.
 *
 * @param frameBytes length of the whole frame
 * @param inPort port by which it came in
 * @param table of the entry that sent it
 * @param cookie of that flow
 * @param reason as OpenFlow numbers them: 1 = an action, 2 = invalid TTL
 * @param controller the controller's id
 * @param tunnel the frame's tunnel fields
 */
public record PacketIn(
    int frameBytes,
    int inPort,
    int table,
    long cookie,
    int reason,
    int controller,
    TunnelKey tunnel) {
  public static final int ACTION = 1;
  public static final int INVALID_TTL = 2;
}
