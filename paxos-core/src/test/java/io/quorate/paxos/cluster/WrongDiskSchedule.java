package io.quorate.paxos.cluster;

import io.quorate.paxos.Configuration;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Timing;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * A random schedule in which one member, the victim, starts with older copies of its disk, with
 * disks of an earlier group, and with empty ones. In between, members stop and restart, links and
 * machines fail, old questions and answers arrive again, and the group moves to other nodes.
 *
 * <p>It keeps to the documented limit and no more: after a rollback the victim can reach the other
 * nodes for a while, however slowly. Members must agree on every slot, no other member may be
 * disowned, and after healing the group must serve requests.
 */
public final class WrongDiskSchedule {

  /** What a schedule has exercised. */
  public enum Reached {
    ROLLBACK_REPAIRED,
    ROLLBACK_DETECTED,
    COPY_FROM_BEFORE_A_MOVE,
    FOREIGN_DISK,
    EMPTY_DISK,
    VOTE_RETURNED,
    MACHINE_THREW
  }

  private static final Timing TIMING = new Timing(3, 16, 24, 4);
  private static final int ROUNDS = 14;

  private record Copy(Recovered disk, long version) {}

  private final SplittableRandom random;
  private final int nodes;
  private final int voters;
  private final int window;
  private final int victim;
  private final Hosts hosts;
  private final List<Copy> copies = new ArrayList<>();
  private final List<Packet> duplicates = new ArrayList<>();
  private final Set<Reached> reached = EnumSet.noneOf(Reached.class);
  private long version;

  private WrongDiskSchedule(long seed) {
    random = new SplittableRandom(seed);
    voters = random.nextInt(3) == 0 ? 5 : 3;
    nodes = voters + random.nextInt(3);
    window = random.nextBoolean() ? 4 : 16;
    victim = 1 + random.nextInt(random.nextInt(4) == 0 ? nodes : voters);
    hosts = create(2);
  }

  /** Runs the schedule; a failure names the command that repeats it. */
  public static Set<Reached> run(long seed) {
    try {
      return new WrongDiskSchedule(seed).run();
    } catch (AssertionError | RuntimeException violation) {
      throw new AssertionError(
          violation.getMessage()
              + "\nreplay: mvn -q -pl paxos-core test -Dtest=WrongDiskSchedulesTest -Dschedules=1 -Dfrom="
              + seed,
          violation);
    }
  }

  private Set<Reached> run() {
    for (int round = 0; round < ROUNDS; round++) {
      if (random.nextBoolean() || copies.isEmpty()) {
        copies.add(new Copy(hosts.copy(victim), version));
      }
      disturb();
      switch (random.nextInt(12)) {
        case 0, 1, 2, 3 -> rollBack();
        case 4, 5 -> move();
        case 6 -> useForeignDisk();
        case 7 -> replaceDisk();
        case 8 -> failMachine();
        default -> {}
      }
    }
    heal();
    Violation.unless(hosts.ask("put k last").equals("ok"), 0, () -> "no answer after healing");
    return reached;
  }

  private Hosts create(int clusterId) {
    return new Hosts(
        Setup.of(nodes)
            .beginners(voters)
            .windowSlots(window)
            .timing(TIMING)
            .messageBytesMax(256)
            .stepBytes(random.nextBoolean() ? 8 : 1 << 16)
            .framed(random.nextInt(4) == 0)
            .clusterId(clusterId)
            .seed(random.nextLong()));
  }

  private IntStream others() {
    return IntStream.rangeClosed(1, nodes).filter(node -> node != victim);
  }

  private BitSet someOthers() {
    BitSet some = new BitSet();
    others().filter(_ -> random.nextInt(3) == 0).forEach(some::set);
    return some;
  }

  private void disturb() {
    int node = 1 + random.nextInt(nodes);
    switch (random.nextInt(4)) {
      case 0 -> hosts.stop(node);
      case 1 -> hosts.restart(node);
      default -> startStopped();
    }
    BitSet apart = someOthers();
    int lossPercent = random.nextInt(3) * 15;
    hosts.lose(packet ->
        apart.get(packet.from()) != apart.get(packet.to()) || random.nextInt(100) < lossPercent);
    hosts.delay(packet -> remember(packet) || random.nextInt(8) == 0);
    work(5 + random.nextInt(2 * TIMING.electionTicksMax()));
  }

  private static boolean isOfAStart(Packet packet) {
    return packet.type() == EtherType.JOIN
        || packet.type() == EtherType.RECOVER
        || packet.type() == EtherType.RECOVERED;
  }

  /** Keeps some of the victim's questions and their answers, to deliver them again much later. */
  private boolean remember(Packet packet) {
    int asker = packet.type() == EtherType.RECOVERED ? packet.to() : packet.from();
    return isOfAStart(packet)
        && asker == victim
        && random.nextInt(4) == 0
        && duplicates.add(packet);
  }

