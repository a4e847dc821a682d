package io.quorate.hosts.states;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.log.FileSync;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.Revision;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The snapshots of servers that a member has stored. A new server loads a snapshot, and so need not
 * replay the log from its start. A snapshot is a process image, or the output of the user's save
 * command. Only a checked server is saved, so any host may load any snapshot. {@code HostSaves}
 * makes snapshots, and {@link StateCopy} fetches other members'.
 */
public final class SavedStates {

  private static final Pattern NAME = Pattern.compile("(state|image1)-(\\d{1,18})-(\\d{1,18})");
  private static final Comparator<State> BY_OFFSET = Comparator.comparingLong(State::offset);

  /** A server's state after the entries below an offset, which hold so many requests. */
  public record State(long offset, long requests) {
    static final State EMPTY = new State(0, 0);
  }

  private final Site site;
  private final HostFiles files;
  private final PacketLog log;
  private final FileSync sync;
  private final boolean areImages;

  private final NavigableSet<State> trusted = new TreeSet<>(BY_OFFSET);

  /** States that may be wrong. Others are tried first, but these may be the last ones. */
  private final NavigableSet<State> aside = new TreeSet<>(BY_OFFSET);

  /** The state that another member is copying, and until when its file stays for that. */
  private State lent = State.EMPTY;

  private long lentUntilNs;

  private long doubtedUpTo;
  private long base;
  private boolean hasUnusedFiles = true;

  SavedStates(Site site, OrderedPackets packets) {
    this.site = site;
    this.files = site.setup.files();
    this.log = packets.log;
    this.sync = packets.sync;
    this.areImages = site.setup.keeper().hasImages();
    trusted.addAll(stored());
  }

  private List<State> stored() {
    return files.names().stream()
        .filter(name -> name.equals(file(named(name))))
        .map(SavedStates::named)
        .toList();
  }

  private static State named(String file) {
    Matcher name = NAME.matcher(file);
    return name.matches()
        ? new State(Long.parseLong(name.group(2)), Long.parseLong(name.group(3)))
        : State.EMPTY;
  }

  public String file(State state) {
    return (areImages ? "image1-" : "state-") + state.offset() + "-" + state.requests();
  }

  /**
   * The file that a save writes, until it is known to be good. Each host has its own, because a
   * save may outlast the process that asked for it.
   */
  public static String draft(Host of) {
    return "saving-" + Integer.toUnsignedString(of.ipv4());
  }

  /** Deletes the states that hold entries from this offset on. */
  public static void dropAfter(HostFiles files, long offset) {
    files.names().stream().filter(file -> named(file).offset() > offset).forEach(files::delete);
  }

  /** True if there is a state of either kind. */
  static boolean existIn(HostFiles files) {
    return files.names().stream().anyMatch(NAME.asMatchPredicate());
  }

  public boolean areImages() {
    return areImages;
  }

  /** The first revision of the preloaded library has no images. */
  public boolean canSave() {
    LogEntry.Clock clock = log.clock();
    return site.setup.keeper().canSave()
        && !(areImages && clock != null && clock.revision() == Revision.FIRST);
  }

  public State newest() {
    return trusted.isEmpty() ? State.EMPTY : trusted.last();
  }

  /** The state that takes the place of the newest if that fails. */
  State fallback() {
    State second = trusted.lower(newest());
    return second == null ? State.EMPTY : second;
  }

  State newestAside() {
    return aside.isEmpty() ? State.EMPTY : aside.last();
  }

  /**
   * The state from which a new server starts its replay: the newest snapshot of a server, or else
   * the data files that servers start with. Null if the log no longer reaches back to either.
   */
  public @Nullable State origin() {
    if (canSave() && newest().offset() > log.base() && newest().offset() >= log.start()) {
      return newest();
    }
    return atFiles(log.base());
  }

  /**
   * The state of a server that starts from the files saved at this log offset; null if the log
   * lacks that offset.
   */
  public @Nullable State atFiles(long point) {
    if (point == 0) {
      return log.start() == 0 ? State.EMPTY : null;
    }
    LogEntry plan = log.entryAt(point);
    return plan == null ? null : new State(point, plan.number());
  }

