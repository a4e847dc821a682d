package io.quorate.fabric.export;

import static io.quorate.fabric.export.IpfixRecord.ABSENT;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Where within an exporter a data record comes from, or to what an options record applies (RFC
 * 7011, section 3.4.2.1). Immutable.
 */
final class RecordScope {
  /** The most specific first. */
  private static final List<Element> PARTS =
      List.of(
          Element.SELECTION_SEQUENCE,
          Element.SELECTOR,
          Element.VLAN,
          Element.INGRESS_INTERFACE,
          Element.EGRESS_INTERFACE,
          Element.FLOW_DIRECTION,
          Element.TEMPLATE,
          Element.OBSERVATION_POINT,
          Element.METERING_PROCESS,
          Element.LINE_CARD,
          Element.EXPORTING_PROCESS,
          Element.EXPORTER_IPV4,
          Element.OTHER_SCOPE);

  private static final int SEQUENCE = PARTS.indexOf(Element.SELECTION_SEQUENCE);
  private static final int SELECTOR = PARTS.indexOf(Element.SELECTOR);
  private static final int VLAN = PARTS.indexOf(Element.VLAN);
  private static final int INGRESS = PARTS.indexOf(Element.INGRESS_INTERFACE);
  private static final int EGRESS = PARTS.indexOf(Element.EGRESS_INTERFACE);
  private static final int TEMPLATE = PARTS.indexOf(Element.TEMPLATE);
  private static final int OTHER = PARTS.indexOf(Element.OTHER_SCOPE);

  // The bits of a fit below those of the parts.
  private static final int SAME_DOMAIN = 4;
  private static final int SAME_PORT = 2;
  private static final int WHOLE = 1;
  private static final int FIRST_PART = 8 << (PARTS.size() - 1);

  static final int NO_FIT = -1;

  private final boolean netflow9;
  private final int port;
  private final long domain;
  private final boolean allDomains;
  private final long[] parts;

  private RecordScope(boolean netflow9, int port, long domain, boolean allDomains, long[] parts) {
    this.netflow9 = netflow9;
    this.port = port;
    this.domain = domain;
    this.allDomains = allDomains;
    this.parts = parts;
  }

  /** What a scope field is read as. Some exporters put the rate itself among these fields. */
  static Element element(@Nullable Element field) {
    return field != null
            && (PARTS.contains(field) || field == Element.DOMAIN || field.isSamplingParameter())
        ? field
        : Element.OTHER_SCOPE;
  }

  /**
   * VLANs and output interfaces multiply the number of scopes, and rarely have rates. They are left
   * out unless they are among the parts that options have {@code named}.
   */
  static RecordScope ofData(
      ExportSession session, int template, IpfixRecord record, Set<Element> named) {
    long[] parts = parts(record);
    parts[TEMPLATE] = template;
    if (session.netflow9()
        && record.number(Element.FLOW_DIRECTION) == Ipfix.EGRESS
        && parts[EGRESS] != ABSENT) {
      // NetFlow's interface scope is where the packets were observed.
      parts[INGRESS] = parts[EGRESS];
    }
    parts[VLAN] = named.contains(Element.VLAN) ? parts[VLAN] : ABSENT;
    parts[EGRESS] = named.contains(Element.EGRESS_INTERFACE) ? parts[EGRESS] : ABSENT;
    return new RecordScope(
        session.netflow9(), session.sender().port(), session.domain(), false, parts);
  }

  /**
   * A message's domain is the scope of its options, unless it is 0 or they name another. The other
   * fields of a selection sequence describe it, and do not narrow it.
   */
  static RecordScope ofOptions(ExportSession session, IpfixTemplate template, IpfixRecord record) {
    long[] parts = parts(record);
    if (parts[SEQUENCE] != ABSENT) {
      Arrays.fill(parts, SEQUENCE + 1, parts.length, ABSENT);
    }
    parts[OTHER] = record.hash(Element.OTHER_SCOPE);
    long named = record.number(Element.DOMAIN);
    long domain = named > 0 ? named : session.domain();
    boolean all =
        template.kind() == IpfixTemplate.Kind.SYSTEM_OPTIONS
            || (domain == 0 && named == ABSENT && !session.netflow9());
    return new RecordScope(session.netflow9(), session.sender().port(), domain, all, parts);
  }

  /** A whole domain, which fits no record. */
  static RecordScope ofAnnouncement(ExportSession session) {
    return new RecordScope(session.netflow9(), 0, session.domain(), false, new long[0]);
  }

  private static long[] parts(IpfixRecord record) {
    long[] parts = new long[PARTS.size()];
    for (int i = 0; i < parts.length; i++) {
      parts[i] = i == OTHER ? ABSENT : record.number(PARTS.get(i));
    }
    return parts;
  }

  void addPartsTo(Set<Element> named) {
    for (int i = 0; i < parts.length; i++) {
      if (parts[i] != ABSENT) {
        named.add(PARTS.get(i));
      }
    }
  }

  boolean namesSelection() {
    return parts[SEQUENCE] != ABSENT || parts[SELECTOR] != ABSENT;
  }

  /** This data's scope at one selector of its sequence. */
  RecordScope atSelector(long selector) {
    long[] changed = parts.clone();
    changed[SEQUENCE] = ABSENT;
    changed[SELECTOR] = selector;
    return new RecordScope(netflow9, port, domain, false, changed);
  }

  boolean coversDomainOf(RecordScope data) {
    return netflow9 == data.netflow9 && (allDomains || domain == data.domain);
  }

  /**
   * How well these options fit the data; more is better. A part that the data does not name is no
   * obstacle, because most exporters have one selector and one process, and leave them out.
   */
  int fit(RecordScope data) {
    if (parts.length == 0 || !coversDomainOf(data)) {
      return NO_FIT;
    }
    int fit =
        WHOLE | (domain == data.domain ? SAME_DOMAIN : 0) | (port == data.port ? SAME_PORT : 0);
    for (int i = 0; i < parts.length; i++) {
      if (parts[i] == ABSENT) {
        continue;
      }
      if (parts[i] == data.parts[i]) {
        fit |= FIRST_PART >> i;
      } else if (data.parts[i] != ABSENT || (i <= SELECTOR && data.namesSelection())) {
        return NO_FIT;
      } else {
        fit &= ~WHOLE;
      }
    }
    return fit;
  }

  static boolean isBySelector(int fit) {
    return fit != NO_FIT && (fit & FIRST_PART >> SELECTOR) != 0;
  }

  boolean differsOnlyInPort(RecordScope other) {
    return netflow9 == other.netflow9
        && domain == other.domain
        && Arrays.equals(parts, other.parts);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof RecordScope that
        && port == that.port
        && allDomains == that.allDomains
        && differsOnlyInPort(that);
  }

  @Override
  public int hashCode() {
    return (Arrays.hashCode(parts) * 31 + Long.hashCode(domain)) * 31 + port;
  }
}
