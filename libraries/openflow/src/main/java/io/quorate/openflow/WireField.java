package io.quorate.openflow;

import io.netty.buffer.ByteBuf;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.packet.Bits128;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A field as extended matches write it: class, number and length (OpenFlow 1.3.5, 7.2.3;
 * ovs-fields(7) for all of them). {@link Field} defines the field; this is only its identifier on
 * the wire.
 *
 * @param vendorClass 0 and 1 are Nicira's, 0x8000 is OpenFlow's, 0x8001 its packet registers
 * @param number within the class
 * @param bytes of a value
 * @param field what it is in our flows
 */
record WireField(int vendorClass, int number, int bytes, Field field) {
  private static final int NXM_OF = 0;
  private static final int NXM_NX = 1;
  private static final int OXM = 0x8000;
  private static final int PACKET_REGISTERS = 0x8001;
  private static final int REGISTERS = 16;

  /** TCP flags as OpenFlow 1.3 answers with them: in an extension of the ONF. */
  static final int EXPERIMENTER = 0xffff;

  private static final Map<Integer, WireField> BY_NUMBER = new HashMap<>();

  /** Fields of OpenFlow 1.0. */
  private static final Map<Field, WireField> OLD = new EnumMap<>(Field.class);

  /** Fields of OpenFlow 1.3. */
  private static final Map<Field, WireField> NEW = new EnumMap<>(Field.class);

  static final WireField VLAN_TCI = only(NXM_OF, 4, 2, Field.VLAN_TCI);
  static final WireField IP_TOS = only(NXM_OF, 5, 1, Field.IP_TOS);
  static final WireField IN_PORT = add(OLD, NXM_OF, 0, 2, Field.IN_PORT);
  static final WireField OXM_IN_PORT = add(NEW, OXM, 0, 4, Field.IN_PORT);

  static {
    only(OXM, 2, 8, Field.METADATA);
    only(OXM, 6, 2, Field.VLAN_VID);
    only(OXM, 7, 1, Field.VLAN_PCP);
    only(OXM, 8, 1, Field.IP_DSCP);
    only(OXM, 17, 2, Field.SCTP_SRC);
    only(OXM, 18, 2, Field.SCTP_DST);
    only(NXM_NX, 26, 1, Field.IP_FRAG);
    only(NXM_NX, 29, 1, Field.IP_TTL);
    only(NXM_NX, 31, 4, Field.TUN_SRC);
    only(NXM_NX, 32, 4, Field.TUN_DST);
    only(NXM_NX, 33, 4, Field.PKT_MARK);
    only(NXM_NX, 34, 2, Field.TCP_FLAGS);
    only(NXM_NX, 37, 4, Field.CONJ_ID);
    only(NXM_NX, 105, 4, Field.CT_STATE);
    only(NXM_NX, 106, 2, Field.CT_ZONE);
    only(NXM_NX, 107, 4, Field.CT_MARK);
    only(NXM_NX, 108, 16, Field.CT_LABEL);
    only(NXM_NX, 119, 1, Field.CT_NW_PROTO);
    only(NXM_NX, 120, 4, Field.CT_NW_SRC);
    only(NXM_NX, 121, 4, Field.CT_NW_DST);
    only(NXM_NX, 122, 16, Field.CT_IPV6_SRC);
    only(NXM_NX, 123, 16, Field.CT_IPV6_DST);
    only(NXM_NX, 124, 2, Field.CT_TP_SRC);
    only(NXM_NX, 125, 2, Field.CT_TP_DST);
    both(NXM_OF, 1, 3, 6, Field.ETH_DST);
    both(NXM_OF, 2, 4, 6, Field.ETH_SRC);
    both(NXM_OF, 3, 5, 2, Field.ETH_TYPE);
    both(NXM_OF, 6, 10, 1, Field.IP_PROTO);
    both(NXM_OF, 7, 11, 4, Field.IP_SRC);
    both(NXM_OF, 8, 12, 4, Field.IP_DST);
    both(NXM_OF, 9, 13, 2, Field.TCP_SRC);
    both(NXM_OF, 10, 14, 2, Field.TCP_DST);
    both(NXM_OF, 11, 15, 2, Field.UDP_SRC);
    both(NXM_OF, 12, 16, 2, Field.UDP_DST);
    both(NXM_OF, 13, 19, 1, Field.ICMP_TYPE);
    both(NXM_OF, 14, 20, 1, Field.ICMP_CODE);
    both(NXM_OF, 15, 21, 2, Field.ARP_OP);
    both(NXM_OF, 16, 22, 4, Field.ARP_SPA);
    both(NXM_OF, 17, 23, 4, Field.ARP_TPA);
    both(NXM_NX, 16, 38, 8, Field.TUN_ID);
    both(NXM_NX, 17, 24, 6, Field.ARP_SHA);
    both(NXM_NX, 18, 25, 6, Field.ARP_THA);
    both(NXM_NX, 19, 26, 16, Field.IPV6_SRC);
    both(NXM_NX, 20, 27, 16, Field.IPV6_DST);
    both(NXM_NX, 21, 29, 1, Field.ICMPV6_TYPE);
    both(NXM_NX, 22, 30, 1, Field.ICMPV6_CODE);
    both(NXM_NX, 23, 31, 16, Field.ND_TARGET);
    both(NXM_NX, 24, 32, 6, Field.ND_SLL);
    both(NXM_NX, 25, 33, 6, Field.ND_TLL);
    both(NXM_NX, 27, 28, 4, Field.IPV6_LABEL);
    both(NXM_NX, 28, 9, 1, Field.IP_ECN);
    for (int i = 0; i < REGISTERS; i++) {
      only(NXM_NX, i, 4, Field.valueOf("REG" + i));
    }
    for (int i = 0; i < REGISTERS / 2; i++) {
      only(PACKET_REGISTERS, i, 8, Field.valueOf("XREG" + i));
    }
    for (int i = 0; i < REGISTERS / 4; i++) {
      only(NXM_NX, 111 + i, 16, Field.valueOf("XXREG" + i));
    }
  }

