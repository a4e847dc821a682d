package io.quorate.openflow;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Ports;
import java.util.List;

/** One action or instruction of a flow on a real switch: a superset of {@link Action}. */
public sealed interface SwitchAction {

  /** Any {@link Action} except {@link Action.RunCode}; for that see {@link Detours}. */
  record Plain(Action action) implements SwitchAction {}

  /** Puts the frame through a meter, before all actions (OpenFlow 1.3). */
  record Meter(long meter) implements SwitchAction {}

  /**
   * Reports some of the frames to IPFIX collectors (Nicira's {@code sample}).
   *
   * @param probability of being reported, in 1/65535, 1..65535
   * @param collectorSet {@code id} of the Flow_Sample_Collector_Set, 32 bits
   * @param domain observation domain in the reports, 32 bits
   * @param point observation point in the reports, 32 bits
   * @param samplingPort port whose tunnel the reports describe, or {@link Ports#NONE}
   */
  record Sample(int probability, long collectorSet, long domain, long point, int samplingPort)
      implements SwitchAction {

    /** Without a sampling port. */
    public Sample(int probability, long collectorSet, long domain, long point) {
      this(probability, collectorSet, domain, point, Ports.NONE);
    }
  }

  /** An unsupported action, in wire format. */
  record RawAction(String hex) implements SwitchAction {}

  /** An unsupported instruction, in wire format. */
  record RawInstruction(String hex) implements SwitchAction {}

  static List<SwitchAction> of(List<Action> actions) {
    return actions.stream()
        .<SwitchAction>map(each ->
            switch (each) {
              case Action.Metered(long id) -> new Meter(id);
              case Action.Sample(int probability, long set, long domain, long point) ->
                  new Sample(probability, set, domain, point);
              default -> new Plain(each);
            })
        .toList();
  }
}
