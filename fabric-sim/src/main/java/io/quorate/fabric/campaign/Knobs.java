package io.quorate.fabric.campaign;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.GroupLimits;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Reads;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.plan.RoundTrips;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Scenario;
import io.quorate.paxos.Durability;
import io.quorate.paxos.Lease;
import io.quorate.paxos.Quorums;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.sim.swarm.DrawnServers;
import io.quorate.sim.swarm.Swarm;

/**
 * Turns the knobs of a scenario by its seed: constants that somebody chose once, and with which
 * every run would otherwise be alike. (The idea is FoundationDB's: Zhou and others, "FoundationDB:
 * a distributed unbundled transactional key-value store", SIGMOD 2021, section 4.) A small window
 * fills up and is reused at once, short time-outs make elections, a small frame pages promises and
 * cuts snapshots; the more of that happens in a millisecond, the shorter a run may be.
 *
 * <p>What decides that a fabric is the one that is meant stays: switches, links, members, the
 * service. Nothing is drawn that a fabric file could not say.
 */
public final class Knobs {

  /** The most slots that a drawn window has; the fewest are 4. */
  private static final int WINDOW_SCALES = 7;

  /** Frames that still carry the longest command and answer of a state machine. */
  private static final int SMALL_MTU_BYTES = 800;

  private static final long THINK_NS_LEAST = 250_000;
  private static final long SLOW_THINK_NS = 10_000_000;
  private static final int THINK_SCALES = 6;
  private static final int PROCESSES_MAX = 4;
  private static final int KEYS_MAX = 6;
  private static final int SESSIONS_MAX = 16;
  private static final int CROWDED_ONE_IN = 4;
  private static final int CROWDED_SLOTS = 4;
  private static final int CROWD_LEAST = 6;
  private static final int LONG_VALUE_BYTES = 50;
  private static final int VALUE_SCALES = 3;
  private static final int LONGEST_VALUE_BYTES = 4_000;
  private static final int FULL_FRAME_SPARE_BYTES = 150;
  private static final int RETRYING_ONE_IN = 8;
  private static final int OTHER_PROTOCOL_ONE_IN = 8;
  private static final int FRAGMENTING_ONE_IN = 8;
  private static final int LEASE_HEARTBEATS = 4;
  private static final int LEASE_LENGTHS = 3;
  private static final int DRIFT_PPM = 100_000;
  private static final int DRIFT_SCALES = 3;
  private static final int IN_FLIGHT_SCALES = 4;
  private static final int BATCH_SCALES = 6;

  /** A drawn length is between a 64th and an eighth of the length that was requested. */
  private static final int SHORTEST_SHIFT = 6;

  private static final int LENGTH_SCALES = 3;

  /** Of the fabric's intervals and window; the other knobs have streams of their own. */
  private final SeededRandom random;

  /** For runs with so much load that many slots are open at once, or a small window is full. */
  private final SeededRandom crowd;

  private final boolean isCrowded;

  /** For long runs with aimed faults, each of which is to meet most limits. */
  private final boolean isTight;

  private Knobs(SeededRandom random, boolean isTight) {
    this.random = random;
    this.crowd = random.split("crowd");
    this.isTight = isTight;
    this.isCrowded = isTight || crowd.nextInt(CROWDED_ONE_IN) == 0;
  }

  /** True once in so many runs, or in most tight ones. */
  private boolean isTurned(SeededRandom stream, int oneIn) {
    return isTight ? stream.nextInt(3) > 0 : stream.nextInt(oneIn) == 0;
  }

  /**
   * A scenario without faults, with short timeouts and small limits. Its many clients are slow, so
   * that a long run is cheap, and yet they come as a crowd after each outage.
   */
  static Scenario tight(
      Fabric fabric, Workload workload, long seed, long durationNs, Application application) {
    Knobs knobs = new Knobs(new SeededRandom(seed).split("knobs"), true);
    Fabric turned = knobs.fabric(fabric, RealServer.imitationOf(application) instanceof Protocol);
    Workload paced =
        isDefault(workload) ? knobs.slowCrowd(fabric).withProtocol(workload.protocol()) : workload;
    Scenario calm = new Scenario(turned, paced, FaultSchedule.NONE, seed, durationNs, application);
    return knobs.withDatagrams(calm, workload);
  }

