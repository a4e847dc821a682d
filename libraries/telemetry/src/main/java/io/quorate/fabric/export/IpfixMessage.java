package io.quorate.fabric.export;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The sets of one message of IPFIX or NetFlow version 9, checked but not yet applied. */
final class IpfixMessage {
  private static final int SET_HEADER_BYTES = 4;
  private static final int NETFLOW_TEMPLATE_SET = 0;
  private static final int NETFLOW_OPTIONS_TEMPLATE_SET = 1;

  /** A data set; without a template its records cannot be counted. */
  record DataSet(int id, @Nullable IpfixTemplate template, Cursor content, int records) {}

  final ExportSession session;
  final int sequence;
  final Map<Integer, IpfixTemplate> defined = new LinkedHashMap<>();
  final List<DataSet> data = new ArrayList<>();
  int records;
  int unknownSets;

  /** True if bytes that are neither a set nor padding follow the last set. */
  boolean hasUnreadableEnd;

  private final Templates templates;

  IpfixMessage(ExportSession session, int sequence, Templates templates) {
    this.session = session;
    this.sequence = sequence;
    this.templates = templates;
  }

  /**
   * Reads sets until only padding is left, or bytes that are no set. If that throws, {@link
   * #defined} has every template that the message began to define.
   *
   * @param announced the records and templates after which a NetFlow datagram may hold anything
   */
  void read(Cursor in, int announced) {
    int padding = Math.max(in.trailingZeros(), SET_HEADER_BYTES - 1);
    int templateSet = session.netflow9() ? NETFLOW_TEMPLATE_SET : Ipfix.TEMPLATE_SET;
    int optionsSet = session.netflow9() ? NETFLOW_OPTIONS_TEMPLATE_SET : Ipfix.OPTIONS_TEMPLATE_SET;
    for (boolean isFirst = true; in.remaining() > padding; isFirst = false) {
      int id = in.u16();
      int bytes = in.u16() - SET_HEADER_BYTES;
      boolean whole = bytes >= 0 && bytes <= in.remaining();
      if (!whole && announced > 0 && records + defined.size() >= announced) {
        unknownSets++;
        return;
      }
      Cursor content = in.slice(whole ? bytes : in.remaining());
      boolean hasTemplates = id == templateSet || id == optionsSet;
      // A template that is cut short must withdraw the older one, so it is no spare bytes.
      if (!whole && !isFirst && !(hasTemplates && beginsWithTemplate(content))) {
        hasUnreadableEnd = true;
        return;
      }
      if (hasTemplates) {
        readTemplates(content, id == optionsSet);
      } else if (id < Ipfix.FIRST_DATA_SET) {
        unknownSets++;
      } else {
        readData(id, content);
      }
      Cursor.require(whole);
    }
  }

  private static boolean beginsWithTemplate(Cursor content) {
    return content.remaining() >= Integer.BYTES && content.rest().u16() >= Ipfix.FIRST_DATA_SET;
  }

  private void readData(int id, Cursor content) {
    IpfixTemplate template =
        defined.containsKey(id) ? defined.get(id) : templates.find(session, id);
    int count = template == null || template.isRefused() ? 0 : template.count(content);
    records += count;
    data.add(new DataSet(id, template, content, count));
  }

  private void readTemplates(Cursor in, boolean options) {
    int padding = Math.max(in.trailingZeros(), 3);
    while (in.remaining() > padding) {
      int id = in.u16();
      int first = in.u16();
      boolean netflowOptions = options && session.netflow9();
      // No fields: a withdrawal, which is ignored over UDP (RFC 7011, section 8.4).
      if (first > 0 || netflowOptions) {
        Cursor.require(id >= Ipfix.FIRST_DATA_SET);
        defined.put(id, IpfixTemplate.REFUSED);
        defined.put(id, readTemplate(in, first, options));
      }
    }
  }

  /** NetFlow gives an options template's scope and other fields in bytes, the others count them. */
  private IpfixTemplate readTemplate(Cursor in, int first, boolean options) {
    int second = options ? in.u16() : 0;
    if (!session.netflow9()) {
      return IpfixTemplate.ofIpfix(in, first, second, options);
    }
    return options
        ? IpfixTemplate.ofNetflow9(in, (first + second) / 4, first / 4, true)
        : IpfixTemplate.ofNetflow9(in, first, 0, false);
  }
}
