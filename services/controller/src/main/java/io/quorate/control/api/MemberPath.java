package io.quorate.control.api;

import io.quorate.control.access.Policy;
import io.quorate.control.neutron.NeutronModule;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.trace.LogicalPath;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a member learns of a packet's path: where it ends. Switches, flows and the ports of other
 * projects are left out.
 */
final class MemberPath {

  private MemberPath() {}

  static LogicalPath of(LogicalPath whole, RecordSet records, Policy ports) {
    Set<String> endings = new LinkedHashSet<>();
    List<LogicalPath.Exit> delivered = new ArrayList<>();
    for (LogicalPath.Exit exit :
        whole.hops().stream().flatMap(hop -> hop.outputs().stream()).toList()) {
      switch (exit.kind()) {
        case "port" -> {
          Optional<AttributeMap> port =
              NeutronModule.PORTS
                  .find(records, exit.to())
                  .filter(each -> ports.sees(records, each));
          port.ifPresent(
              _ -> delivered.add(new LogicalPath.Exit("port", null, exit.to(), exit.packet())));
          endings.add(
              "delivered to " + port.map(MemberPath::label).orElse("a port of another project"));
        }
        case "physical" -> endings.add("sent into a physical network");
        case "controller" -> endings.add("sent to the controller, because " + exit.to());
        default -> {}
      }
    }
    if (endings.isEmpty()) {
      LogicalPath.Visit last = whole.hops().getLast();
      endings.add(
          last.outputs().isEmpty()
              ? "dropped by " + last.steps().getLast().stage()
              : "lost between switches");
    }
    List<LogicalPath.Visit> hops =
        delivered.isEmpty()
            ? List.of()
            : List.of(new LogicalPath.Visit("", "", List.of(), delivered));
    return new LogicalPath(whole.packet(), hops, String.join("; ", endings));
  }

  private static String label(AttributeMap port) {
    return "port " + (port.text("name").isEmpty() ? port.id() : port.text("name"));
  }
}
