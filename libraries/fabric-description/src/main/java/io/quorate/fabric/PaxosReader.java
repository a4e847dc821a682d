package io.quorate.fabric;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Limits;
import io.quorate.paxos.Quorums;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.jspecify.annotations.Nullable;

/** Reads the {@code paxos:} table of a fabric file. */
final class PaxosReader {

  /**
   * The table {@code paxos}, or one entry of its list.
   *
   * <dl>
   *   <dt>{@code members}
   *   <dd>All switches and hosts that may ever belong to the group. A member's node id is its
   *       position here, from 1. Required.
   *   <dt>{@code standby}
   *   <dd>Members that play no role until the group is changed.
   *   <dt>{@code learners}
   *   <dd>Members that deliver, but have no vote.
   *   <dt>{@code leader}
   *   <dd>The member that leads at first. Default: the first voter.
   *   <dt>{@code group}
   *   <dd>The group's id on the wire, 0 to 65535. Default: 1.
   *   <dt>{@code service}
   *   <dd>This group's service, in a list of groups.
   *   <dt>{@code protocol}
   *   <dd>Your own protocol as {@code PATH:CLASS}, with paths that start at this file. It needs
   *       service hosts. Default: {@code paxos}.
   *   <dt>{@code settings}
   *   <dd>The values that your protocol reads by name, like {@code {q2: 2}}.
   *   <dt>{@code durability}
   *   <dd>{@code durable} members keep their promises and votes on disk; {@code volatile} ones
   *       recover them from the others. Default: {@code durable}.
   *   <dt>{@code disk}
   *   <dd>A durable member's simulated disk. Its capacity must be three times the service's state.
   *       Default: {@code {sync: 50us..200us, capacity: 512MiB}}.
   *   <dt>{@code tick}
   *   <dd>The replicas' unit of time, 1us to 10s. Default: 1ms.
   *   <dt>{@code heartbeat}
   *   <dd>Ticks between the leader's heartbeats. Default: 10.
   *   <dt>{@code election}
   *   <dd>The span of ticks from which election timeouts are drawn; keep it above two heartbeats
   *       and two round trips. Default: 6 to 12 heartbeats.
   *   <dt>{@code retransmit}
   *   <dd>Ticks after which an unanswered message is sent again. A leader repeats only proposals
   *       that make no progress, and waits longer if they were only late. Default: 15.
   *   <dt>{@code phase1}, {@code phase2}
   *   <dd>How many voters elect a leader, and choose a value. The sum must exceed the number of
   *       voters. Default: majorities; if one is given, the other is the smallest that fits.
   *   <dt>{@code window}
   *   <dd>The slots that a replica holds. A member that lags by more needs a snapshot. Default:
   *       65,536, or 4,096 with standby members or learners.
   *   <dt>{@code sessions}
   *   <dd>The clients that the group remembers; the least recently used one is evicted. Default:
   *       65,536.
   *   <dt>{@code in-flight}
   *   <dd>The slots that the leader has open at once. Default: half the window, or all of it with
   *       {@code batch: 1}.
   *   <dt>{@code batch}
   *   <dd>How many waiting values may share a slot, up to 1024. While two slots are open, a batch
   *       that is not full waits, until the next tick at most. 1 turns batches off. Default: 64.
   *   <dt>{@code reads}
   *   <dd>How a state machine answers reads: {@code log}, with a slot; {@code index}, after a round
   *       of heartbeats; or {@code lease}, at once while a lease holds. Default: {@code log}.
   *   <dt>{@code lease}
   *   <dd>The lease in ticks; after allowing for drift, it must exceed the heartbeat interval.
   *       Required with {@code reads: lease}.
   *   <dt>{@code drift}
   *   <dd>How far the rate of a member's clock may be off, at most 50%. Default: 10%.
   *   <dt>{@code backup}
   *   <dd>The member that is the first candidate when the leader fails.
   *   <dt>{@code hand-back}
   *   <dd>Ticks for which {@code leader} must have followed without a gap before it gets the
   *       leadership back, or {@code never}. Default: with a {@code backup}, twice the longest
   *       election timeout.
   * </dl>
   */
  private static final List<String> KEYS =
      List.of(
          "service",
          "group",
          "members",
          "leader",
          "backup",
          "hand-back",
          "tick",
          "heartbeat",
          "election",
          "retransmit",
          "window",
          "phase1",
          "phase2",
          "in-flight",
          "batch",
          "sessions",
          "reads",
          "lease",
          "drift",
          "protocol",
          "settings",
          "durability",
          "disk",
          Roles.LEARNERS,
          Roles.STANDBY);

