package io.quorate.fabric.fault;

import static io.quorate.fabric.NodeNames.yaml;

import io.quorate.base.file.TextFile;
import io.quorate.base.file.Units;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One thing that goes wrong. Names are the fabric's; link names are {@code Link.name()}.
 *
 * <p>A role may stand for a member, also as one end of a link: {@code leader}, {@code follower} or
 * {@code previous}. The run replaces the role when the fault begins; see {@code
 * docs/files/fault-file.md}.
 *
 * <p>A kind of fault is a record here, with its syntax in a fault file; a line in {@link
 * FaultKinds}, with its word; and a row of {@link FaultTable}, which says what it does.
 */
public sealed interface Fault {

  /** Means all switches in a fault file. */
  String ALL = "all";

  /** The kind of fault in a word, as in fault files: {@code crash}, {@code link-down}, … */
  default String kind() {
    return FaultKinds.word(this);
  }

  /** The YAML value after the kind in a fault file. */
  String settings();

  /**
   * The fault's target and intensity, for people: {@code S1}, {@code S1-S2 10%}, {@code S1 -> S2
   * S3} for a one-way partition and {@code S1 | S2 S3} for one both ways.
   */
  String target();

  /** The fault in words, for timelines, summaries and histories: {@code loss S1-S2 10%}. */
  default String describe() {
    return kind() + " " + target();
  }

  /** True if it happens at once and has no end. */
  default boolean isInstant() {
    return this instanceof AtOnce;
  }

  sealed interface AtOnce extends Fault {}

  /** A fault of a switch or of its replica process. */
  sealed interface OfSwitch extends Fault {

    String node();

    @Override
    default String settings() {
      return yaml(node());
    }

    @Override
    default String target() {
      return node();
    }
  }

  /** A fault of the server on a service host, in a fabric with packet delivery. */
  sealed interface OfHost extends Fault {

    String host();

    @Override
    default String settings() {
      return yaml(host());
    }

    @Override
    default String target() {
      return host();
    }
  }

  /** A fault of both directions of a link. */
  sealed interface OfLink extends Fault {

    String link();
  }

  /** A fault that affects each frame on a link with some probability. */
  sealed interface OfFrames extends OfLink {
    double probability();

    @Override
    default String settings() {
      return "{link: %s, probability: %s}"
          .formatted(yaml(link()), Units.probability(probability()));
    }

    @Override
    default String target() {
      return link() + " " + Units.probability(probability());
    }
  }

  /** The switch loses power and the frames in it, and restarts when the fault ends. */
  record Crash(String node) implements OfSwitch {}

  /** The switch is paused: frames wait at its ports (bounded) and are handled when it ends. */
  record Pause(String node) implements OfSwitch {}

  /** The server ends, and an empty one starts when the fault ends. */
  record HostCrash(String host) implements OfHost {}

  /** The server stalls: datagrams wait in its socket (bounded) and are handled when it ends. */
  record HostPause(String host) implements OfHost {}

  /** An empty server replaces the running one at once. */
  record HostReboot(String host) implements OfHost, AtOnce {}

  /** The servers of all service hosts have this habit, from the start of the run to its end. */
  record Servers(ServerHabit habit) implements AtOnce {
    @Override
    public String settings() {
      return habit.word();
    }

    @Override
    public String target() {
      return habit.word();
    }
  }

  /** The simulator adds random delays of its own to the whole run; see {@link Disturbances}. */
  record Disturb() implements AtOnce {

    @Override
    public String settings() {
      return ALL;
    }

    @Override
    public String target() {
      return ALL;
    }
  }

  /** The link loses carrier; both ends see the port go down. */
  record LinkDown(String link) implements OfLink {

    @Override
    public String settings() {
      return yaml(link);
    }

    @Override
    public String target() {
      return link;
    }
  }

  /**
   * Frames on every link that joins a node of one side to a node of the other vanish silently;
   * ports stay up. A way around, through a node on neither side, is not cut: to split a fabric in
   * two, put every switch on a side.
   *
   * @param from nodes on one side
   * @param to nodes on the other side
   * @param oneWay true: only frames going from {@code from} to {@code to} vanish
   */
  record Partition(List<String> from, List<String> to, boolean oneWay) implements Fault {
    public Partition {
      from = List.copyOf(from);
      to = List.copyOf(to);
    }

    @Override
    public String settings() {
      return "{from: %s, to: %s%s}".formatted(yaml(from), yaml(to), oneWay ? ", one-way: yes" : "");
    }

    @Override
    public String target() {
      return String.join(" ", from) + (oneWay ? " -> " : " | ") + String.join(" ", to);
    }

    /** True if frames that one node sends straight to another vanish. */
    public boolean cuts(String sender, String receiver) {
      return (from.contains(sender) && to.contains(receiver))
          || (!oneWay && to.contains(sender) && from.contains(receiver));
    }
  }

  /** Frames on the link are lost with this probability, in both directions. */
  record Loss(String link, double probability) implements OfFrames {
    public Loss {
      checkProbability(probability);
    }
  }

