package io.quorate.fabric.export;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The templates of all exporters, and the data sets that wait for theirs. */
final class Templates {
  /** A template weighs its fields, and this much for itself. */
  private static final int TEMPLATE_WEIGHT = 8;

  static final int FIELDS_EACH_MAX = 1 << 17;
  private static final int FIELDS_MAX = 1 << 21;

  /** A waiting set weighs its bytes, and this much for itself. */
  private static final int SET_WEIGHT = 1_024;

  static final int WAITING_BYTES_EACH_MAX = 4 << 20;
  private static final int WAITING_BYTES_MAX = 32 << 20;

  /**
   * A data set whose template is not known.
   *
   * @param sequence the number of its message, plus the records that were decoded of that
   */
  record WaitingSet(ExportSession session, int id, int sequence, Cursor content) {}

  private record Key(ExportSession session, int id) {}

  private final ExporterMap<Key, IpfixTemplate> known;
  private final ExporterMap<WaitingSet, WaitingSet> waiting =
      new ExporterMap<>(
          WAITING_BYTES_EACH_MAX,
          WAITING_BYTES_MAX,
          each -> SET_WEIGHT + each.content.remaining(),
          _ -> {});

  Templates(Statistics statistics) {
    known =
        new ExporterMap<>(
            FIELDS_EACH_MAX,
            FIELDS_MAX,
            each -> TEMPLATE_WEIGHT + each.fields().size(),
            _ -> statistics.add(Statistic.FORGOTTEN, 1));
  }

  @Nullable IpfixTemplate find(ExportSession session, int id) {
    IpfixTemplate own = known.get(session.exporter(), new Key(session, id));
    return own == null ? known.get(session.exporter(), new Key(wider(session), id)) : own;
  }

  /**
   * NetFlow's templates hold for every source port (RFC 3954, section 5.1). Open vSwitch 3.1 sends
   * templates for only one of its domains.
   */
  private static ExportSession wider(ExportSession session) {
    return session.netflow9() ? session.fromAllPorts() : session.inAllDomains();
  }

  /** Returns false if the template was known already. */
  boolean define(ExportSession session, int id, IpfixTemplate template) {
    Key key = new Key(session, id);
    boolean changed = !template.equals(known.get(session.exporter(), key));
    if (changed) {
      known.put(session.exporter(), key, template);
    }
    if (session.netflow9() || template.kind() == IpfixTemplate.Kind.OPEN_VSWITCH_FLOWS) {
      known.put(session.exporter(), new Key(wider(session), id), template);
    }
    return changed;
  }

  /** The set's content must be its own copy. */
  void hold(WaitingSet set) {
    waiting.put(set.session.exporter(), set, set);
  }

  /** Removes and returns the exporter's sets whose template has come, in their order. */
  List<WaitingSet> release(String exporter) {
    List<WaitingSet> ready = new ArrayList<>(waiting.values(exporter));
    ready.removeIf(each -> find(each.session, each.id) == null);
    ready.forEach(each -> waiting.remove(exporter, each));
    return ready;
  }
}
