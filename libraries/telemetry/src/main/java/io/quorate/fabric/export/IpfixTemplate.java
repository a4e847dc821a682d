package io.quorate.fabric.export;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The layout of the data records of IPFIX or NetFlow version 9. */
record IpfixTemplate(List<Field> fields, Kind kind) {

  /** Takes the place of a template whose new definition could not be read. */
  static final IpfixTemplate REFUSED = new IpfixTemplate(List.of(), Kind.FLOWS);

  /** Every flow template of Open vSwitch begins with these. */
  private static final List<Field> OPEN_VSWITCH =
      List.of(
          new Field(Element.OBSERVATION_POINT, false, 4),
          new Field(Element.FLOW_DIRECTION, false, 1),
          new Field(Element.SOURCE_MAC, false, 6),
          new Field(Element.DESTINATION_MAC, false, 6),
          new Field(Element.ETHERNET_TYPE, false, 2),
          new Field(Element.ETHERNET_HEADER_LENGTH, false, 1));

  /** A field of Cisco's NetFlow Secure Event Logging. */
  private static final int ASA_EXTENDED_EVENT = 33_002;

  private static final int SYSTEM_SCOPE = 1;

  /** What the records describe, and whose habits they have. */
  enum Kind {
    FLOWS,
    /** Each record is one sample, and its counts are multiplied by the rate. */
    OPEN_VSWITCH_FLOWS,
    /** Updates count since the last report, but the teardown counts the whole flow. */
    ASA_FLOWS,
    OPTIONS,
    /** Options that hold for all observation domains of the exporter. */
    SYSTEM_OPTIONS
  }

  /**
   * One field of each record.
   *
   * @param element null for a field that is skipped
   * @param reverse it describes the reverse direction of a biflow
   */
  record Field(@Nullable Element element, boolean reverse, int bytes) {}

  /** Reads an IPFIX template from its first field on (RFC 7011, sections 3.4.1 and 3.4.2). */
  static IpfixTemplate ofIpfix(Cursor in, int count, int scopeCount, boolean options) {
    List<Field> fields = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      int id = in.u16();
      int bytes = in.u16();
      int enterprise = (id & Ipfix.ENTERPRISE_BIT) == 0 ? 0 : in.i32();
      boolean reverse = enterprise == Ipfix.REVERSE_ENTERPRISE;
      Element element = Element.of(reverse ? id & ~Ipfix.ENTERPRISE_BIT : id);
      fields.add(
          new Field(i < scopeCount ? RecordScope.element(element) : element, reverse, bytes));
    }
    boolean openVSwitch =
        fields.subList(0, Math.min(count, OPEN_VSWITCH.size())).equals(OPEN_VSWITCH);
    return of(fields, options ? Kind.OPTIONS : openVSwitch ? Kind.OPEN_VSWITCH_FLOWS : Kind.FLOWS);
  }

  /** Reads a template of NetFlow from its first field on (RFC 3954, sections 5.2 and 6.1). */
  static IpfixTemplate ofNetflow9(Cursor in, int count, int scopeCount, boolean options) {
    List<Field> fields = new ArrayList<>();
    Kind kind = options ? Kind.OPTIONS : Kind.FLOWS;
    for (int i = 0; i < count; i++) {
      int id = in.u16();
      fields.add(new Field(i < scopeCount ? scopeElement(id) : Element.of(id), false, in.u16()));
      if (i < scopeCount && id == SYSTEM_SCOPE) {
        kind = Kind.SYSTEM_OPTIONS;
      } else if (!options && id == ASA_EXTENDED_EVENT) {
        kind = Kind.ASA_FLOWS;
      }
    }
    return of(fields, kind);
  }

  /** NetFlow numbers its scopes apart from its other fields. */
  private static Element scopeElement(int type) {
    return switch (type) {
      case 2 -> Element.INGRESS_INTERFACE;
      case 3 -> Element.LINE_CARD;
      case 5 -> Element.TEMPLATE;
      default -> Element.OTHER_SCOPE;
    };
  }

  private static IpfixTemplate of(List<Field> fields, Kind kind) {
    List<Field> present = fields.stream().filter(each -> each.bytes > 0).toList();
    return present.isEmpty() ? REFUSED : new IpfixTemplate(present, kind);
  }

  boolean isRefused() {
    return fields.isEmpty();
  }

  boolean isOptions() {
    return kind == Kind.OPTIONS || kind == Kind.SYSTEM_OPTIONS;
  }

  /**
   * Counts the records of a data set, and throws if one is cut. A rest shorter than a record is
   * padding. So are zeros after records of variable length, which could pass for empty records.
   */
  int count(Cursor set) {
    long bytesMin = 0;
    boolean variable = false;
    for (int i = 0; i < fields.size() && bytesMin <= set.remaining(); i++) {
      int bytes = fields.get(i).bytes;
      variable |= bytes == Ipfix.VARIABLE_LENGTH;
      bytesMin += bytes == Ipfix.VARIABLE_LENGTH ? 1 : bytes;
    }
    if (!variable) {
      return (int) (set.remaining() / bytesMin);
    }
    Cursor in = set.rest();
    long paddingMax = Math.max(bytesMin - 1, in.trailingZeros());
    int count = 0;
    while (in.remaining() > paddingMax) {
      fields.forEach(each -> in.skip(length(each, in)));
      count++;
    }
    return count;
  }

  /** The length of a field's value, which may stand before it (RFC 7011, section 7). */
  static int length(Field field, Cursor in) {
    if (field.bytes != Ipfix.VARIABLE_LENGTH) {
      return field.bytes;
    }
    int length = in.u8();
    return length == 0xff ? in.u16() : length;
  }
}
