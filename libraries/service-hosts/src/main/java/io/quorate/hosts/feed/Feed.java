package io.quorate.hosts.feed;

import static io.quorate.hosts.site.HostRegisters.Field.COUNTS_FROM;
import static io.quorate.hosts.site.HostRegisters.Field.PHASE;
import static io.quorate.hosts.site.HostRegisters.Field.READ;
import static io.quorate.hosts.site.HostRegisters.Field.READ_NUMBER;
import static io.quorate.hosts.site.HostRegisters.Field.SENT_NUMBER;
import static io.quorate.hosts.site.HostRegisters.Field.SOCKET;

import io.quorate.fabric.Host;
import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.driver.HostEvent;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.log.OrderedPackets;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.states.SavedStates;
import org.jspecify.annotations.Nullable;

/**
 * Sends the packet log to one host, and forwards the server's replies to the client's switch, which
 * picks the majority's reply. The host's supervisor calls this class, and acts on the faults that
 * it finds.
 *
 * <p>This base class has what deterministic mode and the ordinary mode share: the host's position
 * in the log, its port, and the replies that a replay must give. The position survives a restart of
 * the switch. A server has never read more requests than it was sent: {@code READ <= sent()} and
 * {@code READ_NUMBER <= SENT_NUMBER}.
 */
public abstract class Feed {

  /** The most requests that a server may have yet to read. */
  public static final int WINDOW = 64;

  /** A host that lacks more requests is far behind. */
  public static final int BEHIND_MAX = 16 * WINDOW;

  /** The most entries that one call of {@link #send} handles. */
  public static final int ENTRIES_MAX = 1 << 10;

  /** A request without a reply calls for a look after this time. */
  public static final long SUSPECT_NS = 10 * Site.MS;

  /** A host has not repeated a reply; {@code sent} is its wrong datagram, if it has one. */
  @SuppressWarnings("ArrayRecordComponent") // Never compared.
  public record Failure(Failure.Kind kind, Request request, byte @Nullable [] sent) {
    public enum Kind {
      /** The server's reply to a replayed request is absent, or differs from the recorded reply. */
      WRONG,
      /** The reply may be very late, or may have come when the switch could not see it. */
      MISSING,
      /** The host's link has lost a datagram, which may have been the reply. */
      LOST
    }

    public String describe() {
      if (kind == Failure.Kind.LOST) {
        return "must replay the log again, because its reply to %s was lost"
            .formatted(request.describe());
      }
      return (sent == null ? "did not answer %s as before" : "answered %s otherwise than before")
          .formatted(request.describe());
    }
  }

  /** The host is silent, has missed requests or has restarted; {@code why} follows its name. */
  public record Finding(HostEvent.Kind kind, String why) {}

  /** When a look was asked for, and the feed's {@link #read} and {@link #datagrams} then. */
  public record Asked(long timeNs, long read, long datagrams) {}

  /** Whether a server that is thought to be empty can be loaded and fed. */
  public enum Readiness {
    READY,
    STARTING,
    NOT_EMPTY
  }

  public final Site site;
  public final Host host;
  public final OrderedPackets packets;
  public final PacketLog log;
  public final HostRegisters registers;
  public final FatalStepSearch fatalSearch;
  public final HostPort port;
  public final Demands demands;
  public final Seat seat;

  /** When the server last came further, or had nothing to do. */
  public long progressNs;

  /** Where the latest replay has begun, if this process has seen that. */
  private long replayFrom = -1;

  protected Feed(Seat seat) {
    this.seat = seat;
    this.site = seat.site;
    this.host = site.hosts.get(seat.host);
    this.packets = seat.packets;
    this.log = packets.log;
    this.registers = seat.registers;
    this.fatalSearch = new FatalStepSearch(site, host);
    this.port = new HostPort(site, host);
    this.demands = new Demands(seat);
    this.progressNs = site.nowNs();
  }

  // ---------------------------------------------------------------- a server's life

  /** Stores a failed proof at once, since the switch may restart before its next look. */
  protected final void storeFailure() {
    registers.set(PHASE, (voter().isOriginal() ? Phase.KEPT : Phase.WRONG).stored);
  }

  /** Tells the user about this host; {@code text} follows its name. */
  public final void note(HostEvent.Kind kind, String text) {
    site.note(kind, host.name(), host.name() + " " + text);
  }

  /** Goes on after a restart of the switch; false if the log lacks what was under way. */
  public abstract boolean resume();

  /** Call for each look at a new server that is to begin with this state, until it is ready. */
  public Readiness prepare(SavedStates.State state, HostKeeper.Look look) {
    return Readiness.READY;
  }

  /** When a new server last came closer to being ready, which calls for a look. */
  public long newsNs() {
    return Long.MIN_VALUE;
  }

  /** Why a new server is not ready, for its status; empty if there is no reason. */
  public String awaited() {
    return "";
  }

  /**
   * Begins with a server that has this state.
   *
   * @return true if it is fed again: others have served requests that it is to get
   */
  public abstract boolean begin(SavedStates.State state, HostKeeper.Look look);

  /** Goes on with a server that was left alone, and may have read all that it was sent. */
  public abstract void readmit(HostKeeper.Look look);

  /** The server has ended while it was fed. */
  public abstract void serverEnded(HostKeeper.Look look, Asked asked);

  /** Drops all that came from a server whose state is wrong. */
  public abstract void forget();

  /** The server was saved; whatever its host has read for that does no harm. */
  public void ignoreTrafficSoFar(HostKeeper.Look look) {}

