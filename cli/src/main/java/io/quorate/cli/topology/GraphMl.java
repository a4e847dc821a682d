package io.quorate.cli.topology;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.Units;
import io.quorate.cli.topology.Topology.Edge;
import io.quorate.cli.topology.Topology.Kind;
import io.quorate.cli.topology.Topology.Node;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.Position;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jgrapht.nio.Attribute;
import org.jgrapht.nio.ImportException;
import org.jgrapht.nio.graphml.SimpleGraphMLEventDrivenImporter;
import org.jspecify.annotations.Nullable;
import org.xml.sax.SAXParseException;

/** Reads GraphML with the attributes of the Topology Zoo. Each node is a switch. */
public final class GraphMl {

  /** In glass fibre, about two thirds of that in a vacuum. */
  private static final long LIGHT_KM_PER_S = 200_000;

  private static final double SLOW_BITS_PER_SECOND = 1e6;

  private record Link(String a, String b, Map<String, String> attributes) {}

  private final TextFile file;

  /** By a node's id, its attributes. Their names are in lower case. */
  private final Map<String, Map<String, String>> nodes = new LinkedHashMap<>();

  private final List<Link> links = new ArrayList<>();
  private final Map<String, String> names = new HashMap<>();
  private final Map<String, Position> positions = new HashMap<>();
  private final List<String> notes = new ArrayList<>();

  private GraphMl(TextFile file) {
    this.file = file;
  }

  /**
   * Throws a {@link BadFile} for a mistake.
   *
   * @param delayNs of a link to a node without coordinates; null to estimate the node's place
   */
  public static Topology read(TextFile file, @Nullable Long delayNs) {
    GraphMl graph = new GraphMl(file);
    graph.parse();
    graph.name();
    graph.place(delayNs);
    graph.noteBandwidths();
    return new Topology(
        file.name(),
        graph.nodes.keySet().stream()
            .map(id -> new Node(graph.nameOf(id), Kind.SWITCH, graph.positions.get(id)))
            .toList(),
        graph.links.stream().map(each -> graph.edge(each, delayNs)).toList(),
        graph.notes);
  }

  private void parse() {
    if (file.text().contains("<!DOCTYPE")) {
      throw BadFile.whole(file.name(), "has a DOCTYPE, whose entities are not read", "remove it");
    }
    SimpleGraphMLEventDrivenImporter importer = new SimpleGraphMLEventDrivenImporter();
    importer.setSchemaValidation(false);
    importer.addVertexConsumer(id -> {
      if (nodes.put(id, new HashMap<>()) != null) {
        throw BadFile.whole(file.name(), "two nodes have the id " + Entry.quoted(id), "change one");
      }
    });
    importer.addEdgeConsumer(
        ends -> links.add(new Link(ends.getFirst(), ends.getSecond(), new HashMap<>())));
    importer.addVertexAttributeConsumer(
        (of, value) -> put(attributesOf(of.getFirst()), of.getSecond(), value));
    importer.addEdgeAttributeConsumer(
        (of, value) -> put(links.getLast().attributes(), of.getSecond(), value));
    // The importer refuses the type that some files of the Zoo have, and yEd's keys without a name.
    String text =
        file.text()
            .strip()
            .replace("attr.type=\"integer\"", "attr.type=\"int\"")
            .replaceAll("<key (?![^<>]*attr\\.name)", "<key attr.name=\"\" ");
    try {
      importer.importInput(new StringReader(text));
    } catch (ImportException e) {
      throw switch (Objects.requireNonNullElse(e.getCause(), e)) {
        case BadFile bad -> bad;
        case SAXParseException at ->
            BadFile.at(
                file.name(),
                at.getLineNumber(),
                at.getColumnNumber(),
                "not XML: " + String.valueOf(at.getMessage()).replaceFirst("\\.$", ""),
                "correct the file");
        case Throwable other ->
            BadFile.whole(file.name(), "not GraphML: " + other.getMessage(), "correct the file");
      };
    }
  }

  private static void put(Map<String, String> attributes, String name, Attribute value) {
    if (name != null && !value.getValue().isBlank()) {
      attributes.put(name.toLowerCase(Locale.ROOT), value.getValue().strip());
    }
  }

  private Map<String, String> attributesOf(String id) {
    return nodes.getOrDefault(id, new HashMap<>());
  }

  private String nameOf(String id) {
    return names.getOrDefault(id, id);
  }