  private static boolean isDefault(Workload workload) {
    return workload.equals(Workload.DEFAULT)
        || workload.equals(Workload.DEFAULT.withProtocol(Protocol.REDIS));
  }

  private Workload slowCrowd(Fabric fabric) {
    SeededRandom random = this.random.split("pace");
    Workload usual = Workload.DEFAULT;
    boolean hasReads = fabric.group().reads().path() != Reads.Path.LOG;
    return sized(
        usual.withPace(
            CROWD_LEAST / 2 + random.nextInt(CROWD_LEAST / 2 + 1),
            hasReads ? Math.min(1, clientHosts(fabric) - 1) : 0,
            KEYS_MAX + random.nextInt(KEYS_MAX),
            SLOW_THINK_NS << random.nextInt(2),
            usual.timeoutNs() / 2,
            usual.timeoutMaxNs() / 4));
  }

  private static int clientHosts(Fabric fabric) {
    return (int) fabric.hosts().stream().filter(host -> host.role() == Host.Role.CLIENT).count();
  }

  /**
   * The scenario of a seed: its constants, its load, its length and its faults are drawn.
   *
   * @param workload if it is the default, the pace is drawn; any other is kept
   * @param durationNs how long the longest run may be; most are much shorter
   */
  public static Scenario drawn(Fabric fabric, Workload workload, long seed, long durationNs) {
    return drawn(fabric, workload, seed, durationNs, Application.of(fabric, workload));
  }

  /** As above, with any application. */
  public static Scenario drawn(
      Fabric fabric, Workload workload, long seed, long durationNs, Application application) {
    SeededRandom random = new SeededRandom(seed);
    Knobs knobs = new Knobs(random.split("knobs"), false);
    Fabric turned = knobs.fabric(fabric, RealServer.imitationOf(application) instanceof Protocol);
    Workload paced =
        knobs.pace(
            fabric, workload, application instanceof RealServer real ? real.processesMin() : 1);
    long lengthNs = knobs.lengthNs(durationNs);
    FaultSchedule faults = Swarm.drawFor(turned, random.split("faults"), lengthNs);
    Scenario drawn = new Scenario(turned, paced, faults, seed, lengthNs, application);
    return Disturbed.of(withServers(knobs.withDatagrams(drawn, workload)));
  }

  /** The scenario with the kind of servers that its seed draws. */
  static Scenario withServers(Scenario drawn) {
    return drawn.with(
        DrawnServers.add(
            drawn.faults(), drawn.fabric(), drawn.application(), drawn.seed(), drawn.durationNs()));
  }

  /**
   * Where hosts get the packets, some runs have clients whose retries the fabric must recognise,
   * some speak another protocol, and some have requests and replies that need fragments or several
   * datagrams.
   */
  private Scenario withDatagrams(Scenario drawn, Workload written) {
    boolean hasHosts =
        drawn.fabric().services().stream()
            .allMatch(each -> each.service().delivery() == Service.Delivery.PACKETS);
    if (RealServer.spokenBy(drawn.application()) == Protocol.REDIS && isDefault(written)) {
      SeededRandom random = this.random.split("segments");
      return random.nextInt(FRAGMENTING_ONE_IN) == 0
          ? drawn.with(drawn.workload().withLongValues(random.nextInt(LONGEST_VALUE_BYTES)))
          : drawn;
    }
    if (!hasHosts
        || drawn.fabric().ownProtocol() != null
        || !written.equals(Workload.DEFAULT)
        || drawn.application() != Protocol.KEY_VALUE) {
      return drawn;
    }
    SeededRandom random = this.random.split("datagrams");
    int mtuBytes = drawn.fabric().mtuBytes();
    if (random.nextInt(RETRYING_ONE_IN) == 0) {
      Workload retrying = drawn.workload().withProtocol(Protocol.MEMCACHED_RETRY);
      int bytes = Math.min(mtuBytes / 2 + random.nextInt(2 * mtuBytes), LONGEST_VALUE_BYTES);
      return drawn
          .with(random.nextBoolean() ? retrying.withLongValues(bytes) : retrying)
          .with(Protocol.MEMCACHED_RETRY);
    }
    SeededRandom other = this.random.split("protocol");
    if (other.nextInt(OTHER_PROTOCOL_ONE_IN) == 0) {
      Protocol protocol = other.nextBoolean() ? Protocol.MEMCACHED : Protocol.DNS;
      Workload spoken = drawn.workload().withProtocol(protocol);
      // A short request then gets a reply that nearly fills a frame.
      boolean isLong = protocol == Protocol.MEMCACHED && other.nextBoolean();
      int bytes = mtuBytes - FULL_FRAME_SPARE_BYTES - other.nextInt(FULL_FRAME_SPARE_BYTES);
      return drawn
          .with(isLong ? spoken.withLongValues(Math.min(bytes, LONGEST_VALUE_BYTES)) : spoken)
          .with(protocol);
    }
    // A compare-and-set has two values, which then exceed a small frame.
    boolean isLong = mtuBytes <= SMALL_MTU_BYTES && random.nextInt(FRAGMENTING_ONE_IN) == 0;
    int bytes = KeyValueMachine.WORD_MAX - random.nextInt(KeyValueMachine.WORD_MAX / 2);
    return isLong ? drawn.with(drawn.workload().withLongValues(bytes)) : drawn;
  }