  private void work(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      if (random.nextInt(5) == 0) {
        hosts.submit("put k " + random.nextInt(1_000));
      }
      hosts.run(1);
    }
    others()
        .filter(hosts::isRunning)
        .mapToObj(hosts::replica)
        .forEach(WrongDiskSchedule::requireHealthy);
  }

  private static void requireHealthy(Replica replica) {
    boolean isAccused =
        replica.isDisowned() || String.valueOf(replica.trouble()).contains("log differs");
    Violation.unless(
        !isAccused, replica.config().self(), () -> "is healthy, but " + replica.trouble());
  }

  private void startStopped() {
    IntStream.rangeClosed(1, nodes).filter(node -> !hosts.isRunning(node)).forEach(hosts::restart);
  }

  private void heal() {
    startStopped();
    hosts.lose();
    hosts.delay();
    work(2 * TIMING.electionTicksMax());
  }

  /** Replacing a disk takes longer than the victim's proposals and votes stay in the network. */
  private void stopVictim() {
    hosts.stop(victim);
    hosts.inFlight().removeIf(packet -> packet.from() == victim && !isOfAStart(packet));
  }

  private void rollBack() {
    Copy copy = random.nextBoolean() ? copies.getLast() : copies.get(random.nextInt(copies.size()));
    stopVictim();
    boolean isPowerCut = random.nextInt(3) > 0;
    others().filter(node -> isPowerCut || !hosts.isRunning(node)).forEach(hosts::restart);
    if (random.nextInt(3) == 0) {
      hosts.inFlight().addAll(duplicates);
    }
    hosts.startWith(victim, copy.disk());
    // These nodes answer the victim slowly, and take part in nothing else.
    BitSet remote = someOthers();
    Set<EtherType> ofCatchingUp =
        EnumSet.of(EtherType.REPAIR, EtherType.CHOSEN, EtherType.FETCH, EtherType.PIECE);
    hosts.lose(packet ->
        (remote.get(packet.from()) || remote.get(packet.to()))
            && !((packet.from() == victim || packet.to() == victim)
                && (isOfAStart(packet) || ofCatchingUp.contains(packet.type()))));
    hosts.delay(packet -> remote.get(packet.from()));
    work(random.nextInt(TIMING.electionTicksMin() - 2));
    hosts.delay();
    work(3 * TIMING.electionTicksMax());
    if (!hosts.replica(victim).isRecovering()) {
      reached.add(
          hosts.replica(victim).isDisowned()
              ? Reached.ROLLBACK_DETECTED
              : Reached.ROLLBACK_REPAIRED);
    }
    if (copy.version() < version) {
      reached.add(Reached.COPY_FROM_BEFORE_A_MOVE);
    }
    if (hosts.replica(victim).isDisowned()) {
      replaceDisk();
    }
  }

  private void failMachine() {
    heal();
    if (hosts.failDuring(1 + random.nextInt(nodes), () -> work(2 * TIMING.electionTicksMax()))) {
      reached.add(Reached.MACHINE_THREW);
    }
  }

  private void useForeignDisk() {
    Hosts earlier = create(1);
    for (int writes = random.nextInt(80); writes > 0; writes--) {
      earlier.ask("put k earlier");
    }
    Recovered own = hosts.copy(victim);
    hosts.startWith(victim, earlier.copy(victim));
    disturb();
    disturb();
    hosts.startWith(victim, own);
    reached.add(Reached.FOREIGN_DISK);
  }

  /** Empties the victim's disk, and then follows the documented way back. */
  private void replaceDisk() {
    stopVictim();
    hosts.startEmpty(victim);
    reached.add(Reached.EMPTY_DISK);
    disturb();
    heal();
    List<Integer> rest = others().limit(voters).boxed().toList();
    if (hosts.leader().isPresent()
        && hosts.change(now -> now.next(rest, rest))
        && hosts.leader().isPresent()
        && hosts.change(now -> now.adding(victim))) {
      reached.add(Reached.VOTE_RETURNED);
    }
  }

  /** The nodes that leave may be cut off, and so never learn of it. */
  private void move() {
    heal();
    List<Integer> next = new ArrayList<>(IntStream.rangeClosed(1, nodes).boxed().toList());
    int leaving = 0;
    while (next.size() > voters) {
      leaving = next.remove(/* index */ random.nextInt(next.size()));
    }
    if (leaving != 0 && hosts.leader().isPresent()) {
      hosts.lose("*->" + leaving);
      hosts.change(now -> now.next(next, next));
      version =
          hosts.leader().map(Replica::configuration).map(Configuration::version).orElse(version);
    }
  }
}
