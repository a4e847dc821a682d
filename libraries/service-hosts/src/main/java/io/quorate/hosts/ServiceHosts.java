package io.quorate.hosts;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Reassembly;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.hosts.log.Consents;
import io.quorate.hosts.log.DigestFiles;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.NumberedFiles;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Rulings;
import io.quorate.hosts.log.Views;
import io.quorate.hosts.site.ClockReadings;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates;
import io.quorate.hosts.states.ServerFiles;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.stream.StreamEdge;
import io.quorate.hosts.supervision.HostStatus;
import io.quorate.hosts.supervision.HostSupervisor;
import io.quorate.hosts.votes.AnsweredMark;
import io.quorate.hosts.votes.DatagramGathering;
import io.quorate.hosts.votes.ReplyVotes;
import io.quorate.paxos.Configuration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * All that one switch does between Paxos and the hosts of one service. A restart of the switch
 * makes a new instance, which has only the registers and the files. Not thread-safe.
 */
public final class ServiceHosts {

  /** The register of an edge; those of the hosts follow it. */
  private static final int ANSWERED = 0;

  private final Site site;
  private final ReplyVotes votes;
  private final ClockReadings clocks;

  /** Null at a switch that is no member. */
  private final @Nullable MemberHosts member;

  private final Reassembly fragments = new Reassembly();
  private long unfinished;
  private long dueNs = Long.MIN_VALUE;

  /**
   * @param fabric with this service only
   * @param noteBytesMax the longest value of a message
   */
  public ServiceHosts(
      Fabric fabric, String switchName, HostSetup setup, int noteBytesMax, HostOutput output) {
    this.site = new Site(fabric, switchName, setup, noteBytesMax, output);
    this.votes = new ReplyVotes(site, ANSWERED);
    this.clocks = new ClockReadings(site);
    this.member = site.node == 0 ? null : new MemberHosts(site, ANSWERED + 1, this::wake);
  }

  /** How many registers a switch needs for a service with so many hosts. */
  public static int registers(int hosts) {
    return ANSWERED + 1 + hosts * HostRegisters.COUNT;
  }

  /** Which of them counts the times that the host with this index was found wrong. */
  @SuppressWarnings("EnumOrdinal") // The layout of the registers.
  public static int epochRegister(int host) {
    return registers(host) + HostRegisters.Field.EPOCH.ordinal();
  }

  /** The value for the first register, the edge's, if it may have lost its latest changes. */
  public static long setBack(long edgeRegister) {
    return edgeRegister | AnsweredMark.SET_BACK;
  }

  /**
   * How long switches wait for a packet to reach a host, or for a host's vote. It is enough for a
   * look to find a restarted server first.
   */
  public static long patienceNs(PaxosGroup group) {
    return Site.patienceNs(group);
  }

  /**
   * Cuts the files of a member that is not running back to the slots below this one, for a group
   * that is rebuilt from there. Hosts that have had more must be {@linkplain #distrust distrusted}.
   */
  public static void cutBack(HostFiles files, long slot) {
    PacketLog log = new PacketLog(files, PacketLog.MAIN, HostSetup.LOG_BYTES_DEFAULT);
    log.dropFrom(slot);
    new PacketLog(files, PacketLog.AHEAD, HostSetup.LOG_BYTES_DEFAULT).dropFrom(slot);
    new PacketLog(files, Rulings.PREFIX, Long.MAX_VALUE).dropFrom(slot);
    new PacketLog(files, Views.PREFIX, Long.MAX_VALUE).dropFrom(slot);
    NumberedFiles consents = new NumberedFiles(files, Consents.PREFIX);
    consents.list().forEach(consents::delete);
    SavedStates.dropAfter(files, log.end());
    ServerFiles.dropFrom(files, log.end());
    DigestFiles.dropAfter(files, log.requests());
  }

  /** The next {@link #pump} has work. */
  public void wake() {
    dueNs = Long.MIN_VALUE;
  }

  /**
   * Does what has become possible or due. Call it after the other methods, and at {@link #dueNs}.
   */
  public void pump() {
    if (site.nowNs() >= dueNs) {
      dueNs = Math.min(member == null ? Long.MAX_VALUE : member.pump(), votes.pump());
      dueNs = Math.min(dueNs, clocks.pump());
    }
    if (votes.streams != null) {
      votes.streams.pump();
    }
    if (votes.datagrams != null) {
      votes.datagrams.pump();
    }
  }