  /** Forgets the states that were saved before the servers' latest restart from files. */
  public void dropBeforeBase() {
    if (base != log.base()) {
      base = log.base();
      trusted.removeIf(each -> each.offset() <= base);
      aside.removeIf(each -> each.offset() <= base);
      hasUnusedFiles = true;
    }
  }

  public long bytes() {
    return Stream.concat(trusted.stream(), aside.stream())
        .mapToLong(each -> files.size(file(each)))
        .sum();
  }

  /** Runs {@code next} once a file that is to be {@linkplain #adopt adopted} is durable. */
  public void sync(String file, Runnable next) {
    var _ = files.append(file, new byte[0]); // A service without state need not write anything.
    sync.then(next);
  }

  /** Takes a file that holds this state, unless a state at least as new is there. */
  public void adopt(String file, State state) {
    if (state.offset() <= Math.max(log.base(), newest().offset())
        || !files.append(file, new byte[0])) {
      files.delete(file);
      return;
    }
    files.rename(file, file(state));
    trusted.add(state);
    doubtedUpTo = 0;
    while (trusted.size() > 2) {
      trusted.removeFirst();
    }
    aside.remove(state);
    if (trusted.size() > 1) {
      aside.clear();
    }
    hasUnusedFiles = true;
  }

  /**
   * A local host has contradicted a majority, and may have been wrong when it was saved. A host of
   * that majority can supply another state, unless a power cut comes first.
   */
  public void discard() {
    if (site.setup.upkeep().isOnDisk()) {
      List.copyOf(trusted).forEach(this::setAside);
    }
    trusted.clear();
    hasUnusedFiles = true;
  }

  /** Deletes the states that hold this step, which the other members have skipped. */
  public void dropWith(long step) {
    trusted.removeIf(each -> each.requests() >= step);
    aside.removeIf(each -> each.requests() >= step);
    hasUnusedFiles = true;
  }

  /** A state has failed to load, or its host has failed the proof. */
  public void setAside(State state) {
    if (trusted.remove(state)) {
      aside.add(state);
    }
    // The oldest ones stay, since a flaw of the server may spoil every new state.
    if (aside.size() > 3) {
      aside.remove(aside.headSet(aside.last(), false).last());
      hasUnusedFiles = true;
    }
  }

  /**
   * Stops using the server snapshots taken up to this log offset, at which a replay has missed a
   * reply. The reply may answer a request from before the snapshot, and a replay that starts from
   * the snapshot never sends that request.
   */
  public void setAsideUpTo(long offset) {
    List.copyOf(trusted.headSet(new State(offset, 0), true)).forEach(this::setAside);
    doubtedUpTo = offset;
  }

  /** The least log offset of a saved state that is worth fetching from another member. */
  long usefulFrom() {
    return doubtedUpTo == 0 ? log.start() : Math.max(log.start(), doubtedUpTo + 1);
  }

  /** No other state can be had, so those that were set aside get another try. */
  void takeBack() {
    trusted.addAll(aside);
    doubtedUpTo = 0;
    aside.clear();
  }

  /**
   * The state to send to a member that has begun to copy the one at this offset; {@code otherwise}
   * if that is gone.
   */
  State lend(long offset, State otherwise) {
    boolean goesOn = offset > 0 && offset == lent.offset() && offset <= newest().offset();
    hasUnusedFiles |= !goesOn;
    lent = goesOn ? lent : otherwise;
    lentUntilNs = site.nowNs() + site.lateNs;
    return lent;
  }

  /** Call while no host is being loaded. */
  public void deleteUnused() {
    if (lent.offset() > 0 && site.nowNs() >= lentUntilNs) {
      lent = State.EMPTY;
      hasUnusedFiles = true;
    }
    if (hasUnusedFiles) {
      hasUnusedFiles = false;
      // Delete every saved state from before the last restart of all servers from files. That
      // includes old process images, also if the service has turned images off since.
      files.names().stream()
          .filter(each -> named(each).offset() > 0 && named(each).offset() <= base)
          .forEach(files::delete);
      stored().stream()
          .filter(each -> !trusted.contains(each) && !aside.contains(each) && !each.equals(lent))
          .forEach(each -> files.delete(file(each)));
    }
  }
}