  /** Where there are several groups, each has its service in its own table. */
  static final String SERVICE = "service";

  static final String NEVER = "never";

  private static final int WINDOW_SLOTS = 1 << 16;

  /** Stored logs open only with the window that they were written with. */
  private static final int WINDOW_SLOTS_WITH_RESERVE = 1 << 12;

  private static final long TICK_NS_MIN = 1_000;
  private static final long TICK_NS_MAX = 10_000_000_000L;
  private static final int TICKS_MAX = 1_000_000;

  private final Nodes nodes;
  private final Baseline baseline;

  PaxosReader(Nodes nodes, Baseline baseline) {
    this.baseline = baseline;
    this.nodes = nodes;
  }

  /** The service in a group's table, or null. */
  static @Nullable Entry service(Entry group) {
    return group.fields("a Paxos group", KEYS).get(SERVICE);
  }

  PaxosGroup read(Entry entry) {
    Fields fields = entry.fields("a Paxos group", KEYS);
    List<String> members = members(fields.need("members", "members: [S1, S2, S3]"));
    Entry group = fields.get("group");
    Entry tick = fields.get("tick");
    Entry heartbeat = fields.get("heartbeat");
    Entry retransmit = fields.get("retransmit");
    int heartbeatTicks = heartbeat == null ? 10 : ticks(heartbeat);
    Entry window = fields.get("window");
    Units.Span election = election(fields, heartbeatTicks);
    Roles roles = Roles.read(fields, nodes, members);
    List<String> voters = members.stream().filter(roles::isAcceptor).toList();
    String leader = leader(fields, members, voters);
    String backup = backup(fields, voters, leader);
    Quorums quorums = quorums(fields, voters.size());
    int usualSlots = roles.equals(Roles.ALL) ? WINDOW_SLOTS : WINDOW_SLOTS_WITH_RESERVE;
    int windowSlots =
        window == null
            ? usualSlots
            : (int) Units.count(window, "slots", 1, Limits.WINDOW_SLOTS_MOST);
    GroupProtocol protocol = GroupProtocol.read(fields);
    Durability durability = durability(fields, quorums, protocol);
    return new PaxosGroup(
        group == null ? 1 : (int) Units.count(group, "groups", 0, 65_535),
        members,
        leader,
        tick == null ? 1_000_000 : Units.timeNs(tick, TICK_NS_MIN, TICK_NS_MAX),
        heartbeatTicks,
        (int) election.min(),
        (int) election.max(),
        retransmit == null ? 15 : ticks(retransmit),
        windowSlots,
        quorums,
        backup,
        handBack(fields, backup, (int) election.max()),
        GroupLimits.read(fields, windowSlots),
        new ReadsReader(fields, heartbeatTicks).read(),
        durability,
        DiskModel.read(fields, durability),
        roles,
        protocol);
  }

  /** An omitted size is the smallest that intersects the other phase's quorums, or a majority. */
  private static Quorums quorums(Fields fields, int members) {
    Entry given1 = fields.get("phase1");
    Entry given2 = fields.get("phase2");
    if (given1 == null && given2 == null) {
      return Quorums.majority(members);
    }
    int phase1 = given1 == null ? 0 : (int) Units.count(given1, "members", 1, members);
    int phase2 = given2 == null ? 0 : (int) Units.count(given2, "members", 1, members);
    if (given1 != null && given2 != null && phase1 + phase2 <= members) {
      throw given2.bad(
          "quorums of " + phase1 + " and " + phase2 + " of " + members + " need not intersect",
          "their sum must be more than " + members);
    }
    return new Quorums(
        members,
        given1 == null ? Math.max(1, members - phase2 + 1) : phase1,
        given2 == null ? Math.max(1, members - phase1 + 1) : phase2);
  }

