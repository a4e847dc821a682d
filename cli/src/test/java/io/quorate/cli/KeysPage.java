package io.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The keys of the files, as a page of the manual. Each table comes from the list of keys that a
 * reader accepts, and from that list's Javadoc, which must define exactly those keys.
 */
final class KeysPage {

  /**
   * One table.
   *
   * @param reader below {@code io.quorate}
   * @param list the name of its constant
   */
  private record Keys(String heading, String reader, String list) {}

  private static final List<Keys> TABLES =
      List.of(
          new Keys("## The fabric file", "fabric.FabricReader", "KEYS"),
          new Keys("### A host", "fabric.Nodes", "ALL_KEYS"),
          new Keys("### A link", "fabric.Wiring", "LINK_KEYS"),
          new Keys("### The service", "fabric.ServiceReader", "KEYS"),
          new Keys("### A Paxos group", "fabric.PaxosReader", "KEYS"),
          new Keys("### Costs", "fabric.Costs", "KEYS"),
          new Keys("### An app", "fabric.pipeline.PipelineReader", "KEYS"),
          new Keys("### A rule of expect", "fabric.ExpectReader", "KEYS"),
          new Keys("### A VXLAN port", "fabric.VxlanFields", "KEYS"),
          new Keys("### Sampling", "fabric.SamplingReader", "KEYS"),
          new Keys("### A sampler", "fabric.SamplingReader", "SAMPLER_KEYS"),
          new Keys("### A machine", "fabric.MachinesReader", "MACHINE_KEYS"),
          new Keys("### The underlay", "fabric.MachinesReader", "UNDERLAY_KEYS"),
          new Keys("## Faults", "fabric.fault.FaultReader", "FAULT_KEYS"),
          new Keys("## A trunk", "trunk.config.TrunkConfig", "KEYS"),
          new Keys("### A peer's options", "trunk.config.TrunkConfigReader", "OPTION_KEYS"),
          new Keys("### A trunk's limits", "trunk.config.TrunkConfigReader", "LIMIT_KEYS"),
          new Keys("### An endpoint", "trunk.udp.RelayConfig", "ENDPOINT_KEYS"),
          new Keys("## A node", "node.NodeConfig", "OWN_KEYS"),
          new Keys("## A member of the store", "store.StoreConfig", "KEYS"),
          new Keys("## A controller", "control.server.ControlConfig", "KEYS"),
          new Keys("### A controller's switches", "control.ovs.DriverConfig", "KEYS"));

  private KeysPage() {}

  static String text() throws IOException, ReflectiveOperationException {
    StringBuilder page = new StringBuilder("# Keys of the files\n\n");
    page.append("This page is generated from the files' readers. All files are YAML, and their");
    page.append(" numbers have [units](../files/fabric-file.md#numbers-have-units).\n");
    for (Keys keys : TABLES) {
      page.append("\n").append(table(keys));
    }
    return page.toString();
  }

  private static String table(Keys keys) throws IOException, ReflectiveOperationException {
    List<String> parts = List.of(javadoc(keys).split("</?dl>|<dt>", -1));
    StringBuilder table = new StringBuilder(keys.heading() + "\n\n" + parts.getFirst().strip());
    table.append("\n\n| key | meaning |\n| --- | --- |\n");
    List<String> defined = new ArrayList<>();
    for (String item : parts.stream().filter(each -> each.contains("<dd>")).toList()) {
      String[] cells = item.split("<dd>", 2);
      defined.addAll(List.of(cells[0].strip().replace("`", "").split(", ", -1)));
      table.append("| %s | %s |\n".formatted(cells[0].strip(), cells[1].strip()));
    }
    assertThat(defined)
        .as("the keys that the Javadoc of %s.%s defines", keys.reader(), keys.list())
        .containsExactlyInAnyOrderElementsOf(accepted(keys));
    return table.toString();
  }

  private static List<String> accepted(Keys keys) throws ReflectiveOperationException {
    Field list = Class.forName("io.quorate." + keys.reader()).getDeclaredField(keys.list());
    list.setAccessible(true);
    return ((List<?>) list.get(null)).stream().map(String::valueOf).toList();
  }

  /** On one line, with Markdown's marks for code. */
  private static String javadoc(Keys keys) throws IOException {
    String source = Files.readString(source(keys.reader()));
    Matcher list = Pattern.compile("\\*/\\s+[a-z ]+List<String> " + keys.list()).matcher(source);
    assertThat(list.find()).as("%s has Javadoc", keys).isTrue();
    return source
        .substring(source.lastIndexOf("/**", list.start()) + "/**".length(), list.start())
        .replaceAll("(\\s*\n +\\*)+\\s*", " ")
        .replaceAll("\\{@code ((?:[^{}]|\\{(?:[^{}]|\\{[^{}]*})*})*)}", "`$1`");
  }

  private static Path source(String reader) throws IOException {
    String file = "src/main/java/io/quorate/" + reader.replace('.', '/') + ".java";
    for (String module : ModulesTest.modules().keySet()) {
      if (Files.exists(ModulesTest.folder(module).resolve(file))) {
        return ModulesTest.folder(module).resolve(file);
      }
    }
    throw new AssertionError("no module has " + file);
  }
}
