package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.controller.Store;
import io.quorate.fabric.file.BadFile;
import io.quorate.fabric.file.Nearest;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.Meter;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.plan.Routes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate flows}: the switches' initial flow entries. */
@Command(
    name = "flows",
    description = {
      "In ovs-ofctl syntax: the entries that the apps or the Paxos roles give, then those of the"
          + " fabric file. run_code:N runs a program on the frame; docs/flows.md lists them."
    },
    footer = {
      "  ./quorate flows fabrics/wan-three.yaml",
      "  ./quorate flows fabrics/wan-three.yaml --switch S1",
      "  ./quorate flows fabrics/leaf-spine-five.yaml --json"
    })
final class FlowsVerb implements Callable<Integer> {

  private final Console console;

  @Parameters(
      index = "0",
      paramLabel = "FABRIC",
      description = "Fabric file (docs/fabric-file.md).")
  private String fabricName = "";

  @Option(names = "--switch", paramLabel = "S", description = "Only this switch.")
  private @Nullable String only;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  FlowsVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    Fabric fabric = KeptTables.fabric(console, fabricName);
    List<Switch> chosen = chosen(fabric);
    Function<Switch, FlowBook.Entries> tables = tables(fabric);
    if (json) {
      console.out().printJson(json(fabric, chosen, tables));
      return ExitCode.FINE;
    }
    // A switch at a time: of large fabrics it is much text.
    for (Switch each : chosen) {
      String space = each.equals(chosen.getFirst()) ? "" : "\n";
      console.out().print(space + text(fabric, each, tables.apply(each)));
    }
    return ExitCode.FINE;
  }

  private List<Switch> chosen(Fabric fabric) {
    String name = only;
    if (name == null) {
      return fabric.switches();
    }
    List<Switch> found =
        fabric.switches().stream().filter(each -> each.name().equals(name)).toList();
    if (found.isEmpty()) {
      List<String> names = fabric.switches().stream().map(Switch::name).toList();
      throw BadFile.whole(
          fabricName, "has no switch " + name, Nearest.advice(name, names, "its switches are"));
    }
    return found;
  }

  private static Function<Switch, FlowBook.Entries> tables(Fabric fabric) {
    if (!fabric.hasPaxos()) {
      Controller controller = new Controller(fabric, Store.inMemory(), 0);
      return of -> controller.desired(of.name());
    }
    FlowBook book = new FlowBook(fabric);
    Routes routes = new Routes(fabric, link -> true);
    List<Integer> leaders = new ArrayList<>();
    for (Fabric serviceFabric : fabric.perService()) {
      leaders.add(book.plans().get(leaders.size()).node(serviceFabric.group().leader()));
    }
    return of -> book.all(of, leaders, routes);
  }

  private static String text(Fabric fabric, Switch of, FlowBook.Entries entries) {
    StringBuilder text = new StringBuilder(heading(fabric, of));
    for (Meter meter : entries.meters()) {
      text.append(meter).append('\n');
    }
    for (Group group : entries.groups()) {
      text.append(group).append('\n');
    }
    for (Flow flow : entries.flows()) {
      text.append(flow).append('\n');
    }
    return text.toString();
  }

  private static String heading(Fabric fabric, Switch of) {
    List<String> roles = new ArrayList<>();
    List<Fabric> serviceFabrics = fabric.perService();
    for (int serviceIndex = 0; serviceIndex < serviceFabrics.size(); serviceIndex++) {
      int node = node(serviceFabrics.get(serviceIndex), of);
      PaxosGroup group = serviceFabrics.get(serviceIndex).group();
      if (node > 0) {
        roles.add(
            "Paxos node "
                + node
                + (serviceFabrics.size() == 1 ? "" : " of group " + group.id())
                + (of.name().equals(group.leader()) ? ", leads" : ""));
      }
    }
    String role = roles.isEmpty() ? "no replica" : String.join("; ", roles);
    String ports =
        of.ports().stream()
            .map(port -> port.number() + "=" + port.name())
            .collect(Collectors.joining(" "));
    if (!fabric.hasPaxos()) {
      return "# %s: ports %s\n".formatted(of.name(), ports);
    }
    return "# %s: %s; ports %s %d=paxos\n".formatted(of.name(), role, ports, FlowPlan.PAXOS_PORT);
  }

  /** The Paxos node id in the first group; 0 for a switch that is not a member. */
  private static int node(Fabric fabric, Switch of) {
    return fabric.hasPaxos() ? fabric.group().node(of.name()) : 0;
  }

  private static String json(
      Fabric fabric, List<Switch> switches, Function<Switch, FlowBook.Entries> tables) {
    List<Map<String, Object>> array = new ArrayList<>();
    for (Switch each : switches) {
      FlowBook.Entries entries = tables.apply(each);
      Map<String, Object> object = new LinkedHashMap<>();
      object.put("switch", each.name());
      object.put("node", node(fabric, each));
      if (!entries.meters().isEmpty()) {
        object.put("meters", texts(entries.meters()));
      }
      object.put("groups", texts(entries.groups()));
      object.put("flows", texts(entries.flows()));
      array.add(object);
    }
    return JsonText.writeIndented(array) + "\n";
  }

  private static List<String> texts(List<?> entries) {
    return entries.stream().map(Object::toString).toList();
  }
}
