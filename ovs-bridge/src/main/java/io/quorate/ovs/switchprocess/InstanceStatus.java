package io.quorate.ovs.switchprocess;

import io.quorate.base.json.JsonKey;
import io.quorate.fabric.report.Line;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.fabric.switchcontrol.TickClock;
import io.quorate.hosts.LogStatus;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message.Refusal;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The status of one service at one switch.
 *
 * @param node 0 if the switch has no replica; {@code nextSlot} is then −1, and the configurations
 *     are null
 * @param trusts the node that it takes for the leader; 0 if none
 * @param refused why the member rejected its log; empty if it did not
 * @param needsHelp why the member needs an operator; empty if it does not
 * @param ballot the ballot that it has promised, packed
 * @param answered number of the operator's request that it answered last; 0 if none
 * @param refusal that answer's reason, if it was a refusal
 * @param waiting true while packets wait to be handed to service hosts
 * @param hosts the service hosts of this switch
 * @param drops packets that the programs did not pass on, by reason
 * @param packetLog null if the switch keeps none, and from an older process
 * @param repeated proposals and requests for values that the replica has repeated since its start;
 *     null without a replica, and from an older process
 */
public record InstanceStatus(
    @JsonKey("place") int serviceIndex,
    int node,
    int trusts,
    @JsonKey("memory-lost") boolean memoryLost,
    @JsonKey("ticks-missed") long ticksMissed,
    @JsonKey("disk-full") boolean diskFull,
    String refused,
    long unrecorded,
    boolean leads,
    @JsonKey("hands-over") boolean handsOver,
    @JsonKey("next-slot") long nextSlot,
    @JsonKey("state-digest") long stateDigest,
    boolean recovering,
    @JsonKey("needs-help") String needsHelp,
    @Nullable Long ballot,
    @Nullable String configuration,
    @JsonKey("newest-configuration") @Nullable String newestConfiguration,
    long answered,
    Refusal.@Nullable Reason refusal,
    @Nullable Long horizon,
    boolean waiting,
    long stamped,
    @JsonKey("hosts-given-up") List<String> hostsGivenUp,
    List<HostStatus> hosts,
    Map<String, Long> drops,
    @JsonKey("packet-log") @Nullable LogStatus packetLog,
    @Nullable Long repeated) {

  public InstanceStatus {
    hosts = Objects.requireNonNullElse(hosts, List.of()); // Older processes lack the field.
  }

  static InstanceStatus of(LiveInstance instance, TickClock clock) {
    InstanceMachine machine = instance.machine();
    Replica replica = machine.replica();
    Refusal refusal = machine.refusal();
    SwitchInstance logic = machine.instance();
    boolean isMember = machine.node() > 0;
    String first =
        isMember
            ? ConfigurationText.of(instance.position().serviceFabric().group().initial())
            : null;
    Map<String, Long> drops = new LinkedHashMap<>();
    logic.counters().nonZero().forEach((reason, count) -> drops.put(reason.meaning(), count));
    return new InstanceStatus(
        instance.position().serviceIndex(),
        machine.node(),
        machine.trusted(),
        machine.isMemoryLost(),
        clock.missed(),
        instance.isFull(),
        instance.refused(),
        instance.unrecorded(),
        replica == null ? isMember && machine.trusted() == machine.node() : replica.isLeader(),
        replica != null && replica.isHandingOver(),
        isMember ? logic.nextSlot() : -1,
        replica == null ? 0 : replica.stateDigest(),
        replica != null && replica.isRecovering(),
        replica == null ? "" : Objects.requireNonNullElse(replica.trouble(), ""),
        replica == null ? null : replica.promised().packed(),
        replica == null ? first : ConfigurationText.of(replica.configuration()),
        replica == null ? first : ConfigurationText.of(replica.newestConfiguration()),
        machine.answered(),
        refusal == null ? null : refusal.reason(),
        refusal == null ? null : refusal.horizon(),
        logic.hostSide().isWaiting(),
        logic.stamped(),
        givenUp(logic.hostSide().hosts()),
        logic.hostSide().hosts(),
        drops,
        logic.hostSide().logStatus(),
        replica == null
            ? null
            : replica.counters().acceptsRepeated() + replica.counters().repairsAsked());
  }

  private static List<String> givenUp(List<HostStatus> hosts) {
    return hosts.stream()
        .filter(each -> each.state() == HostStatus.State.GIVEN_UP)
        .map(HostStatus::name)
        .toList();
  }

  /** The configuration that governs the next slot; only for a replica. */
  public Configuration inForce() {
    return ConfigurationText.read(Objects.requireNonNull(configuration));
  }

  /** The newest chosen configuration that it knows; only for a replica. */
  public Configuration newest() {
    return ConfigurationText.read(Objects.requireNonNull(newestConfiguration));
  }

  /** The answer to the operator's last request, if it was a refusal. */
  public @Nullable Refusal lastRefusal() {
    return refusal == null || horizon == null
        ? null
        : new Refusal(0, answered, refusal, 0, horizon);
  }

  /** True if the member has no usable Paxos log. */
  public boolean lacksLog() {
    return recovering || !refused.isEmpty();
  }

  /** True if the Paxos log or the packet log waits for room. */
  public boolean lacksRoom() {
    return diskFull || (packetLog != null && packetLog.isDiskFull());
  }

  /** Its role and progress, for {@code live status}. */
  public String describe() {
    if (node == 0) {
      return "no replica, " + stamped + " packets stamped";
    }
    if (!refused.isEmpty()) {
      return "node %s cannot start: %s".formatted(node, refused);
    }
    String role = leads ? "leads" : "trusts node " + trusts;
    return "node %s %s, next slot %s%s%s%s"
        .formatted(
            node,
            newest().isMember(node) ? role : "stands by",
            nextSlot,
            recovering ? ", without memory" : "",
            hosts.isEmpty() ? "" : ", " + hostsInStep(),
            needsHelp.isEmpty() ? "" : "; " + needsHelp);
  }

  private String hostsInStep() {
    long counting = hosts.stream().filter(each -> each.state() == HostStatus.State.IN_STEP).count();
    int revision = hosts.getFirst().revision();
    boolean isNamed = revision != 0 && revision != Revision.NEWEST;
    return "%s of %s in step%s"
        .formatted(
            counting,
            Line.counted(hosts.size(), "host"),
            isNamed ? ", log of revision " + revision : "");
  }
}