  /** A volatile group needs enough members to recover one, unless it is meant to be lost. */
  private Durability durability(Fields fields, Quorums quorums, GroupProtocol protocol) {
    Entry given = fields.get("durability");
    String text = given == null ? "durable" : given.word("durable, or volatile");
    if (given == null || text.equals("durable")) {
      return Durability.DURABLE;
    }
    if (!text.equals("volatile")) {
      throw given.bad("unknown durability " + Entry.quoted(text), "write durable, or volatile");
    }
    if (protocol.source() == null
        && baseline.isReplicated()
        && quorums.recovery() >= quorums.members()) {
      throw given.bad(
          "a recovering member needs answers from "
              + quorums.recovery()
              + " of the others, but the group has only "
              + (quorums.members() - 1)
              + " besides it",
          "add members, choose other quorums, or write \"durability: durable\"");
    }
    return Durability.VOLATILE;
  }

  private List<String> members(Entry list) {
    SequencedMap<String, Entry> members = new LinkedHashMap<>();
    for (Entry entry : list.list("a list of switches, like [S1, S2, S3]")) {
      String name = nodes.useMember(entry);
      Entry earlier = members.putIfAbsent(name, entry);
      if (earlier != null) {
        throw entry.bad(Entry.quoted(name) + " is listed twice", "remove one");
      }
    }
    if (members.isEmpty()) {
      throw list.bad("the group has no members", "name at least one switch, like [S1, S2, S3]");
    }
    return List.copyOf(members.sequencedKeySet());
  }

  private String leader(Fields fields, List<String> members, List<String> voters) {
    Entry given = fields.get("leader");
    if (given == null) {
      return voters.getFirst();
    }
    String leader = nodes.useMember(given);
    if (members.contains(leader) && !voters.contains(leader)) {
      throw given.bad(
          "leader " + Entry.quoted(leader) + " is not an initial acceptor",
          "name one of " + String.join(", ", voters));
    }
    if (!members.contains(leader)) {
      throw given.bad(
          "leader " + Entry.quoted(leader) + " is not a member of the group",
          "name one of " + String.join(", ", members) + ", or add it to members");
    }
    return leader;
  }

  private String backup(Fields fields, List<String> voters, String leader) {
    Entry given = fields.get("backup");
    if (given == null) {
      return "";
    }
    String backup = nodes.useMember(given);
    if (!voters.contains(backup) || backup.equals(leader)) {
      throw given.bad(
          "backup " + Entry.quoted(backup) + " must be a member other than the leader",
          "name one of the other members, or leave \"backup\" out");
    }
    return backup;
  }

  /** With a backup, the initial leader gets the leadership back once it is stable. */
  private static int handBack(Fields fields, String backup, int electionTicksMax) {
    Entry given = fields.get("hand-back");
    if (given == null) {
      return backup.isEmpty() ? 0 : 2 * electionTicksMax;
    }
    return given.word("ticks, like 200 ticks, or never").equals(NEVER) ? 0 : ticks(given);
  }

  /** The timeout must span several heartbeats, or every lost frame causes an election. */
  private static Units.Span election(Fields fields, int heartbeatTicks) {
    Entry given = fields.get("election");
    if (given == null) {
      return new Units.Span(6L * heartbeatTicks, 12L * heartbeatTicks);
    }
    Units.Span span = Units.counts(given, "ticks", 1, 12L * TICKS_MAX);
    if (span.min() < 2L * heartbeatTicks) {
      throw given.bad(
          "an election timeout of "
              + span.min()
              + " is too short for a heartbeat interval of "
              + heartbeatTicks,
          "allow at least two heartbeats: " + 2 * heartbeatTicks + " ticks or more");
    }
    return span;
  }

  private static int ticks(Entry entry) {
    return (int) Units.count(entry, "ticks", 1, TICKS_MAX);
  }
}
