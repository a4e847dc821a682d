package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.Units;
import io.quorate.fabric.export.Endpoint;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.packet.Ethernet;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the {@code sampling} key. Matches are parsed later, with each switch's names. */
final class SamplingReader {

  private static final int HEADER_BYTES_DEFAULT = 128;
  private static final int HEADER_BYTES_MAX = 256;
  private static final long SECOND_NS = 1_000_000_000;

  /**
   * The table {@code sampling}.
   *
   * <dl>
   *   <dt>{@code collector}
   *   <dd>The address and UDP port to which {@code run} and {@code live run} send the samples.
   *       Default: they are only saved.
   *   <dt>{@code header}
   *   <dd>The bytes of a frame in an sFlow sample, 14 to 256. Default: 128.
   *   <dt>{@code counters}
   *   <dd>The time between counter samples in the simulator, or {@code never}. Default: 10s.
   *   <dt>{@code flows}
   *   <dd>Up to 16 samplers.
   * </dl>
   */
  private static final List<String> KEYS = List.of("collector", "header", "counters", "flows");

  /**
   * An entry under {@code flows} in {@code sampling}.
   *
   * <dl>
   *   <dt>{@code name}
   *   <dd>Its name in the summary and at the collector. Required.
   *   <dt>{@code one-in}
   *   <dd>The sampling rate, 1 to 65,535. Required.
   *   <dt>{@code match}
   *   <dd>A match in flow syntax, or {@code dropped}. Default: every frame.
   *   <dt>{@code table}
   *   <dd>The table in which the frame is looked up or dropped. Default: 0, or any with {@code
   *       cookie} or {@code dropped}.
   *   <dt>{@code cookie}
   *   <dd>Only frames that hit an entry with this cookie.
   *   <dt>{@code on}
   *   <dd>The switches. Default: all.
   *   <dt>{@code copy}
   *   <dd>With {@code yes}, a live switch copies each selected frame, so that samples have raw
   *       headers. Default: {@code yes} only for an EtherType other than IP.
   * </dl>
   */
  private static final List<String> SAMPLER_KEYS =
      List.of("name", "match", "table", "cookie", "on", "one-in", "copy");

  private final List<String> switches;
  private final DeclaredNames names = new DeclaredNames("a sampler");

  private SamplingReader(List<Switch> switches) {
    this.switches = switches.stream().map(Switch::name).toList();
  }

  static @Nullable Sampling read(@Nullable Entry entry, List<Switch> switches) {
    if (entry == null) {
      return null;
    }
    Fields fields = entry.fields("sampling", KEYS);
    Entry collector = fields.get("collector");
    Entry header = fields.get("header");
    Entry flows = fields.get("flows");
    List<Entry> rules = flows == null ? List.of() : flows.list("a list of samplers");
    if (rules.size() > Sampling.SAMPLERS_MAX) {
      throw rules
          .get(Sampling.SAMPLERS_MAX)
          .bad(rules.size() + " samplers", "keep at most " + Sampling.SAMPLERS_MAX);
    }
    return new Sampling(
        collector == null ? null : collector(collector),
        header == null
            ? HEADER_BYTES_DEFAULT
            : (int) Units.bytes(header, Ethernet.HEADER_BYTES, HEADER_BYTES_MAX),
        countersNs(fields.get("counters")),
        rules.stream().map(new SamplingReader(switches)::rule).toList());
  }

  private static Endpoint collector(Entry entry) {
    Endpoint collector = Endpoint.parse(entry::bad, entry.text("an address, like 127.0.0.1:6343"));
    if (collector.port() == 0) {
      throw entry.bad("nothing can be sent to port 0", "write the collector's port");
    }
    return collector;
  }

  private static long countersNs(@Nullable Entry entry) {
    if (entry == null) {
      return 10 * SECOND_NS;
    }
    return entry.word("a time, or never").equals(PaxosReader.NEVER)
        ? 0
        : Units.timeNs(entry, SECOND_NS / 100, 3_600 * SECOND_NS);
  }

  private Sampling.Rule rule(Entry entry) {
    Fields fields = entry.fields("a sampler", SAMPLER_KEYS);
    Entry name = fields.need("name", "name: service");
    Entry match = fields.get("match");
    Entry cookie = fields.get("cookie");
    Entry table = fields.get("table");
    Entry on = fields.get("on");
    String text = match == null ? "" : match.text("a match in quotes, or dropped").strip();
    boolean drops = text.equalsIgnoreCase(Sampling.DROPPED);
    if (drops && cookie != null) {
      throw cookie.bad("drops cannot be selected by cookie", "remove the match or the cookie");
    }
    Entry copy = fields.get("copy");
    if (drops && copy != null && copy.yesOrNo()) {
      throw copy.bad("dropped frames cannot be copied", "remove \"copy\"");
    }
    Integer number = drops || cookie != null ? null : 0;
    if (table != null) {
      number = (int) Units.count(table, "a table", 0, Sampling.FIRST_TABLE - 1);
    }
    return new Sampling.Rule(
        names.declare(name, DeclaredNames.plain(name, 32)),
        drops ? Sampling.DROPPED : text,
        number,
        cookie == null ? null : cookie(cookie),
        on == null ? List.of() : switches(on),
        (int) Units.count(fields.need("one-in", "one-in: 64"), "frames", 1, Action.Sample.CERTAIN),
        copy == null ? null : copy.yesOrNo(),
        entry.file() + ":" + entry.line());
  }

  private static long cookie(Entry entry) {
    String text = entry.word("a cookie, like 0x11");
    try {
      return text.startsWith("0x")
          ? Long.parseUnsignedLong(text.substring(2), 16)
          : Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw entry.bad(Entry.quoted(text) + " is not a cookie", "write a 64-bit number, like 0x11");
    }
  }

  private List<String> switches(Entry on) {
    List<String> chosen = new ArrayList<>();
    for (Entry each : on.oneOrMore("a list of switches")) {
      String name = each.text("a switch's name");
      if (!switches.contains(name)) {
        throw each.bad(
            "there is no switch " + Entry.quoted(name),
            Nearest.advice(name, switches, "the switches are"));
      }
      chosen.add(name);
    }
    if (chosen.isEmpty()) {
      throw on.bad("no switch is named", "name one, or remove \"on\" to sample on all");
    }
    return chosen;
  }
}