  /** When to call {@link #pump}, which may be in the past. */
  public long dueNs() {
    long streamsNs = votes.streams == null ? Long.MAX_VALUE : votes.streams.dueNs();
    long datagramsNs = votes.datagrams == null ? Long.MAX_VALUE : votes.datagrams.dueNs();
    return Math.min(dueNs, Math.min(streamsNs, datagramsNs));
  }

  /** Takes the connections of this switch's clients; null unless they may use TCP. */
  public @Nullable StreamEdge streams() {
    return votes.streams;
  }

  // ---------------------------------------------------------------- from the replica

  /**
   * Takes a delivery, which may be a repeated one; {@code value} is empty unless it was executed.
   */
  public void delivered(long slot, int index, boolean isLast, byte[] value) {
    if (member != null) {
      member.delivered(new LogEntry.Position(slot, index), isLast, value);
      wake();
    }
  }

  /** Takes the delivery of a no-op that fills several slots, from this slot on. */
  public void deliveredRange(long slot, int slots) {
    if (member != null) {
      member.packets.deliveredRange(slot, slots);
      wake();
    }
  }

  /** The slots below this one are chosen, whether or not they were delivered here. */
  public void reached(long slot) {
    if (member != null) {
      member.packets.reached(new LogEntry.Position(slot, 0));
      wake();
    }
  }

  /**
   * True if the Paxos replica may accept a snapshot and skip to this slot. A packet log on disk
   * must first hold all earlier slots durably.
   */
  public boolean maySkipTo(long slot) {
    if (member == null || !site.setup.upkeep().isOnDisk()) {
      return true;
    }
    wake();
    return member.snapshots.allows(slot);
  }

  /**
   * A later {@link #pump} runs {@code done}, once all deliveries so far would outlast a power cut.
   */
  public void secure(Runnable done) {
    if (member != null) {
      member.packets.secure(done);
      wake();
    }
  }

  /**
   * True if a full disk has cost deliveries, which the replica should now repeat from its journal.
   */
  public boolean needsDeliveriesAgain() {
    return member != null && member.packets.needsDeliveriesAgain();
  }

  /** As {@link io.quorate.hosts.log.OrderedPackets#writeAll}. */
  public boolean writeDeliveries() {
    return member == null || member.packets.writeAll();
  }

  /** As {@link io.quorate.hosts.log.OrderedPackets#isBacklogFull}. */
  public boolean isBacklogFull() {
    return member != null && member.packets.isBacklogFull();
  }

  /** A changed configuration of the group is in force. The views follow its learners. */
  public void configure(Configuration group) {
    if (member != null) {
      member.votes.configure(group);
      wake();
    }
  }

  /** Hosts are fed only while their switch is a learner. */
  public void serve(boolean on) {
    if (member != null) {
      member.serve(on);
      wake();
    }
  }

  // ---------------------------------------------------------------- frames

  /**
   * Call for each frame of a client. True if its datagram is to share an entry with others, and so
   * must go to {@link #gather} instead of the leader.
   */
  public boolean gathers(byte[] frame) {
    return votes.datagrams != null && votes.datagrams.wants(frame);
  }

  /** Takes a frame with a client's whole and intact datagram. Only in deterministic mode. */
  public void gather(byte[] frame) {
    Objects.requireNonNull(votes.datagrams).add(frame);
  }

  /** Takes a frame that a local host has sent by UDP. */
  public void fromHost(byte[] frame) {
    int ip = Ipv4.at(frame);
    if (member == null || ip < 0 || !Ipv4.checksumVerifies(frame, ip)) {
      site.output.count(Count.BAD_REPLY);
      return;
    }
    byte[] whole = Ipv4.isFragment(frame, ip) ? reassembled(frame, ip) : frame;
    if (whole == null) {
      return;
    }
    int udp = Udp.at(whole, ip);
    if (udp < 0 || !Udp.isIntact(whole, ip, udp)) {
      site.output.count(Count.BAD_REPLY);
    } else if (Udp.sourcePort(whole, udp) == site.fabric.service().udpPort()) {
      member.replied(whole, ip, udp);
      wake();
    } else if (!Ipv4.isFragment(frame, ip)) {
      member.sentFromOtherPort(Ipv4.source(whole, ip), Udp.sourcePort(whole, udp));
    } else if (ip == Ethernet.HEADER_BYTES && site.client(Ipv4.destination(whole, ip)) != null) {
      // Flows cannot see the ports of fragments, so other traffic of the host comes here too.
      site.fitted(whole, Ipv4.identification(whole, ip)).forEach(site.output::toClient);
    } else {
      site.output.count(Count.BAD_REPLY);
    }
  }