  /** Frames on the link arrive twice with this probability. */
  record Duplication(String link, double probability) implements OfFrames {
    public Duplication {
      checkProbability(probability);
    }
  }

  /**
   * Frames on the link are held back by up to {@code holdNs} with this probability, so that others
   * overtake them.
   */
  record Reordering(String link, double probability, long holdNs) implements OfFrames {
    public Reordering {
      checkProbability(probability);
      if (holdNs < 1) {
        throw new IllegalArgumentException("hold below 1 ns: " + holdNs);
      }
    }

    @Override
    public String settings() {
      return "{link: %s, probability: %s, hold: %s}"
          .formatted(yaml(link), Units.probability(probability), Units.time(holdNs));
    }

    @Override
    public String target() {
      return OfFrames.super.target() + " by up to " + Units.time(holdNs);
    }
  }

  /** Every frame that one end of the link sends takes {@code extraNs} longer. */
  record OneWayDelay(String link, String sender, String receiver, long extraNs) implements OfLink {
    public OneWayDelay {
      if (extraNs < 1) {
        throw new IllegalArgumentException("delay below 1 ns: " + extraNs);
      }
    }

    @Override
    public String settings() {
      return "{link: %s, extra: %s, one-way: yes}"
          .formatted(yaml(sender + "-" + receiver), Units.time(extraNs));
    }

    @Override
    public String target() {
      return sender + " -> " + receiver + " +" + Units.time(extraNs);
    }
  }

  /** Every frame on the link takes {@code extraNs} longer. */
  record Delay(String link, long extraNs) implements OfLink {
    public Delay {
      if (extraNs < 1) {
        throw new IllegalArgumentException("delay below 1 ns: " + extraNs);
      }
    }

    @Override
    public String settings() {
      return "{link: %s, extra: %s}".formatted(yaml(link), Units.time(extraNs));
    }

    @Override
    public String target() {
      return link + " +" + Units.time(extraNs);
    }
  }

  /**
   * Exactly one bit of a frame on the link is flipped with this probability. One, because our
   * frames carry no Ethernet check sequence, and the checksums that they do carry (the Internet
   * checksum of IPv4, UDP and TCP, CRC32C in our own messages) catch every error of a single bit in
   * what they cover but not every error of several bits: such a frame is dropped, as in a real
   * network, rather than accepted. Nothing covers the Ethernet header and ARP, so a frame may be
   * misdelivered, and a wrong address may be cached for a while.
   */
  record Corruption(String link, double probability) implements OfFrames {
    public Corruption {
      checkProbability(probability);
    }
  }

  /**
   * Particular frames on the link are harmed, and no others.
   *
   * @param delayNs 0 unless they are delayed or held back
   */
  record Frames(String link, FrameHarm harm, List<NthFrame> frames, long delayNs)
      implements OfLink {
    public Frames {
      frames = List.copyOf(frames);
      if (frames.isEmpty() || (harm.takesTime() ? delayNs < 1 : delayNs != 0)) {
        throw new IllegalArgumentException(
            "cannot " + harm + " " + frames + " by " + delayNs + " ns");
      }
    }

    @Override
    public String settings() {
      return "{link: %s, %s: %s%s}"
          .formatted(
              yaml(link),
              harm,
              yaml(frames.stream().map(NthFrame::toString).toList()),
              delayNs == 0 ? "" : ", by: " + Units.time(delayNs));
    }

    @Override
    public String target() {
      String which = frames.stream().map(NthFrame::toString).collect(Collectors.joining(" "));
      return link + " " + harm + " " + which + (delayNs == 0 ? "" : " by " + Units.time(delayNs));
    }
  }

  /**
   * Messages between members are harmed as they reach their receiver, whatever way they took. Other
   * traffic is spared.
   *
   * @param harm {@code DROP}; {@code HOLD} until the fault ends; or {@code DUPLICATE}, whose copies
   *     arrive when it ends
   * @param count how many are harmed at each receiver, from the first on; or {@link #EVERY}
   * @param between the members that send and receive them
   */
  record Messages(FrameHarm harm, int count, Partition between) implements Fault {
    public static final int EVERY = Integer.MAX_VALUE;

    public Messages {
      if (harm == FrameHarm.DELAY || count < 1) {
        throw new IllegalArgumentException("cannot " + harm + " " + count + " messages");
      }
    }

    @Override
    public String settings() {
      return "{%s: %s, %s"
          .formatted(harm, count == EVERY ? ALL : count, between.settings().substring(1));
    }

    @Override
    public String target() {
      return between.target() + " " + harm + (count == EVERY ? "" : " " + count);
    }
  }

  /** The switch loses all its flow entries at once; it has no duration. */
  record FlowWipe(String node) implements OfSwitch, AtOnce {}

  /**
   * The replica process restarts at once: from its disk or, in a volatile group, without state.
   * Ports, links and flows stay.
   */
  record Reboot(String node) implements OfSwitch, AtOnce {}

  /** Asks the current leader to transfer the leadership to this member. */
  record HandOver(String to) implements Fault, AtOnce {

    @Override
    public String settings() {
      return "{to: " + yaml(to) + "}";
    }