  // ---------------------------------------------------------------- events

  /** Sends what may be sent; returns when to call again, if no reply or look comes first. */
  public abstract long send();

  /** Call after datagrams have come. Lets those vote that no other server can have sent. */
  public void checkSender() {}

  /** Takes the host back from the fast path, with its latest replies. */
  public void recall() {}

  /** What was sent may have been lost in the switch. */
  public abstract void doubt();

  /** Takes an intact datagram from the service's port. Only one that {@code isFed} may vote. */
  public abstract void received(byte[] frame, int ip, int udp, boolean isFed);

  /** True while the feed waits for a late reply at the end of a replay. */
  public boolean awaitsLateReply() {
    return false;
  }

  /** Takes the news of a datagram from another port. */
  public void countDatagram() {}

  /** Takes a look at the server's socket, which is still the same. */
  public abstract @Nullable Finding looked(HostKeeper.Look look, Asked asked);

  /** Takes a look that has found no gap. */
  public abstract @Nullable Failure prove(HostKeeper.Look look, Asked asked);

  // ---------------------------------------------------------------- its state

  public final Note.Voter voter() {
    return seat.voter();
  }

  /** The server's socket, as a look names it. */
  public final long socket() {
    return registers.get(SOCKET);
  }

  /** The offset of the first entry that the server is not known to have read. */
  public final long readAt() {
    return registers.get(READ);
  }

  /** True if the reply to the entry at this offset votes. */
  public final boolean counts(long offset) {
    return offset >= registers.get(COUNTS_FROM);
  }

  /** The server replays the entries from {@link #readAt} up to this offset. */
  protected final void replayBelow(long offset) {
    registers.set(COUNTS_FROM, offset);
    replayFrom = readAt();
  }

  /**
   * Takes digests from a member. If this member was cut off, clients may have got replies beyond
   * the end of its log. So a replay that has yet to begin also covers what the other host has run.
   */
  public final void received(Note.Digests part) {
    long done = part.report().done();
    boolean wasCutOff = done > log.end() || demands.fetch.isOverdue(part.report().voter().host());
    demands.fetch.received(part);
    seat.audit.received(part);
    if (wasCutOff && readAt() == replayFrom && !counts(sent()) && done != Long.MAX_VALUE) {
      registers.set(COUNTS_FROM, Math.max(registers.get(COUNTS_FROM), done));
    }
  }

  /** The entries that the switch is still copying are old, so they belong to the replay. */
  protected final void extendReplayOverGap() {
    if (packets.hasGap() && !counts(sent())) {
      registers.set(COUNTS_FROM, Long.MAX_VALUE);
    } else if (registers.get(COUNTS_FROM) == Long.MAX_VALUE) {
      registers.set(COUNTS_FROM, log.end());
    }
  }

  /** The server has read all entries below this offset, and all requests up to this number. */
  public final void readUpTo(long offset, long number) {
    assert offset <= sent() : host.name() + " has read an entry that was not sent";
    assert number <= lastSent() : host.name() + " has read a request that was not sent";
    registers.set(READ, offset);
    registers.set(READ_NUMBER, number);
  }

  /** The number of the last request that was sent. */
  public final long lastSent() {
    return registers.get(SENT_NUMBER);
  }

  /** All of the server's replies to the entries below this offset are recorded. */
  public long settled() {
    return readAt();
  }

  /** The offset of the next entry to send. */
  public abstract long sent();

  /** The number of the last request that the server is known to have read, with all before it. */
  public final long read() {
    return registers.get(READ_NUMBER);
  }

  /**
   * How many requests the server is known to have read. Unlike {@link #read}, this count leaves out
   * requests that may have gone to a server which has restarted unnoticed.
   */
  public long confirmedRead() {
    return read();
  }

  /** The first request that the server has not finished; null if it has finished all. */
  public abstract @Nullable Request unfinished();

  /** How long the server has not come further in its present step. */
  public long stalledNs() {
    return 0;
  }

  /** How many datagrams have come from the host, if looks are compared with that. */
  public long datagrams() {
    return 0;
  }

  /** True if the server has read all that it was sent, and no reply is still to be checked. */
  public abstract boolean isIdle();

  /** True unless it is still being fed what others have served before it began. */
  public boolean hasCounted() {
    return counts(readAt());
  }

  /** True if its replies vote, and it is not far behind. */
  public boolean isInStep() {
    return hasCounted() && log.requests() - read() <= BEHIND_MAX;
  }

  /** The offset at which the server's starting files were saved; 0 for the initial files. */
  public long base() {
    return 0;
  }

  /** True if the server has had every request that an earlier server of its host may have had. */
  public boolean hasCaughtUp() {
    return isInStep() && !packets.hasGap();
  }

  /** True if the last step that was sent has reset all connections. */
  public boolean isAtCut() {
    return false;
  }

  /** True if the server cannot become idle unless more is sent. */
  public boolean mustGoOn() {
    return port.isFull();
  }

  /** The time after which nothing that was sent is still under way. */
  public final long quietNs() {
    return port.sentNs() + site.patienceNs;
  }

  /**
   * Takes a look at a host that needs a new server. Returns the time from which that server cannot
   * run a request that was meant for the former one.
   */
  public long drainedNs(HostKeeper.Look look, long askedNs) {
    return quietNs();
  }

  /** The time from which a look is needed; {@code Long.MAX_VALUE} if none is. */
  public abstract long lookNs();

  /** A clause that names the likely cause of a wrong reply; empty if none is known. */
  public String likelyCause() {
    return "";
  }
}