  /**
   * @param isShort whether requests and answers are known to fit small frames
   */
  private Fabric fabric(Fabric written, boolean isShort) {
    boolean small = written.mtuBytes() > SMALL_MTU_BYTES && isTurned(random, 3);
    boolean hasHosts = written.service().delivery() == Service.Delivery.PACKETS;
    PaxosGroup group = group(written.group(), RoundTrips.simulated(written), hasHosts);
    return written.with(group, small && isShort ? SMALL_MTU_BYTES : written.mtuBytes());
  }

  /**
   * All intervals shrink alike, to a quarter at most, and not so far that distant members could not
   * finish an election. The retransmission interval is drawn separately.
   */
  private PaxosGroup group(PaxosGroup written, RoundTrips far, boolean hasHosts) {
    int quarters = 1 + random.nextInt(isTight ? 2 : 4);
    int heartbeat = quartersOf(written.heartbeatTicks(), quarters);
    int patience = Math.min(written.electionTicksMin(), far.patience(written));
    int least =
        Math.max(
            Math.max(2 * heartbeat, patience), quartersOf(written.electionTicksMin(), quarters));
    return written.turned(
        heartbeat,
        least,
        Math.max(least, quartersOf(written.electionTicksMax(), quarters)),
        Math.max(
            Math.min(written.retransmitTicks(), far.ticks(written)),
            quartersOf(written.retransmitTicks(), 1 + random.nextInt(isTight ? 2 : 4))),
        isTight ? tightWindowSlots(written, hasHosts) : windowSlots(written),
        random.nextInt(4) == 0 ? quorums(written) : written.quorums(),
        limits(written),
        reads(written.reads(), heartbeat));
  }

  /**
   * Service hosts are given up once their switch needs a snapshot, so they mostly get a large
   * window.
   */
  private int tightWindowSlots(PaxosGroup written, boolean hasHosts) {
    boolean prefersLarge = hasHosts || written.durability() == Durability.VOLATILE;
    if (crowd.nextInt(3) < (prefersLarge ? 1 : 2)) {
      return CROWDED_SLOTS << crowd.nextInt(2);
    }
    return written.windowSlots();
  }

  private int windowSlots(PaxosGroup written) {
    int slots = random.nextInt(3) > 0 ? 4 << random.nextInt(WINDOW_SCALES) : written.windowSlots();
    if (!isCrowded) {
      return slots;
    }
    // What members tell one without memory is long only where many slots may be open.
    int scale = crowd.nextInt(3);
    boolean isLarge = scale == 2 || written.durability() == Durability.VOLATILE;
    return isLarge ? written.windowSlots() : CROWDED_SLOTS << scale;
  }

  /**
   * Where reads take no slot, some runs have leases and some have not. Leases may be longer than
   * the wait before an election, so that they matter, and clocks far apart.
   */
  private Reads reads(Reads written, int heartbeat) {
    if (written.path() == Reads.Path.LOG) {
      return written;
    }
    SeededRandom random = this.random.split("reads");
    int more = written.path() == Reads.Path.LEASE ? 4 : 2;
    return random.nextInt(more) == 0
        ? new Reads(Reads.Path.INDEX, Lease.NONE)
        : new Reads(
            Reads.Path.LEASE,
            new Lease(
                LEASE_HEARTBEATS * heartbeat * (1 + random.nextInt(LEASE_LENGTHS)),
                DRIFT_PPM << random.nextInt(DRIFT_SCALES)));
  }

