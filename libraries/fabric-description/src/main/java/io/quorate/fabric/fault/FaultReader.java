package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Fields;
import io.quorate.base.file.Units;
import io.quorate.fabric.Fabric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

final class FaultReader {

  private static final List<String> KINDS =
      FaultKinds.ALL.stream().map(FaultKinds.Kind::word).distinct().toList();

  /**
   * An entry under {@code faults} has a time, one kind of fault, and perhaps an end. In place of a
   * member, a fault may name a role: {@code leader}, {@code follower} or {@code previous}.
   *
   * <dl>
   *   <dt>{@code at}
   *   <dd>When it begins: a time, or in the simulator an event. Required.
   *   <dt>{@code for}, {@code until}
   *   <dd>Its duration, or its end. Default: until the run heals. A fault that happens in an
   *       instant has neither.
   *   <dt>{@code crash}
   *   <dd>{@code crash: S1} cuts a switch's power: its memory, flows and links go. It restarts when
   *       the fault ends. {@code crash: h1} ends a service host's server, and an empty one starts
   *       then.
   *   <dt>{@code reboot}
   *   <dd>{@code reboot: S1} restarts the replica at once, while links and flows stay. {@code
   *       reboot: h1} replaces the server by an empty one.
   *   <dt>{@code pause}
   *   <dd>{@code pause: S1} freezes a switch or a server, while frames wait for it.
   *   <dt>{@code link-down}
   *   <dd>{@code link-down: S1-S2} takes the carrier away, which both ends see.
   *   <dt>{@code isolate}
   *   <dd>{@code isolate: S1} silently loses the frames between it and all other switches. A switch
   *       keeps its own hosts.
   *   <dt>{@code partition}
   *   <dd>{@code {from: [S1], to: [S2, S3], one-way: yes}} silently loses the frames on links
   *       between the sides. Without {@code to}, that is all other switches.
   *   <dt>{@code loss}, {@code duplication}, {@code corruption}
   *   <dd>{@code {link: S1-S2, probability: 10%}} loses frames, repeats them, or flips one bit in
   *       them.
   *   <dt>{@code reordering}
   *   <dd>{@code {link: S1-S2, probability: 10%, hold: 2ms}} holds frames back, so that others
   *       overtake them.
   *   <dt>{@code delay}
   *   <dd>{@code {link: S1-S2, extra: 5ms}} makes every frame take longer. With {@code one-way:
   *       yes}, only the frames from S1 to S2.
   *   <dt>{@code frames}
   *   <dd>{@code {link: S1-S2, drop: [S1/3, S2/1]}} loses only the third frame that S1 sends from
   *       then on, and the first of S2. Instead of {@code drop}: {@code duplicate}, or {@code
   *       delay} or {@code hold} with {@code by: 2ms}. If none of these frames comes, the fault
   *       counts as left out.
   *   <dt>{@code messages}
   *   <dd>{@code {drop: all, from: [S1], to: [S2], one-way: yes}} loses only Paxos messages,
   *       whatever their way. A number in place of {@code all} means the first so many. Instead of
   *       {@code drop}: {@code hold} or {@code duplicate}, until the fault ends. Simulated switches
   *       only.
   *   <dt>{@code flow-wipe}
   *   <dd>{@code flow-wipe: S1} deletes all flow entries of a switch at once.
   *   <dt>{@code data-plane-down}
   *   <dd>{@code data-plane-down: all} takes all ports and flows away, while the replicas keep
   *       running.
   *   <dt>{@code controller-cut}
   *   <dd>{@code controller-cut: S1} keeps flow changes from a switch, which forwards by its old
   *       flows.
   *   <dt>{@code controller-delay}
   *   <dd>{@code {on: S1, extra: 50ms}} delays the channel between a switch and the apps'
   *       controller.
   *   <dt>{@code clock-rate}
   *   <dd>{@code {on: S1, rate: 1.3}} multiplies the rate of a clock, by 0.01 to 100.
   *   <dt>{@code clock-jump}
   *   <dd>{@code {on: S1, ahead: 20 ticks}} delivers that many ticks at once; with {@code back}, it
   *       skips them.
   *   <dt>{@code disk-full}
   *   <dd>{@code disk-full: S1} stops a member at its next write, until the fault ends.
   *   <dt>{@code slow-disk}
   *   <dd>{@code {on: S1, times: 50}} multiplies the time of each sync.
   *   <dt>{@code log-torn}
   *   <dd>{@code log-torn: S1} is a reboot that loses part of the log's unsynced end.
   *   <dt>{@code log-lost}
   *   <dd>{@code log-lost: S1} restarts a member without some synced records. It detects that and
   *       stays silent, until the fault ends and restores them.
   *   <dt>{@code disk-lost}
   *   <dd>{@code disk-lost: S1} restarts a member with an empty disk.
   *   <dt>{@code disk-set-back}
   *   <dd>{@code disk-set-back: S1} takes an image of the disk, and restarts the member from it
   *       when the fault ends. The simulator empties a disk that the others have found to be old.
   *   <dt>{@code disk-foreign}
   *   <dd>{@code disk-foreign: S1} restarts a member from the disk of an earlier group, until the
   *       fault ends. Simulator only.
   *   <dt>{@code servers}
   *   <dd>{@code {at: 0s, servers: own}} gives all servers a habit for the whole run. Simulated
   *       hosts only.
   *   <dt>{@code disturb}
   *   <dd>{@code {at: 0s, disturb: all}} lets the simulator add the random delays of a campaign.
   *       Live fabrics have their own, and pass over it.
   *   <dt>{@code hand-over}
   *   <dd>{@code {to: S2}} asks the leader to hand over to that member.
   *   <dt>{@code reconfigure}
   *   <dd>{@code {remove: S2, add: S4, learn: S5}} changes the members. Instead of steps it takes
   *       {@code acceptors}, with {@code learners}, {@code phase1} and {@code phase2}. {@code
   *       group} selects a group.
   *   <dt>{@code reload}
   *   <dd>{@code reload: campus-2.yaml} gives a simulated plain network a changed fabric file.
   * </dl>
   */
  private static final List<String> FAULT_KEYS = faultKeys();