  /** A field that is called the same in both versions. */
  private static WireField only(int vendorClass, int number, int bytes, Field field) {
    add(OLD, vendorClass, number, bytes, field);
    return add(NEW, vendorClass, number, bytes, field);
  }

  /** A field of Nicira's that later got a number of OpenFlow's own. */
  private static void both(int vendorClass, int number, int newNumber, int bytes, Field field) {
    add(OLD, vendorClass, number, bytes, field);
    add(NEW, OXM, newNumber, bytes, field);
  }

  private static WireField add(
      Map<Field, WireField> version, int vendorClass, int number, int bytes, Field field) {
    WireField one = new WireField(vendorClass, number, bytes, field);
    BY_NUMBER.put(vendorClass << 7 | number, one);
    version.put(field, one);
    return one;
  }

  /**
   * The field's name in a version of the protocol.
   *
   * @throws InexpressibleException if it can only be matched, as a part of another
   */
  static WireField of(Field field, OpenFlowVersion version) {
    WireField found = (version == OpenFlowVersion.V10 ? OLD : NEW).get(field);
    if (found == null) {
      throw new InexpressibleException(field.matchName() + " is not supported in " + version);
    }
    return found;
  }

  /** The field with this header, whatever its mask and length bits say; null if unknown. */
  static @Nullable WireField of(int header) {
    return BY_NUMBER.get((header >>> 16) << 7 | (header >>> 9 & 0x7f));
  }

  /** Four bytes that stand before a value, without a mask. */
  int header() {
    return vendorClass << 16 | number << 9 | bytes;
  }

  /** Writes header and value, and the mask if it is not all ones. */
  void write(ByteBuf out, Bits128 value, Bits128 mask) {
    boolean masked = !mask.equals(whole());
    // The length in the header counts value and mask together.
    out.writeInt(masked ? header() + (0x100 | bytes) : header());
    writeValue(out, wide(value));
    if (masked) {
      writeValue(out, mask);
    }
  }

  /** The all-ones mask. */
  Bits128 whole() {
    return field.isWide() ? Bits128.ALL : Bits128.of(field.ones());
  }

  private void writeValue(ByteBuf out, Bits128 value) {
    for (int shift = (bytes - 1) * 8; shift >= 0; shift -= 8) {
      out.writeByte((int) value.shiftRight(shift).low());
    }
  }

  Bits128 readValue(ByteBuf in) {
    Bits128 value = Bits128.ZERO;
    for (int i = 0; i < bytes; i++) {
      value = value.shiftLeft(8).or(Bits128.of(in.readUnsignedByte()));
    }
    return value;
  }

  /** A value of our field as it is on the wire. */
  private Bits128 wide(Bits128 value) {
    return isWidePort() ? Bits128.of(PortNumbers.wide((int) value.low()) & 0xffff_ffffL) : value;
  }

  /** A value from the wire as it is in our field. */
  Bits128 narrow(Bits128 value) {
    Bits128 ours = isWidePort() ? Bits128.of(PortNumbers.narrow((int) value.low())) : value;
    return ours.and(whole());
  }

  private boolean isWidePort() {
    return field == Field.IN_PORT && bytes == 4;
  }
}
