package io.quorate.ovs.server;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.ovs.port.Affinity;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Keeps a switch's event loop and the built-in servers of its hosts on one processor, where there
 * are fewer processors than switches. They wake each other for every packet, which is cheapest on
 * one processor. Left alone, Linux gathers nearly all switches on one, while another is idle.
 */
public final class Placement {

  private Placement() {}

  /** Places the calling thread, which works for this switch or for one of its hosts. */
  public static void join(Fabric fabric, String switchName, Consumer<String> logger) {
    OptionalInt processor = processor(fabric, switchName, Affinity.allowed());
    if (processor.isPresent() && !Affinity.keepOn(processor.getAsInt())) {
      logger.accept("cannot stay on processor " + processor.getAsInt() + "; continuing");
    }
  }

  /** The switches take the processors in turn, those with service hosts first. */
  static OptionalInt processor(Fabric fabric, String switchName, int[] allowed) {
    List<ServicePort> hosts = ServicePort.of(fabric);
    if (hosts.isEmpty() || allowed.length < 2 || allowed.length >= fabric.switches().size()) {
      return OptionalInt.empty();
    }
    List<String> order =
        Stream.concat(
                hosts.stream().map(each -> each.host().attachedTo()),
                fabric.switches().stream().map(Switch::name))
            .distinct()
            .toList();
    return OptionalInt.of(allowed[order.indexOf(switchName) % allowed.length]);
  }
}
