package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Units;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.flow.Flow;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Which flows a fabric's switches sample; see {@code docs/files/sampling.md}.
 *
 * @param collector where datagrams are sent; null if they are only recorded
 * @param headerBytes how much of a frame an sFlow sample holds
 * @param countersNs time between counter samples; 0 for none
 */
public record Sampling(
    @Nullable Endpoint collector, int headerBytes, long countersNs, List<Rule> flows) {

  /** The {@code collector_set_id} that every switch has. */
  public static final int COLLECTOR_SET = 1;

  public static final int SAMPLERS_MAX = 16;

  /** The tables from this one on belong to the samplers. */
  public static final int FIRST_TABLE = Flow.TABLE_MAX + 1 - SAMPLERS_MAX;

  static final String DROPPED = "dropped";

  public Sampling {
    flows = List.copyOf(flows);
  }

  /**
   * One sampler. It sees the frames that satisfy all its conditions.
   *
   * @param match in flow syntax, empty for all frames, or {@code dropped}
   * @param table in which the frame is looked up or dropped; null for any
   * @param cookie of the entry that the frame hits; null for any, and for a miss
   * @param on switch names; empty for all
   * @param copy whether Open vSwitch copies the frames to our agent; null to decide by the match
   * @param source file and line, for messages
   */
  public record Rule(
      String name,
      String match,
      @Nullable Integer table,
      @Nullable Long cookie,
      List<String> on,
      int oneIn,
      @Nullable Boolean copy,
      String source) {
    public Rule {
      on = List.copyOf(on);
    }

    public boolean selectsDrops() {
      return match.equals(DROPPED);
    }

    /** The name under which drops in a table are exported. */
    public String dropName(int dropTable) {
      return name + "/table-" + dropTable;
    }

    private String yaml() {
      return "{name: "
          + name
          + (match.isEmpty() ? "" : ", match: " + Entry.yamlText(match))
          + (table == null ? "" : ", table: " + table)
          + (cookie == null ? "" : ", cookie: 0x" + Long.toHexString(cookie))
          + (on.isEmpty() ? "" : ", on: " + on)
          + (copy == null ? "" : ", copy: " + (copy ? "yes" : "no"))
          + ", one-in: "
          + oneIn
          + "}";
    }
  }

  String yaml() {
    StringJoiner lines = new StringJoiner("\n");
    if (collector != null) {
      lines.add("collector: \"" + collector + "\"");
    }
    lines.add("header: " + headerBytes + " bytes");
    lines.add("counters: " + (countersNs == 0 ? PaxosReader.NEVER : Units.time(countersNs)));
    lines.add(flows.isEmpty() ? "flows: []" : "flows:");
    flows.forEach(each -> lines.add("  - " + each.yaml()));
    return lines.toString();
  }
}