    @Override
    public String target() {
      return "to " + to;
    }
  }

  /** The switch's clock runs this many times as fast as it should; two such faults multiply. */
  record ClockRate(String node, double rate) implements OfSwitch {
    public static final double LEAST = 0.01;

    public static final double MOST = 100;

    public ClockRate {
      if (!(rate >= LEAST && rate <= MOST)) {
        throw new IllegalArgumentException("a clock that runs " + rate + " times as fast");
      }
    }

    @Override
    public String settings() {
      return "{on: %s, rate: %s}".formatted(yaml(node), Units.factor(rate));
    }

    @Override
    public String target() {
      return node + " x" + Units.factor(rate);
    }
  }

  /**
   * The switch's clock jumps; it has no duration.
   *
   * @param ticks delivered at once; if negative, the number of ticks skipped
   */
  record ClockJump(String node, int ticks) implements OfSwitch, AtOnce {
    /** Farthest jump, either way. */
    public static final int TICKS_MOST = 1_000_000;

    public ClockJump {
      if (ticks == 0 || Math.abs(ticks) > TICKS_MOST) {
        throw new IllegalArgumentException("a clock that jumps by " + ticks);
      }
    }

    @Override
    public String settings() {
      return "{on: %s, %s: %s ticks}"
          .formatted(yaml(node), ticks > 0 ? "ahead" : "back", Math.abs(ticks));
    }

    @Override
    public String target() {
      return node + (ticks > 0 ? " ahead " : " back ") + Math.abs(ticks) + " ticks";
    }
  }

  /**
   * The replica's disk is full. The replica stops, and restarts from the disk when the fault ends.
   */
  record DiskFull(String node) implements OfSwitch {}

  /** The replica restarts at once, and the unsynced end of its log is cut at an arbitrary byte. */
  record LogTorn(String node) implements OfSwitch, AtOnce {}

  /**
   * The replica restarts with a log that lacks synced records, so votes may be lost. It must detect
   * that and stay out of the protocol. When the fault ends, the log is restored and the replica
   * restarts.
   */
  record LogLost(String node) implements OfSwitch {}

  /** The replica restarts with an empty disk, having lost its promises. */
  record DiskLost(String node) implements OfSwitch, AtOnce {}

  /**
   * When the fault ends, the replica restarts from an image of its disk taken when the fault began.
   */
  record DiskSetBack(String node) implements OfSwitch {}

  /**
   * The replica restarts from the disk of an earlier group with the same settings. When the fault
   * ends, it restarts from its own.
   */
  record DiskForeign(String node) implements OfSwitch {}

  /**
   * The data plane of all switches stops, as when {@code ovs-vswitchd} is killed: ports go down and
   * flows are lost. It restarts without flows. Replicas keep running.
   */
  record DataPlaneDown() implements Fault {

    @Override
    public String settings() {
      return ALL;
    }

    @Override
    public String target() {
      return ALL;
    }
  }

  /**
   * The controller cannot reach the switch, which keeps forwarding by its current entries. When the
   * fault ends, the differences are installed.
   */
  record ControllerCut(String node) implements OfSwitch {}

  /** Every message between the switch and the controller takes {@code extraNs} longer. */
  record ControllerDelay(String node, long extraNs) implements OfSwitch {

    @Override
    public String settings() {
      return "{on: %s, extra: %s}".formatted(yaml(node), Units.time(extraNs));
    }

    @Override
    public String target() {
      return node + " +" + Units.time(extraNs);
    }
  }

  /** The disk of the switch's replica takes this many times as long to make anything durable. */
  record SlowDisk(String node, int times) implements OfSwitch {
    public static final int TIMES_MOST = 10_000;

    public SlowDisk {
      if (times < 2 || times > TIMES_MOST) {
        throw new IllegalArgumentException("a disk " + times + " times as slow");
      }
    }

    @Override
    public String settings() {
      return "{on: %s, times: %s}".formatted(yaml(node), times);
    }

    @Override
    public String target() {
      return node + " x" + times;
    }
  }

  /**
   * An operator requests a reconfiguration, and retries until it is in force or proves impossible.
   *
   * @param group id of the Paxos group
   */
  record Reconfigure(int group, Change change) implements Fault, AtOnce {

    @Override
    public String settings() {
      return "{group: %s, %s}".formatted(group, change.fields());
    }

    @Override
    public String target() {
      return "group " + group + ", " + change.describe();
    }
  }

  /** A plain network gets a changed description: other apps, switches, hosts or links. */
  record Reload(Fabric fabric) implements Fault, AtOnce {

    /** The whole description, so that a run can be replayed without the file. */
    @Override
    public String settings() {
      return YamlFile.parse(new TextFile(fabric.name(), FabricFile.write(fabric)))
          .yaml(TextFile.BYTES_MAX);
    }

    @Override
    public String target() {
      return fabric.name();
    }
  }

  private static void checkProbability(double probability) {
    if (!(probability >= 0 && probability <= 1)) {
      throw new IllegalArgumentException("not a probability: " + probability);
    }
  }
}
