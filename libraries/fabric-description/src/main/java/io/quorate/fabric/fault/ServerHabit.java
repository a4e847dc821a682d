package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import io.quorate.fabric.Service;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * A way in which users' servers differ from the simulator's, which answer at once with one datagram
 * and can always be restarted and saved. Later versions may add habits.
 */
public enum ServerHabit {

  /** The user starts the servers, and restarts one when its status asks for that. */
  OWN,

  /** There are no commands that save and load a server. */
  UNSAVED,

  /** The packet logs hold only about 200 requests, unless these may be long. */
  SHORT_LOG,

  /** A switch may take longer to look at a host than the time between two looks. */
  SLOW_LOOKS,

  /** Each datagram of a reply takes time, more on some hosts than on others. */
  SLOW,

  /** A few requests are executed without a reply. Their retries get one. */
  QUIET,

  /** Each reply begins with a datagram that has nothing of its request. */
  GREETING,

  /** Each reply ends with a datagram that has its first two words, which hold the request's id. */
  TRAILER,

  /** A few replies come most of a second late, while the server goes on. */
  LATE,

  /** The socket outlives a server that crashes, and the next server reads what waits in it. */
  KEPT_SOCKET,

  /** Each client has a connected socket, and the server reads the latest datagram first. */
  CONNECTED,

  /** A server commits together the requests that wait for it, so they must not wait needlessly. */
  BATCHES,

  /** A server refuses requests that are older than itself, as if their signatures had expired. */
  CLOCK,

  /** Each reply has a further datagram, which now and then has a random bit. */
  RANDOM,

  /** A server that restarts has the state of the one before it. */
  KEPT_FILES,

  /**
   * The servers run under the log's clock, as with {@code --deterministic}. They then take one step
   * at a time, so they are not {@link #LATE} or {@link #CONNECTED}, and have no {@link #BATCHES}.
   */
  DETERMINISTIC,

  /** Under the log's clock, one server once sends another datagram than the others. */
  STRAY,

  /**
   * With the workload {@code redis}, the server has further connections, whose two ends do all that
   * TCP allows.
   */
  ODD_STREAMS,

  /**
   * The fabric is in deterministic mode and on disks, as with {@code --data}. A switch's crash is
   * then a power cut of its machine, which ends its servers and loses what was not synced.
   */
  ON_DISK,

  /** In deterministic mode, servers are saved as images, with their connections. */
  IMAGES,

  /** Some of those images are damaged after they were saved. */
  DAMAGED_IMAGES,

  /**
   * In deterministic mode, a few requests make servers end or hang: always, at first, or in a
   * replay.
   */
  FATAL_REQUESTS,

  /** A switch cannot tell at once that a server still runs, so each reply waits for a look. */
  NO_QUICK_CHECK,

  /** On disks, the packet log has no limit, as without {@code --host-log}. */
  UNLIMITED_LOG,

  /** An image pauses its server for several reply timeouts. */
  SLOW_IMAGES,

  /** On disks, one member's packet log and any of its images are damaged now and then. */
  BAD_DISK,

  /**
   * Makes most restarted servers corrupt or omit one reply while they replay the log, to test that
   * the switches notice. A client has already received the correct version of that reply.
   */
  WRONG_REPLAY,

  /**
   * The servers keep their data on disk, and a simulated operator now and then restarts them all
   * from one host's files. Only for the built-in servers.
   */
  RESTARTS,

  /**
   * The packet log is on disk, and its sync fails now and then. The unsynced bytes stay readable in
   * the page cache, but never reach the disk.
   */
  FAILED_SYNCS,

  /**
   * One host's servers refuse a few writes that the others store, as on a full disk, and say so in
   * their replies. A state that such a server saves lacks those writes too.
   */
  REFUSED_WRITES,

  /**
   * As {@link #REFUSED_WRITES}, but the servers acknowledge those writes. The servers are {@link
   * #UNSAVED}.
   */
  DROPPED_WRITES,

  /** The packet logs of all members share a disk, which another program fills now and then. */
  FULL_DISK,

  /** The socket's receive buffer is about a sixth of Linux's default. */
  SMALL_SOCKET,

  /** As {@link #TRAILER}, for a few replies only. */
  RARE_TRAILER;

  /** True if a server with this habit may fail to repeat its replies, and is then kept out. */
  public boolean breaksConditions() {
    return this == CLOCK
        || this == RANDOM
        || this == KEPT_FILES
        || this == STRAY
        || this == WRONG_REPLAY
        || this == REFUSED_WRITES
        || this == DROPPED_WRITES;
  }

  /** The habit's name in a fault file. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The habits that the servers have in a run with these faults. */
  public static Set<ServerHabit> in(FaultSchedule schedule) {
    return in(schedule, false);
  }

  /** As above; {@code needsClock} is true if the service itself turns on {@link #DETERMINISTIC}. */
  public static Set<ServerHabit> in(FaultSchedule schedule, boolean needsClock) {
    Set<ServerHabit> habits = EnumSet.noneOf(ServerHabit.class);
    for (TimedFault timed : schedule.faults()) {
      if (timed.fault() instanceof Fault.Servers(ServerHabit habit)) {
        habits.add(habit);
      }
    }
    if (!Collections.disjoint(
        habits, EnumSet.of(UNLIMITED_LOG, BAD_DISK, RESTARTS, FAILED_SYNCS))) {
      habits.add(ON_DISK);
    }
    if (habits.contains(DROPPED_WRITES)) {
      // No switch can tell that a state lacks a write which no reply has missed yet.
      habits.add(REFUSED_WRITES);
      habits.add(UNSAVED);
      habits.remove(RESTARTS);
    }
    if (habits.contains(DAMAGED_IMAGES) || habits.contains(SLOW_IMAGES)) {
      habits.add(IMAGES);
    }
    if (needsClock
        || !Collections.disjoint(
            habits, EnumSet.of(DETERMINISTIC, ON_DISK, IMAGES, FATAL_REQUESTS))) {
      habits.add(DETERMINISTIC);
      habits.removeAll(EnumSet.of(LATE, CONNECTED, BATCHES));
    }
    return Collections.unmodifiableSet(habits);
  }

  static Fault read(FaultNames names, Entry entry) {
    if (names.fabric().services().stream()
        .noneMatch(each -> each.service().delivery() == Service.Delivery.PACKETS)) {
      throw entry.bad(
          names.fabric().name() + " has no service hosts", "use a fabric with delivery: packets");
    }
    String word = entry.word("a habit").replace(' ', '-');
    List<String> words = Arrays.stream(values()).map(ServerHabit::word).toList();
    if (!words.contains(word)) {
      throw entry.bad("unknown habit " + Entry.quoted(word), Nearest.advice(word, words, "habits"));
    }
    return new Fault.Servers(values()[words.indexOf(word)]);
  }
}
