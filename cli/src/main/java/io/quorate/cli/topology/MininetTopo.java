package io.quorate.cli.topology;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.file.BadFile;
import io.quorate.base.json.JsonText;
import io.quorate.cli.topology.Topology.Edge;
import io.quorate.cli.topology.Topology.Kind;
import io.quorate.cli.topology.Topology.Node;
import io.quorate.ovs.topology.SystemPrograms;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Lets Mininet's own Python build a {@code Topo}.
 *
 * @param script as for {@code mn --custom}; empty for none
 * @param topo as for {@code mn --topo}; empty for the script's only topology
 * @param link as for {@code mn --link}
 */
public record MininetTopo(String script, String topo, String link) {

  private String source() {
    return script.isEmpty() ? "--topo " + topo : script;
  }

  /** Runs the script, and throws a {@link BadFile} if that fails. */
  public Topology build() throws IOException, InterruptedException {
    Map<?, ?> built = (Map<?, ?>) Objects.requireNonNull(JsonText.parse(output()));
    List<Node> nodes = new ArrayList<>();
    ((Map<?, ?>) Objects.requireNonNull(built.get("nodes")))
        .forEach(
            (name, kind) -> nodes.add(new Node((String) name, Kind.valueOf((String) kind), null)));
    List<Edge> edges = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    for (Object each : (List<?>) Objects.requireNonNull(built.get("links"))) {
      Map<?, ?> found = (Map<?, ?>) each;
      String a = String.valueOf(found.get("a"));
      String b = String.valueOf(found.get("b"));
      Map<?, ?> given = (Map<?, ?>) Objects.requireNonNull(found.get("given"));
      edges.add(
          new Edge(a, b, new TcLink("%s: link %s-%s".formatted(source(), a, b), given).keys()));
      if (Boolean.FALSE.equals(found.get("even"))) {
        notes.add(
            "The two directions of %s-%s differ. Both get the first's settings.".formatted(a, b));
      }
    }
    return new Topology(source(), nodes, edges, notes);
  }

  private String output() throws IOException, InterruptedException {
    Path mn =
        SystemPrograms.ofThisProcess()
            .find("mn")
            .orElseThrow(
                () -> BadFile.whole(source(), "needs Mininet", "run `apt-get install mininet`"));
    String interpreter = Files.readAllLines(mn).getFirst().replaceFirst("^#! *", "");
    List<String> command = new ArrayList<>(List.of(interpreter.split(" +")));
    try (InputStream code = MininetTopo.class.getResourceAsStream("mininet_topo.py")) {
      command.addAll(
          List.of("-B", "-c", new String(Objects.requireNonNull(code).readAllBytes(), UTF_8)));
    }
    command.addAll(List.of(mn.toString(), script, topo, link));
    Path printed = Files.createTempFile("quorate", ".txt");
    try {
      Process python = new ProcessBuilder(command).redirectError(printed.toFile()).start();
      python.getOutputStream().close();
      String result = new String(python.getInputStream().readAllBytes(), UTF_8);
      if (python.waitFor() != 0 || result.isEmpty()) {
        throw failure(new String(Files.readAllBytes(printed), UTF_8));
      }
      return result;
    } finally {
      Files.delete(printed);
    }
  }

  /** Python ends a traceback with the error. The script's last frame has the line. */
  private BadFile failure(String printed) {
    String frame = "  File \"" + script + "\", line ";
    int line =
        printed
            .lines()
            .filter(each -> each.startsWith(frame))
            .map(each -> Integer.parseInt(each.substring(frame.length()).replaceFirst(",.*", "")))
            .reduce(0, (_, last) -> last);
    String error = printed.strip().lines().reduce("it has ended early", (_, last) -> last);
    String[] parts = (error + "; check --topo").split("; ", 3);
    return line == 0
        ? BadFile.whole(source(), parts[0], parts[1])
        : BadFile.at(script, line, 1, error, "correct the script, or the arguments of --topo");
  }
}
