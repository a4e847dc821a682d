package io.quorate.cli.topology;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.json.JsonText;
import io.quorate.cli.topology.Topology.Edge;
import io.quorate.cli.topology.Topology.Kind;
import io.quorate.cli.topology.Topology.Node;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the {@code topology.json} of the P4 tutorials. */
public final class P4Topology {

  private static final String LINK = "write a link like [\"h1\", \"s1-p1\", \"5ms\", 10]";

  private final TextFile file;

  private P4Topology(TextFile file) {
    this.file = file;
  }

  /** Throws a {@link BadFile} for a mistake. */
  public static Topology read(TextFile file) {
    return new P4Topology(file).topology();
  }

  private Topology topology() {
    if (!(json() instanceof Map<?, ?> top && top.get("links") instanceof List<?> links)) {
      throw BadFile.whole(file.name(), "has no list of \"links\"", LINK);
    }
    return new Topology(
        file.name(),
        Stream.concat(nodes(top, "switches", Kind.SWITCH), nodes(top, "hosts", Kind.HOST)).toList(),
        links.stream().map(this::edge).toList(),
        List.of("The source's addresses, port numbers and P4 programs are left out."));
  }

  private @Nullable Object json() {
    try {
      return JsonText.parse(file.text());
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(file.name(), String.valueOf(e.getMessage()), "correct the JSON");
    }
  }

  /** Older tutorials list the names, and newer ones have a table. */
  private Stream<Node> nodes(Map<?, ?> top, String key, Kind kind) {
    Collection<?> names =
        switch (top.get(key)) {
          case Map<?, ?> table -> table.keySet();
          case List<?> list -> list;
          case null, default ->
              throw BadFile.whole(
                  file.name(), "has no \"" + key + "\"", "add a table with their names as keys");
        };
    return names.stream().map(each -> new Node(String.valueOf(each), kind, null));
  }

  /** A number is a delay in milliseconds, and a rate in Mbit/s. */
  private Edge edge(@Nullable Object link) {
    if (!(link instanceof List<?> parts) || parts.size() < 2 || parts.size() > 4) {
      throw BadFile.whole(file.name(), JsonText.write(link) + " is not a link", LINK);
    }
    Map<String, Object> given = new HashMap<>();
    if (parts.size() > 2) {
      given.put("delay", parts.get(2) instanceof Number ms ? ms + "ms" : parts.get(2));
    }
    if (parts.size() > 3) {
      given.put("bw", parts.get(3));
    }
    String where = "%s: link %s-%s".formatted(file.name(), parts.get(0), parts.get(1));
    return new Edge(end(parts.get(0)), end(parts.get(1)), new TcLink(where, given).keys());
  }

  private static String end(@Nullable Object withPort) {
    return String.valueOf(withPort).replaceFirst("-p\\d+$", "");
  }
}
