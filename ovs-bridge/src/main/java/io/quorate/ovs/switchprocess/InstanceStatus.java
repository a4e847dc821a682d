package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Host;
import io.quorate.fabric.switchcontrol.TickClock;
import io.quorate.fabric.switchprogram.SwitchPrograms;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message;
import java.util.LinkedHashMap;
import java.util.Map;

/** The status of one instance, as listed under "instances" on the control socket. */
final class InstanceStatus {

  private InstanceStatus() {}

  static Map<String, Object> of(LiveInstance instance, TickClock clock) {
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("place", (long) instance.position().serviceIndex());
    status.put("node", (long) instance.machine().node());
    status.put("trusts", (long) instance.machine().trusted());
    status.put("memory-lost", instance.machine().isMemoryLost());
    status.put("ticks-missed", clock.missed());
    status.put("disk-full", instance.isFull());
    status.put("refused", instance.refused());
    status.put("unrecorded", instance.unrecorded());
    replica(instance, status);
    answer(instance.machine(), status);
    programs(instance, status);
    return status;
  }

  private static void replica(LiveInstance instance, Map<String, Object> status) {
    Replica replica = instance.machine().replica();
    status.put("leads", replica != null && replica.isLeader());
    status.put("hands-over", replica != null && replica.isHandingOver());
    status.put("next-slot", replica == null ? -1L : replica.nextSlot());
    status.put("state-digest", replica == null ? 0L : replica.stateDigest());
    status.put("recovering", replica != null && replica.isRecovering());
    String trouble = replica == null ? null : replica.trouble();
    status.put("needs-help", trouble == null ? "" : trouble);
    if (replica != null) {
      status.put("ballot", replica.promised().packed());
      status.put("configuration", ConfigurationText.of(replica.configuration()));
      status.put("newest-configuration", ConfigurationText.of(replica.newestConfiguration()));
    }
  }

  private static void answer(InstanceMachine machine, Map<String, Object> status) {
    status.put("answered", machine.answered());
    Message.Refusal refusal = machine.refusal();
    if (refusal != null) {
      status.put("refusal", refusal.reason().name());
      status.put("horizon", refusal.horizon());
    }
  }

  private static void programs(LiveInstance instance, Map<String, Object> status) {
    SwitchPrograms programs = instance.machine().programs();
    status.put("waiting", programs.isWaiting());
    status.put("stamped", programs.stamped());
    status.put(
        "hosts-given-up",
        instance.position().serviceFabric().hosts().stream()
            .filter(programs::hasGivenUp)
            .map(Host::name)
            .toList());
    Map<String, Object> drops = new LinkedHashMap<>();
    programs.counters().nonZero().forEach((reason, count) -> drops.put(reason.meaning(), count));
    status.put("drops", drops);
  }
}