  /**
   * Few sessions only where every operation has a slot: what became of a request of a forgotten
   * session is unknown, and without slots the checker would have to try every answer.
   */
  private GroupLimits limits(PaxosGroup written) {
    SeededRandom random = this.random.split("limits");
    GroupLimits limits = written.limits();
    if (isTurned(random, 4) && written.reads().path() == Reads.Path.LOG) {
      limits =
          limits.withSessionsMax(1 + random.nextInt(isTight ? SESSIONS_MAX / 2 : SESSIONS_MAX));
    }
    if (random.nextInt(isTight ? 2 : 4) == 0) {
      return limits.withPipeline(
          1 << random.nextInt(IN_FLIGHT_SCALES), 1 << random.nextInt(BATCH_SCALES));
    }
    // Without batches the most slots are open at once, which is what a tight run is for.
    return isTight || isTurned(random, 3) ? limits.withoutBatches() : limits;
  }

  private static int quartersOf(int ticks, int quarters) {
    return Math.max(1, Math.ceilDiv(ticks * quarters, 4));
  }

  /**
   * Any size in phase 2, and the least in phase 1 that meets it; in a volatile group, only sizes
   * that leave enough other members to recover from.
   */
  private Quorums quorums(PaxosGroup written) {
    SeededRandom random = this.random.split("quorums");
    int members = written.acceptors().size();
    int phase2 = 1 + random.nextInt(members);
    Quorums drawn = new Quorums(members, members - phase2 + 1, phase2);
    boolean fits = written.durability() == Durability.DURABLE || drawn.recovery() < members;
    return fits ? drawn : written.quorums();
  }

  private Workload pace(Fabric fabric, Workload written, int processesMin) {
    SeededRandom random = this.random.split("pace");
    if (!isDefault(written) || random.nextInt(8) == 0) {
      return written;
    }
    Workload paced =
        written.withPace(
            Math.max(processesMin, 1 + random.nextInt(PROCESSES_MAX)),
            readers(fabric),
            1 + random.nextInt(KEYS_MAX),
            THINK_NS_LEAST << random.nextInt(THINK_SCALES),
            written.timeoutNs() >> random.nextInt(4),
            written.timeoutMaxNs() >> random.nextInt(4));
    return sized(
        isCrowded
            ? paced.withPace(
                CROWD_LEAST + crowd.nextInt(CROWD_LEAST),
                paced.readers(),
                KEYS_MAX + crowd.nextInt(KEYS_MAX),
                THINK_NS_LEAST,
                paced.timeoutNs(),
                paced.timeoutMaxNs())
            : paced);
  }

  /**
   * In some runs all processes of a host share a session, so that it has several requests under
   * way; and in some, values are so long that few fit a message.
   */
  private Workload sized(Workload paced) {
    SeededRandom random = this.random.split("sessions");
    Workload shared =
        random.nextInt(2) == 0 ? paced : paced.withSharing(paced.processesPerClient());
    return isTurned(random, 4)
        ? shared.withLongValues(LONG_VALUE_BYTES << random.nextInt(VALUE_SCALES))
        : shared;
  }

  /**
   * Some hosts that only read, so that a leader which is cut off from all others, and does not know
   * it, has nothing to do but what it can; but not all.
   */
  private int readers(Fabric fabric) {
    SeededRandom random = this.random.split("readers");
    int hosts = clientHosts(fabric);
    int more = fabric.group().reads().path() == Reads.Path.LOG ? 2 : 4;
    return random.nextInt(more) == 0 || hosts < 2 ? 0 : 1 + random.nextInt(hosts - 1);
  }

  private long lengthNs(long mostNs) {
    SeededRandom random = this.random.split("length");
    long scaleNs = Math.max(1, mostNs >> SHORTEST_SHIFT) << random.nextInt(LENGTH_SCALES);
    return scaleNs + random.nextLong(scaleNs);
  }
}
