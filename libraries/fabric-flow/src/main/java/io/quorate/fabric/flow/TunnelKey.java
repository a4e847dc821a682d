package io.quorate.fabric.flow;

/**
 * A frame's tunnel fields. A tunnel port sets them when the frame arrives, and reads them when it
 * leaves; other ports ignore them.
 *
 * @param id {@code tun_id}, whose low 24 bits are the VNI of VXLAN
 * @param source {@code tun_src}, an IPv4 address
 * @param destination {@code tun_dst}, an IPv4 address
 */
public record TunnelKey(long id, int source, int destination) {
  /** The fields of a frame that came in by an ordinary port. */
  public static final TunnelKey NONE = new TunnelKey(0, 0, 0);
}