  private static final String EXAMPLE = "crash: S1";

  private final MomentReader moments;

  /** The names of the fabric as the reloads so far have left it. */
  private FaultNames names;

  FaultReader(Fabric fabric) {
    this.names = new FaultNames(fabric);
    this.moments = new MomentReader(names);
  }

  FaultSchedule read(Entry root) {
    Fields top = root.fields("a fault schedule", List.of("faults"));
    List<TimedFault> faults = new ArrayList<>();
    List<Fields> written = new ArrayList<>();
    for (Entry entry : top.need("faults", "faults: []").list("a list of faults")) {
      written.add(entry.fields("a fault", FAULT_KEYS));
    }
    // A fault can name what a reload before it has added.
    written.sort(Comparator.comparingLong(FaultReader::startNs));
    for (Fields fields : written) {
      faults.add(timed(fields));
      if (faults.getLast().fault() instanceof Fault.Reload(Fabric changed)) {
        names = new FaultNames(changed);
      }
    }
    for (int i = 0; i < faults.size(); i++) {
      requireFault(faults.get(i).after(), written.get(i).get("at"), faults);
      requireFault(faults.get(i).until(), written.get(i).get("until"), faults);
      requirePossibleRoles(faults.get(i).fault(), written.get(i).whole(), faults);
    }
    return FaultSchedule.inOrder(faults);
  }

  /** Last for a fault that waits for a moment. */
  private static long startNs(Fields fields) {
    Entry at = fields.need("at", "at: 1s");
    return MomentReader.isOne(at) ? Long.MAX_VALUE : Units.timeNs(at, 0, FaultNames.TIME_NS_MAX);
  }

