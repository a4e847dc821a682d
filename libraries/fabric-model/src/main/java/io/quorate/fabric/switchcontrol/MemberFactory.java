package io.quorate.fabric.switchcontrol;

import io.quorate.base.program.LogDisk;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Switch;
import io.quorate.fabric.server.KeyValueService;
import io.quorate.fabric.switchprogram.Directory;
import io.quorate.fabric.switchprogram.MemberProgram;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.fabric.switchprogram.ProtocolGroup;
import io.quorate.fabric.switchprogram.ProtocolProcess;
import io.quorate.fabric.switchprogram.ReplicaFactory;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.store.Recovered;
import io.quorate.spi.Feature;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Says what the switches run for one service, in the simulator, live and in a replay. */
public final class MemberFactory {
  private final Directory directory;
  private final ReplicaFactory replicas;
  private final SeededRandom random;
  private final @Nullable ProtocolGroup protocol;

  /**
   * @param fabric with this service only
   * @param random the fabric's generator; each member splits its own from it
   * @param machines makes the service where it runs inside the members
   * @throws io.quorate.base.file.BadFile if the fabric's protocol cannot be loaded
   */
  public MemberFactory(
      Fabric fabric, int serviceIndex, SeededRandom random, Supplier<StateMachine> machines) {
    this.directory = new Directory(fabric);
    this.random = random;
    this.replicas = new ReplicaFactory(fabric, serviceIndex, random, machines);
    ProtocolCode code = ProtocolCode.of(fabric);
    this.protocol =
        code == null
            ? null
            : new ProtocolGroup(code, directory, replicas.valueBytesMax(), KeyValueService::new);
  }

  public Directory directory() {
    return directory;
  }

  /** What this factory's members share; null for Paxos. */
  public @Nullable ProtocolGroup protocol() {
    return protocol;
  }

  /**
   * The setup of one service at one switch.
   *
   * @param disk null unless the switch is a durable member
   * @param hosts null in a replay
   * @param hasKeyValueServers true if the hosts run the built-in key-value service
   */
  public SwitchInstance.Setup setup(
      Switch at, @Nullable LogDisk disk, @Nullable HostSetup hosts, boolean hasKeyValueServers) {
    int node = directory.fabric().group().node(at.name());
    return new SwitchInstance.Setup(
        directory,
        at,
        replicas,
        node == 0 ? null : member(at.name(), node, disk),
        replicas.valueBytesMax() - (protocol == null ? 0 : ProtocolProcess.ROOM_BYTES),
        disk,
        hosts,
        hasKeyValueServers && protocol != null && protocol.has(Feature.READS));
  }

  private MemberProgram.Factory member(String name, int node, @Nullable LogDisk disk) {
    ProtocolGroup group = protocol;
    if (group == null) {
      return MemberProgram.paxos(replicas.start(name, 1, Recovered.NOTHING));
    }
    SeededRandom own = random.split("switch/" + name + "/protocol");
    return (host, counters, registers, delivery) ->
        new ProtocolProcess(
            group, node, disk, own, host, counters, registers, Objects.requireNonNull(delivery));
  }
}