  private void name() {
    Map<String, List<String>> byLabel =
        nodes.keySet().stream()
            .collect(
                Collectors.groupingBy(
                    id -> attributesOf(id).getOrDefault("label", id).replaceAll("\\s+", " ")));
    byLabel.forEach((label, ids) ->
        ids.forEach(id -> names.put(id, ids.size() == 1 ? label : label + " (" + id + ")")));
    if (nodes.values().stream().anyMatch(each -> !each.containsKey("label"))) {
      notes.add("A node without the attribute label has its id as its name.");
    }
    if (byLabel.size() < nodes.size()) {
      notes.add("Where nodes share a label, each has its id in parentheses.");
    }
  }

  private void place(@Nullable Long delayNs) {
    nodes.keySet().forEach(this::readPosition);
    List<String> lacking =
        nodes.keySet().stream().filter(id -> !positions.containsKey(id)).toList();
    if (!positions.isEmpty()) {
      notes.add(
          String.format(
              Locale.ROOT,
              "A latency is the great-circle distance at %,d km/s, the speed of light in fibre.",
              LIGHT_KM_PER_S));
    }
    if (!lacking.isEmpty()) {
      String rule =
          delayNs == null
              ? "Each of these nodes has no coordinates, and is put amid its neighbours: "
              : "These nodes have no coordinates, so their links have "
                  + Units.time(delayNs)
                  + ": ";
      notes.add(rule + NodeNames.yaml(lacking.stream().map(this::nameOf).toList()));
      while (delayNs == null && placeAmidNeighbours()) {}
    }
  }

  private void noteBandwidths() {
    Stream.of("delay", "latency", "bandwidth", "bw", "capacity", "loss")
        .filter(name -> links.stream().anyMatch(each -> each.attributes.containsKey(name)))
        .forEach(name ->
            notes.add("The edges' attribute " + name + " has no known unit, and is not used."));
    notes.add("A bandwidth is the source's LinkSpeedRaw. A link without one has 10Gbit/s.");
    if (links.stream()
        .mapToDouble(each -> number(each.attributes, "linkspeedraw"))
        .anyMatch(each -> each > 0 && each < SLOW_BITS_PER_SECOND)) {
      notes.add("Some links have less than 1Mbit/s. A member behind one needs a light workload.");
    }
  }

  private void readPosition(String id) {
    Map<String, String> node = attributesOf(id);
    if (node.containsKey("latitude") && node.containsKey("longitude")) {
      Position at = new Position(number(node, "latitude"), number(node, "longitude"));
      if (!at.isOnEarth()) {
        throw BadFile.whole(
            file.name(), nameOf(id) + " is not on the earth", "check its Latitude and Longitude");
      }
      positions.put(id, at);
    }
  }

  private double number(Map<String, String> attributes, String name) {
    String text = attributes.getOrDefault(name, "0");
    if (!text.matches("[-+]?(\\d+\\.?\\d*|\\.\\d+)([eE][-+]?\\d+)?")) {
      throw BadFile.whole(
          file.name(), name + " " + Entry.quoted(text) + " is no number", "write it like 40.7");
    }
    return Double.parseDouble(text);
  }

  /** Places the nodes that have a placed neighbour; false if there are none. */
  private boolean placeAmidNeighbours() {
    Map<String, List<Position>> around = new HashMap<>();
    for (Link link : links) {
      for (List<String> ends : List.of(List.of(link.a, link.b), List.of(link.b, link.a))) {
        Position known = positions.get(ends.getLast());
        if (known != null && !positions.containsKey(ends.getFirst())) {
          around.computeIfAbsent(ends.getFirst(), _ -> new ArrayList<>()).add(known);
        }
      }
    }
    around.forEach((id, known) -> positions.put(id, Position.amid(known)));
    return !around.isEmpty();
  }

  private Edge edge(Link link, @Nullable Long delayNs) {
    for (String end : List.of(link.a, link.b)) {
      if (!nodes.containsKey(end)) {
        throw BadFile.whole(
            file.name(),
            "an edge leads to " + Entry.quoted(end) + ", which is no node",
            "declare it");
      }
    }
    Position a = positions.get(link.a);
    Position b = positions.get(link.b);
    long ns;
    if (a != null && b != null) {
      ns = Math.round(a.kmTo(b) * 1e6 / LIGHT_KM_PER_S) * 1_000;
    } else if (delayNs != null) {
      ns = delayNs;
    } else {
      throw BadFile.whole(
          file.name(),
          "neither %s nor a node that it reaches has a Latitude and a Longitude"
              .formatted(nameOf(link.a)),
          "give such links a delay, like --link-delay 1ms");
    }
    long bitsPerSecond = Math.round(number(link.attributes, "linkspeedraw"));
    return new Edge(
        nameOf(link.a),
        nameOf(link.b),
        ", latency: "
            + Units.time(ns)
            + (bitsPerSecond > 0 ? ", bandwidth: " + Units.bandwidth(bitsPerSecond) : ""));
  }
}