  private TimedFault timed(Fields fields) {
    String kind = fields.exactlyOne(KINDS, EXAMPLE);
    if (!names.fabric().hasPaxos() && !FaultKinds.OF_PLAIN_NETWORKS.contains(kind)) {
      throw fields
          .whole()
          .bad(
              kind + " needs a Paxos group, and " + names.fabric().name() + " is a plain network",
              "the faults of a plain network are "
                  + String.join(", ", FaultKinds.OF_PLAIN_NETWORKS));
    }
    Entry at = fields.need("at", "at: 1s");
    MomentReader.@Nullable Read begin = MomentReader.isOne(at) ? moments.read(at) : null;
    long atNs = begin == null ? Units.timeNs(at, 0, FaultNames.TIME_NS_MAX) : begin.laterNs();
    Moment after = begin == null ? null : begin.moment();
    if (after != null && kind.equals(ReloadReader.KEY)) {
      throw at.bad("a reload cannot wait for a moment", "write a time, like 2s");
    }
    Fault fault = FaultKinds.read(kind, names, fields.need(kind, EXAMPLE));
    if (fault instanceof Fault.Servers && (after != null || atNs != 0)) {
      throw at.bad("servers have their habits for the whole run", "write at: 0s");
    }
    if (fault instanceof Fault.Disturb && (after != null || atNs != 0)) {
      throw at.bad("a run is disturbed as a whole", "write at: 0s");
    }
    Entry duration = fields.get("for");
    Entry end = fields.get("until");
    if (fault.isInstant()) {
      refuseEnd(fields, kind, "for");
      refuseEnd(fields, kind, "until");
      return new TimedFault(atNs, 0, fault, after, null);
    } else if (end != null) {
      if (duration != null) {
        throw end.bad("a fault cannot have both \"for\" and \"until\"", "write one of them");
      }
      MomentReader.Read until = moments.read(end);
      return new TimedFault(atNs, until.laterNs(), fault, after, until.moment());
    }
    long durationNs = duration == null ? TimedFault.UNTIL_HEALED : FaultNames.timeNs(duration);
    return new TimedFault(atNs, durationNs, fault, after, null);
  }

  private static void refuseEnd(Fields fields, String kind, String word) {
    Entry key = fields.key(word);
    if (key != null) {
      throw key.bad(
          kind.equals("servers")
              ? "servers have their habits for the whole run"
              : "a " + kind.replace('-', ' ') + " is instantaneous and has no duration",
          "remove \"" + word + "\"");
    }
  }

  /** Refuses a trigger that names no fault of the file, since it would never fire. */
  private static void requireFault(
      @Nullable Moment moment, @Nullable Entry entry, List<TimedFault> faults) {
    if (entry != null && moment != null && !FaultSchedule.isPossible(moment, faults)) {
      throw entry.bad(
          "no fault in this file triggers " + Entry.quoted(moment.describe()),
          "name the fault as the timeline does, like crash S1, loss S1-S2");
    }
  }

  /**
   * Rejects a fault whose target is a role, such as {@code leader}, if no member could ever fit the
   * role. Also rejects the fault if the run could not be repeated with a member's name as the
   * target.
   */
  private void requirePossibleRoles(Fault fault, Entry entry, List<TimedFault> faults) {
    RoleChoices choices = new RoleChoices(names.fabric(), fault);
    if (choices.words().isEmpty()) {
      return;
    }
    if (choices.among(Role::members).isEmpty()) {
      throw entry.bad(
          "no members fit the roles in " + Entry.quoted(fault.describe()),
          "check that the group has enough members, and that a link joins the two sides");
    }
    if (choices.has(Role.Kind.PREVIOUS) && faults.stream().noneMatch(this::choosesAMember)) {
      throw entry.bad(
          "no other fault hits a member, so there is no \"previous\"",
          "write leader, follower or a member's name");
    }
    Fault badDisk = new Fault.Servers(ServerHabit.BAD_DISK);
    if (FaultEffect.LOSES_VOTES.isOf(fault)
        && faults.stream().anyMatch(each -> each.fault().equals(badDisk))) {
      throw entry.bad(
          "the habit bad-disk must know before the run which disks are lost",
          "write a member's name");
    }
  }

  private boolean choosesAMember(TimedFault timed) {
    RoleChoices choices = new RoleChoices(names.fabric(), timed.fault());
    return !choices.has(Role.Kind.PREVIOUS)
        && !(choices.words().isEmpty() && choices.namedMembers().isEmpty());
  }

  private static List<String> faultKeys() {
    List<String> keys = new ArrayList<>(List.of("at", "for", "until"));
    keys.addAll(KINDS);
    return List.copyOf(keys);
  }
}
