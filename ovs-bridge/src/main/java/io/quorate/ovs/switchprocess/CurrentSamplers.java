package io.quorate.ovs.switchprocess;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Controller;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.plan.FlowBook;
import io.quorate.fabric.plan.FlowPlan;
import io.quorate.fabric.sampling.SamplerTables;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/**
 * The samplers of a live switch. They follow the fabric's stored description, which {@code live
 * reload} replaces.
 */
public final class CurrentSamplers {
  private final Deployment live;
  private final Switch of;
  private final FlowBook book;
  private String description = "";
  private SamplerTables samplers;

  CurrentSamplers(Deployment live, Switch of, FlowBook book) {
    this.live = live;
    this.of = of;
    this.book = book;
    this.samplers = book.samplers(of).leaving(book.otherAppTables());
  }

  SamplerTables get() {
    if (live.fabric().sampling() != null) {
      TextFile file = TextFile.read(RunFile.DESCRIPTION.in(live.runDirectory()));
      if (!file.text().equals(description)) {
        samplers =
            SamplerTables.of(FabricFile.parse(file), of, book.names(of))
                .leaving(book.otherAppTables());
        description = file.text();
      }
    }
    return samplers;
  }

  /** Waits until the switches have the samplers of the stored description; one line for each. */
  public static List<String> await(LiveFabric live) {
    FlowBook book = new FlowBook(live.fabric());
    return live.fabric().switches().stream().map(each -> await(live, each, book)).toList();
  }

  private static String await(LiveFabric live, Switch of, FlowBook book) {
    SamplerTables samplers = book.samplers(of).leaving(book.otherAppTables());
    List<Flow> written = book.written(of).flows();
    try (OpenFlowSwitch real = live.dial(of.name(), Duration.ofSeconds(10))) {
      Wait.until(
          of.name() + " has not installed the samplers",
          () -> real.isConnected() && holds(read(real), written, samplers));
    }
    return of.name()
        + ": samplers "
        + samplers.selections().stream().map(each -> each.rule().name()).toList();
  }

  private static List<Flow> read(OpenFlowSwitch real) {
    return real.readFlows().stream().flatMap(each -> each.flow().stream()).toList();
  }

  private static boolean isLearned(Flow flow, List<Flow> written) {
    return (flow.idleTimeoutS() > 0 || flow.hardTimeoutS() > 0)
        && written.stream().noneMatch(each -> each.withActions(flow.actions()).equals(flow));
  }

  /** True if the installed flows have exactly these samplers. Learned flows never visit one. */
  static boolean holds(List<Flow> installed, List<Flow> written, SamplerTables samplers) {
    List<Flow> flows =
        installed.stream()
            .filter(each -> each.cookie() != FlowPlan.COOKIE_RETURN && !isLearned(each, written))
            .filter(each ->
                !Controller.isAppEntry(each) && !samplers.isForeign(each.table(), each.cookie()))
            .toList();
    List<CountedFlow> plain =
        SamplerTables.removeFrom(flows.stream().map(each -> new CountedFlow(each, 0, 0)).toList());
    return Set.copyOf(flows)
        .equals(Set.copyOf(samplers.addTo(plain.stream().map(CountedFlow::flow).toList())));
  }
}
