package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.base.text.Printable;
import io.quorate.cli.topology.GraphMl;
import io.quorate.cli.topology.ImportedFabric;
import io.quorate.cli.topology.MininetTopo;
import io.quorate.cli.topology.P4Topology;
import io.quorate.cli.topology.Topology;
import io.quorate.cli.topology.TopologyFormat;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.NodeNames;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate import}: a fabric file for a topology of another tool. */
@Command(
    name = "import",
    description = {
      "Needs no root, and starts no network. A script for Mininet is run, by Mininet's Python. The"
          + " roles are chosen as by attach. --switches also takes the word all. In a graph without"
          + " hosts, --clients and --hosts name the switches that get one. See docs/files/import.md."
    },
    footer = {
      "  ./quorate import --topo tree,2,3 --link tc,bw=100,delay=1ms",
      "  ./quorate import examples/experiments/pod.py --out my-pod.yaml",
      "  ./quorate import examples/experiments/europe.graphml --switches all"
    })
final class ImportVerb implements Callable<Integer> {

  private static final int NAME_CHARS_MAX = 24;

  private final Console console;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "A script for mn --custom, a GraphML file, or a P4 tutorial's topology.json.")
  private @Nullable Path file;

  @Option(
      names = "--topo",
      paramLabel = "TOPO",
      description = "As for mn, like tree,2,3. Default: the only topology of the script.")
  private String topo = "";

  @Option(
      names = "--link",
      paramLabel = "LINK",
      description =
          "As for mn, like tc,bw=10,delay=5ms. Default: links have only their own settings.")
  private String link = "";

  @Option(
      names = "--link-delay",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "In GraphML, the delay of a link to a node without coordinates. Default: such a node is"
              + " put amid its neighbours.")
  private @Nullable Long delayNs;

  @Mixin private RoleFlags roles = new RoleFlags();

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = "The fabric file, which must not exist. Default: the source's name with .yaml.")
  private @Nullable Path out;

  ImportVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    long electionNs = roles.electionNs();
    Topology topology = read();
    String name = name();
    Path target = out == null ? Path.of(name + ".yaml") : out;
    try {
      ImportedFabric imported = new ImportedFabric(topology, roles.options());
      String text = imported.text(name, electionNs);
      Fabric fabric = FabricFile.parse(TextFile.of(topology.source(), text.getBytes(UTF_8)));
      Files.writeString(target, text, StandardOpenOption.CREATE_NEW);
      imported.notes().forEach(each -> print("note", each));
      describe(fabric, ShellText.word(target.toString()));
      return ExitCode.FINE;
    } catch (TopologyException e) {
      console.complain(Printable.line(topology.source() + ": " + e.getMessage()));
      return ExitCode.BAD_INPUT;
    } catch (FileAlreadyExistsException e) {
      throw BadFile.whole(target.toString(), "exists", "delete it, or name another with --out");
    } catch (IOException e) {
      throw BadFile.whole(
          target.toString(), "cannot be written: " + FileErrors.of(target, e), "change --out");
    }
  }

  private Topology read() throws IOException, InterruptedException {
    if (file != null && !Files.exists(file) && TopologyFormat.isTopo(file.toString())) {
      topo = file.toString();
      file = null;
    }
    if (file == null && topo.isEmpty()) {
      throw BadFile.whole("import", "needs a topology", "name a file, or give --topo");
    }
    TextFile text = file == null ? new TextFile("", "") : TextFile.read(file);
    TopologyFormat format =
        file == null
            ? TopologyFormat.MININET
            : TopologyFormat.of(text)
                .orElseThrow(() ->
                    BadFile.whole(
                        text.name(),
                        "is neither GraphML, a P4 topology.json nor a script for Mininet",
                        "check that it is the right file"));
    if (format != TopologyFormat.MININET && !(topo + link).isEmpty()) {
      throw BadFile.whole(text.name(), "is " + format, "leave out --topo and --link");
    }
    if (format != TopologyFormat.GRAPHML && delayNs != null) {
      throw BadFile.whole("--link-delay", "is only for GraphML", "for Mininet, use --link");
    }
    if (format == TopologyFormat.MININET && file != null) {
      console.complain(Printable.line("running " + file + " with Mininet's Python"));
    }
    return switch (format) {
      case GRAPHML -> GraphMl.read(text, delayNs);
      case P4 -> P4Topology.read(text);
      case MININET -> new MininetTopo(text.name(), topo, link).build();
    };
  }

  private String name() {
    String source =
        file == null ? topo : String.valueOf(file.getFileName()).replaceFirst("\\.\\w+$", "");
    String name = source.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
    name = name.matches("[a-z].*") ? name : "net-" + name;
    return name.substring(0, Math.min(name.length(), NAME_CHARS_MAX)).replaceFirst("-+$", "");
  }

  private void describe(Fabric fabric, String path) {
    List<String> voters =
        fabric.group().names(fabric.group().initial().acceptors()).stream()
            .map(NodeNames::yaml)
            .toList();
    print("wrote", path);
    print("switches", String.valueOf(fabric.switches().size()));
    print("members", String.join(", ", voters));
    print("see it", console.command() + " view " + path);
    print("run it", console.command() + " run " + path);
    print(
        "each leader",
        "%s sweep %s --baseline switches --vary %s"
            .formatted(
                console.command(),
                path,
                ShellText.word("paxos.leader=" + String.join(",", voters))));
  }

  private void print(String label, String text) {
    console.out().print("%-14s %s\n".formatted(label, Printable.line(text)));
  }
}
