package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.paxos.Durability;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.SequencedMap;

/**
 * A Paxos group and its service, for {@link FabricBuilder#group}. Only {@link #members} is
 * required; {@code docs/reference/keys.md} lists the defaults.
 */
public final class PaxosGroupBuilder extends Draft {

  private final ServiceDraft service = new ServiceDraft();

  private static final class ServiceDraft extends Draft {}

  PaxosGroupBuilder() {}

  /** Switches that run a replica: all that may ever belong to the group. */
  public PaxosGroupBuilder members(String... switches) {
    put("members", List.of(switches));
    return this;
  }

  /** Members that deliver and have no vote, until the group is changed. */
  public PaxosGroupBuilder learners(String... switches) {
    put("learners", List.of(switches));
    return this;
  }

  /** Members that play no role until the group is changed. */
  public PaxosGroupBuilder standby(String... switches) {
    put("standby", List.of(switches));
    return this;
  }

  /** The member that leads at first boot. */
  public PaxosGroupBuilder leader(String member) {
    put("leader", member);
    return this;
  }

  /** The member that starts an election first when the leader fails. */
  public PaxosGroupBuilder backup(String member) {
    put("backup", member);
    return this;
  }

  /**
   * Ticks for which the initial leader must have followed before it gets the leadership back; 0 for
   * never.
   */
  public PaxosGroupBuilder handBackTicks(int ticks) {
    put("hand-back", ticks == 0 ? PaxosReader.NEVER : Integer.toString(ticks));
    return this;
  }

  /** Group id on the wire, 0 to 65535; unique in the fabric. */
  public PaxosGroupBuilder id(int id) {
    put("group", id);
    return this;
  }

  /** Length of a tick of the replicas' clock. */
  public PaxosGroupBuilder tick(Duration length) {
    put("tick", length);
    return this;
  }

  /** Ticks between two heartbeats of the leader. */
  public PaxosGroupBuilder heartbeatTicks(int ticks) {
    put("heartbeat", ticks);
    return this;
  }

  /** The range of the randomised election timeout. */
  public PaxosGroupBuilder electionTicks(int min, int max) {
    put("election", min + ".." + max);
    return this;
  }

  /** Ticks after which an unanswered message is sent again. */
  public PaxosGroupBuilder retransmitTicks(int ticks) {
    put("retransmit", ticks);
    return this;
  }

  /** Slots that a replica holds in memory. */
  public PaxosGroupBuilder windowSlots(int slots) {
    put("window", slots);
    return this;
  }

  /** Voters that must promise to make a leader. */
  public PaxosGroupBuilder phase1(int members) {
    put("phase1", members);
    return this;
  }

  /** Voters that must vote for a value to choose it. */
  public PaxosGroupBuilder phase2(int members) {
    put("phase2", members);
    return this;
  }

  /** Clients that the group remembers, so that a repeated request is executed once. */
  public PaxosGroupBuilder sessionsMax(int sessions) {
    put("sessions", sessions);
    return this;
  }

  /** Slots that the leader has proposed and not delivered at once. */
  public PaxosGroupBuilder inFlightSlots(int slots) {
    put("in-flight", slots);
    return this;
  }

  /** Values that wait and then share a slot. */
  public PaxosGroupBuilder batchValues(int values) {
    put("batch", values);
    return this;
  }

  /** What a member still knows after a crash. */
  public PaxosGroupBuilder durability(Durability durability) {
    put("durability", durability.name().toLowerCase(Locale.ROOT));
    return this;
  }

  /** The disk of each member, where they are durable. */
  public PaxosGroupBuilder disk(DiskModel disk) {
    put("disk", new DiskDraft(disk).table());
    return this;
  }

  private static final class DiskDraft extends Draft {
    DiskDraft(DiskModel disk) {
      put("sync", disk.sync());
      put("capacity", disk.capacityBytes());
    }
  }

  /** How reads are answered, where the service is a state machine. */
  public PaxosGroupBuilder reads(Reads.Path path) {
    put("reads", path.name().toLowerCase(Locale.ROOT));
    return this;
  }

  /**
   * Reads by lease: for this many ticks, a member that acknowledges a heartbeat makes no promise to
   * another candidate.
   *
   * @param drift how far the rate of any member's clock may be off, 0 to 0.5
   */
  public PaxosGroupBuilder lease(int ticks, double drift) {
    put("reads", "lease");
    put("lease", ticks);
    putShare("drift", drift);
    return this;
  }

  /** IPv4 address that clients send to. */
  public PaxosGroupBuilder serviceIp(String address) {
    service.put("ip", address);
    return this;
  }

  /** MAC address that clients send to. */
  public PaxosGroupBuilder serviceMac(String address) {
    service.put("mac", address);
    return this;
  }

  /** UDP port that clients send to. */
  public PaxosGroupBuilder servicePort(int port) {
    service.put("port", port);
    return this;
  }

  /** What a switch does with an ordered value. */
  public PaxosGroupBuilder delivery(Service.Delivery delivery) {
    service.put("delivery", delivery.name().toLowerCase(Locale.ROOT));
    return this;
  }

  /** The state machine in the switches; only with {@link Service.Delivery#STATE_MACHINE}. */
  public PaxosGroupBuilder machine(Service.Machine machine) {
    service.put("machine", machine.word());
    return this;
  }

  /** The number of hosts that must give the same reply before the client gets it. */
  public PaxosGroupBuilder agree(int replies) {
    service.put("agree", replies);
    return this;
  }

  /** The service's own table, where there is one group. */
  Entry service() {
    return service.table();
  }

  /** The group's table with the service's in it, where there are several. */
  Entry withService() {
    SequencedMap<String, Entry> more = new LinkedHashMap<>();
    more.put(PaxosReader.SERVICE, service());
    return table(more);
  }
}
