package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.collector.Collector;
import io.quorate.fabric.collector.Estimate;
import io.quorate.fabric.export.DatagramDecoder;
import io.quorate.fabric.export.Sample;
import io.quorate.fabric.export.Statistic;
import io.quorate.fabric.report.Columns;
import io.quorate.fabric.report.Document;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;

/** One table of {@code collect}. If it covers no time, it has counts in place of rates. */
record CollectReport(
    boolean total, Estimate seconds, List<Collector.Row> rows, DatagramDecoder decoder, int top)
    implements Document {

  @Override
  public String text() {
    String time =
        seconds.low() < seconds.high()
            ? seconds.text(1)
            : String.format(Locale.ROOT, "%.1f", seconds.value());
    StringJoiner heading =
        new StringJoiner(", ", (total ? "total of " : "last ") + time + " s; so far ", "\n");
    for (Statistic each : Statistic.values()) {
      long count = decoder.statistics().get(each);
      if (count > 0 || each == Statistic.DATAGRAMS) {
        heading.add(each.word() + " " + count);
      }
    }
    if (rows.isEmpty()) {
      return heading.toString();
    }
    String unit = (seconds.value() > 0 ? "/s" : "") + " (95 %)";
    List<List<String>> lines = new ArrayList<>();
    lines.add(
        List.of("agent", "sampler", "samples", "packets" + unit, "bytes" + unit, "of", "flow"));
    rows.stream().limit(top).map(this::cells).forEach(lines::add);
    return heading
        + Columns.leftAligned(lines)
        + (rows.size() > top ? "and " + (rows.size() - top) + " more; see --top\n" : "")
        + (total ? "" : "\n");
  }

  private List<String> cells(Collector.Row row) {
    Sample.Key key = row.key();
    Estimate divisor = seconds.value() > 0 ? seconds : Estimate.exactly(1);
    return List.of(
        key.agent(),
        key.sampler().replaceAll("\\s", " "),
        Long.toString(row.traffic().samples()),
        row.traffic().packets().per(divisor).text(1),
        row.traffic().bytes().per(divisor).text(0),
        layer(key),
        key.flow() + (key.dropped().isEmpty() ? "" : " dropped: " + key.dropped()));
  }

  private static String layer(Sample.Key key) {
    return key.layer().name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String json() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("total", total);
    document.put("seconds", seconds.value());
    document.put("seconds-low", seconds.low());
    document.put("seconds-high", seconds.high());
    for (Statistic each : Statistic.values()) {
      document.put(each.word(), decoder.statistics().get(each));
    }
    document.put("flows", rows.stream().limit(top).map(this::document).toList());
    document.put("counters", decoder.counters());
    return JsonText.write(document) + "\n";
  }

  private Map<String, Object> document(Collector.Row row) {
    Map<String, Object> flow = new LinkedHashMap<>();
    flow.put("agent", row.key().agent());
    flow.put("sampler", row.key().sampler());
    flow.put("flow", row.key().flow().toString());
    flow.put("dropped", row.key().dropped());
    flow.put("samples", row.traffic().samples());
    flow.put("packets", row.traffic().packets());
    flow.put("bytes", row.traffic().bytes());
    flow.put("bytes-of", layer(row.key()));
    flow.put("unknown", row.traffic().unknown());
    if (seconds.value() > 0) {
      flow.put("packets-per-second", row.traffic().packets().per(seconds));
      flow.put("bytes-per-second", row.traffic().bytes().per(seconds));
    }
    return flow;
  }
}
