package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Lookup;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.pipeline.PipelineDesign;
import io.quorate.fabric.report.Document;
import io.quorate.sim.network.PacketPath;
import io.quorate.sim.network.PacketPath.Hop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * What {@code quorate path} prints.
 *
 * @param names the port names of each switch
 * @param allMisses true for a nearest miss in every table, not only where a lost packet ends
 */
record PathReport(
    List<PacketPath> paths,
    boolean isUnanswered,
    PipelineDesign design,
    Function<String, Names> names,
    boolean allMisses)
    implements Document {
  @Override
  public String text() {
    return paths.stream().map(this::text).collect(Collectors.joining("\nthe answer:\n"))
        + (isUnanswered ? "no host sends an answer\n" : "");
  }

  private String text(PacketPath path) {
    String sender = path.hops().getFirst().node();
    boolean arrived = path.receivers().stream().anyMatch(host -> !host.equals(sender));
    List<String> lines = new ArrayList<>();
    for (Hop hop : path.hops()) {
      lines.add(
          hop.node() + (hop.from().isEmpty() ? "" : ", from " + hop.from()) + ": " + hop.packet());
      for (int i = 0; i < hop.lookups().size(); i++) {
        boolean last = i == hop.lookups().size() - 1;
        addLookup(lines, hop, hop.lookups().get(i), allMisses || (last && !arrived));
      }
      hop.results().forEach(result -> lines.add("  => " + result));
    }
    lines.add(
        arrived
            ? "reaches " + String.join(", ", path.receivers())
            : path.receivers().isEmpty()
                ? "reaches no host"
                : "reaches no other host; the network answers " + sender);
    return String.join("\n", lines) + "\n";
  }

  private void addLookup(List<String> lines, Hop hop, Lookup lookup, boolean withMiss) {
    Flow matched = lookup.matched();
    Flow nearest = lookup.nearest();
    lines.add(
        row(
            app(lookup.table()) + " " + lookup.table(),
            matched == null ? "no match" : entry(hop, matched)));
    if (withMiss && nearest != null) {
      lines.add(row("  nearest miss", entry(hop, nearest)));
      lines.add(row("  packet has", lookup.actual()));
    }
  }

  private static String row(String label, String value) {
    return "  %-15s %s".formatted(label, value);
  }

  private String app(int table) {
    return design.apps().stream()
        .filter(app -> app.table() == table)
        .map(App::name)
        .findFirst()
        .orElse("table");
  }

  /** Without its table and cookie, which the app's name replaces. */
  private String entry(Hop hop, Flow flow) {
    return flow.text(names.apply(hop.node())).replaceFirst("^((table|cookie)=\\w+, ?)+", "");
  }

  @Override
  public String json() {
    return JsonText.writeIndented(paths.stream().map(this::json).toList()) + "\n";
  }

  private Map<String, Object> json(PacketPath path) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("receivers", path.receivers());
    object.put("hops", path.hops().stream().map(this::json).toList());
    return object;
  }

  private Map<String, Object> json(Hop hop) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("node", hop.node());
    object.put("from", hop.from());
    object.put("packet", hop.packet());
    object.put("lookups", hop.lookups().stream().map(each -> json(hop, each)).toList());
    object.put("results", hop.results());
    return object;
  }

  private Map<String, Object> json(Hop hop, Lookup lookup) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("table", lookup.table());
    object.put("app", app(lookup.table()));
    if (lookup.matched() != null) {
      object.put("entry", entry(hop, lookup.matched()));
    }
    if (lookup.nearest() != null) {
      object.put("nearest-miss", entry(hop, lookup.nearest()));
      object.put("packet-has", lookup.actual());
    }
    return object;
  }
}