  private byte @Nullable [] reassembled(byte[] fragment, int ip) {
    byte[] whole = fragments.add(fragment, ip, site.nowNs());
    for (; unfinished < fragments.dropped(); unfinished++) {
      site.output.count(Count.UNFINISHED_REPLY);
    }
    return whole;
  }

  /**
   * Takes a note from another switch, or from this one.
   *
   * @param node the sender; 0 if it is no member
   * @param socket of a vote, the client's address and port
   * @param number of a vote, that of its request
   */
  public void fromSwitch(int node, long socket, long number, byte[] bytes) {
    wake();
    Note note = Note.decode(bytes, site.hosts.size());
    Host client = site.client(Request.address(socket));
    // No checksum covers the Ethernet destination, so a damaged frame may be misrouted here.
    boolean isOwnClient = client != null && client.attachedTo().equals(site.switchName);
    if (note instanceof Note.Vote vote) {
      if (vote.isOfStep() != site.isStepped) {
        site.output.count(Count.OPTION_DIFFERS);
        return;
      }
      if (isOwnClient) {
        votes.take(vote, socket, number);
        return;
      }
    } else if (note instanceof Note.Reading reading && clocks.take(node, reading)) {
      return;
    } else if (note != null
        && (takeAtEdge(note, isOwnClient) || (member != null && member.take(node, note)))) {
      return;
    }
    site.output.count(Count.MALFORMED_NOTE);
  }

  /** False if the note is not one for this switch as an edge. */
  private boolean takeAtEdge(Note note, boolean isOwnClient) {
    StreamEdge streams = votes.streams;
    DatagramGathering datagrams = votes.datagrams;
    switch (note) {
      case Note.Retired _ -> {}
      case Note.Unproven unproven -> votes.take(unproven);
      case Note.Exempt exempt -> votes.take(exempt);

      case Note.End end -> votes.mark.take(end);
      case Note.Skipped(long connection) -> {
        if (isOwnClient && streams != null) {
          streams.abort(connection);
        }
      }
      case Note.MayJoin _ when datagrams != null -> datagrams.permit();
      case Note.Split(JoinedDatagrams entry) when datagrams != null && isOwnClient ->
          datagrams.split(entry);
      default -> {
        return false;
      }
    }
    return true;
  }

  // ---------------------------------------------------------------- for the fast path

  public Site site() {
    return site;
  }

  public ReplyVotes votes() {
    return votes;
  }

  /** Null at a switch that is no member. */
  public @Nullable OrderedPackets packets() {
    return member == null ? null : member.packets;
  }

  public List<HostSupervisor> local() {
    return member == null ? List.of() : member.local;
  }

  /** Writes the digests that are new. */
  public void keepDigests() {
    if (member != null) {
      member.votes.digests.keep();
    }
  }

  // ---------------------------------------------------------------- for drivers and operators

  /** Packets that were sent to the local hosts may not have left the switch. */
  public void doubt() {
    if (member != null) {
      member.doubt();
      wake();
    }
  }

  /** True if a port has refused a packet for a host. */
  public boolean isWaiting() {
    return member != null && member.isWaiting();
  }

  /** The local hosts, in the fabric's order. */
  public List<HostStatus> status() {
    return member == null ? List.of() : member.status();
  }

  /** Null at a switch that is no member. */
  public @Nullable LogStatus logStatus() {
    return member == null ? null : member.logStatus();
  }

  /**
   * The operator's command, for all members: skip the request at which the servers fail. False if
   * this switch knows of none.
   */
  public boolean skip() {
    wake();
    return member != null && member.skip();
  }

  /**
   * Begins or cancels a restart of all servers from a copy of one server's data files. The operator
   * sends this command to one member only. {@link #logStatus} shows the progress.
   */
  public void restartServers(RestartOrder order) {
    if (member != null) {
      member.restarts.take(order);
      wake();
    }
  }

  /** Feeds a local host anew from an empty server; false if there is no such host. */
  public boolean resync(String host) {
    wake();
    return member != null && member.resync(host);
  }

  /** Lets a local host count whatever it has answered; false if there is no such host. */
  public boolean trust(String host) {
    wake();
    return member != null && member.trust(host);
  }

  /** The local hosts have had packets that the group no longer knows of. */
  public void distrust() {
    if (member != null) {
      member.distrust();
      wake();
    }
  }
}
