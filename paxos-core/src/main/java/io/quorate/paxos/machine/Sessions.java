package io.quorate.paxos.machine;

import io.quorate.paxos.Value;
import io.quorate.paxos.machine.PiecewiseStateMachine.Saving;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records the used sequences of a bounded number of sessions. A full table evicts the least
 * recently used session, by log order and not by time: every replica that sees the same requests
 * forgets the same sessions.
 *
 * <p>Of all sessions that were forgotten one number is kept, the <em>horizon</em>: the highest
 * sequence that any of them had used. A session that is not known may only begin above it, so no
 * request of a forgotten session is ever taken for a new one, however late a copy of it comes; its
 * client is told, and goes on above the horizon. (Lee, Park, Kejriwal, Matsushita and Ousterhout,
 * "Implementing Linearizability at Large Scale and Low Latency", SOSP 2015, forget a client when
 * its lease ends, which is by time; here the log decides, and so the same on every replica.)
 *
 * <p>Sequences have 64 bits and are compared by their distance, so they may wrap. That is sound
 * because jumps are limited: a sequence lies at most {@value #LEAP_MAX} above the highest of its
 * session, or above the horizon if the session is new. So one hostile client cannot use all numbers
 * up, and a copy of a request would have to be delayed until 2<sup>31</sup> others had leapt as far
 * as they may before it could be taken for a new one.
 */
public final class Sessions {

  /** What a table says of a request. */
  public enum Admission {
    /** Not used before. */
    FRESH,
    /** Used before. */
    REPEATED,
    /** Too old to tell; treated as used. */
    STALE,
    /**
     * The session was forgotten, and may have used it; or it lies too far above what was used.
     * Treated as used; its client goes on above {@link Sessions#highest}.
     */
    EXPIRED
  }

  /** How far above what was used before a sequence may lie. */
  public static final long LEAP_MAX = 1L << 32;

  /** The horizon while no session was forgotten: below 0, where most clients begin. */
  private static final long NOTHING_FORGOTTEN = -1;

  private final int sessionsMax;

  private final SessionTable windows = new SessionTable();

  private long horizon;

  /** Evictions by this table, and the highest sequence of the last; not in snapshots. */
  private long evictions;

  private long evictedSequence;

  /**
   * @param sessionsMax sessions remembered
   */
  public Sessions(int sessionsMax) {
    this(sessionsMax, NOTHING_FORGOTTEN);
  }

  /** A table that has forgotten sessions which had used sequences up to {@code horizon}. */
  Sessions(int sessionsMax, long horizon) {
    this.sessionsMax = sessionsMax;
    this.horizon = horizon;
  }

  /** What is known of the request. Looking does not count as use. */
  public Admission look(long session, long sequence) {
    SessionWindow window = windows.get(session);
    return window == null ? lookNew(sequence) : window.look(sequence);
  }

  private Admission lookNew(long sequence) {
    long ahead = sequence - horizon;
    return ahead > 0 && ahead <= LEAP_MAX ? Admission.FRESH : Admission.EXPIRED;
  }

  /** The highest sequence of all sessions, or the horizon if that is higher; takes linear time. */
  long highest() {
    long highest = horizon;
    Chain<SessionWindow> all = windows.order();
    for (SessionWindow each = all.oldest(); each != null; each = all.after(each)) {
      highest = each.highest() - highest > 0 ? each.highest() : highest;
    }
    return highest;
  }

  /** The highest sequence of the session; the horizon if the session is not known. */
  public long highest(long session) {
    SessionWindow window = windows.get(session);
    return window == null ? horizon : window.highest();
  }

  /** Uses the request if it is fresh. */
  public Admission admit(long session, long sequence) {
    SessionWindow window = windows.get(session);
    return window == null ? admitNew(session, sequence) : admit(window, sequence);
  }

  /** As above, for a session that is in the table. */
  Admission admit(SessionWindow window, long sequence) {
    windows.use(window);
    Admission admission = window.look(sequence);
    if (admission == Admission.FRESH) {
      window.use(sequence);
    }
    return admission;
  }

  /**
   * The windows of the values' sessions, null for unknown ones. They are valid until {@link
   * #evictions} changes.
   */
  @Nullable SessionWindow[] windowsOf(List<Value> values) {
    @Nullable SessionWindow[] found = new @Nullable SessionWindow[values.size()];
    for (int i = 0; i < found.length; i++) {
      found[i] = windows.get(values.get(i).session());
    }
    return found;
  }

  long evictions() {
    return evictions;
  }

  private Admission admitNew(long session, long sequence) {
    Admission admission = lookNew(sequence);
    if (admission == Admission.FRESH) {
      windows.add(new SessionWindow(session, sequence, horizon));
      forgetOneTooMany();
    }
    return admission;
  }

  private void forgetOneTooMany() {
    SessionWindow gone = windows.order().oldest();
    if (windows.size() > sessionsMax && gone != null) {
      windows.remove(gone);
      evictions++;
      evictedSequence = gone.highest();
      horizon = gone.highest() - horizon > 0 ? gone.highest() : horizon;
    }
  }

  String describe() {
    return "sessions known: "
        + windows.size()
        + ", highest request of a forgotten session: "
        + (horizon == NOTHING_FORGOTTEN ? "none" : horizon);
  }

  String describeEvictions() {
    if (evictions == 0) {
      return "";
    }
    return "sessions evicted: %s, the last after its request %s; new sessions must begin above %s"
        .formatted(evictions, evictedSequence, horizon);
  }

  /** Keeps the result of a request that was just admitted. */
  public void remember(long session, long sequence, byte[] result) {
    SessionWindow window = windows.getRecent(session);
    assert window != null
        : "request " + sequence + " was just executed, but its session is not in the table";
    windows.order().changes(window);
    window.remember(sequence, result);
  }

  /**
   * Starts writing the horizon and the table as they are now, least recently used session first.
   */
  Saving save() {
    long horizonNow = horizon;
    int sizeNow = windows.size();
    windows.order().beginReading();
    return new Saving() {
      private boolean begun;

      @Override
      public boolean save(SnapshotWriter out) {
        if (!begun) {
          begun = true;
          out.writeLong(horizonNow);
          out.writeInt(sizeNow);
          return sizeNow > 0;
        }
        SessionWindow next = windows.order().read();
        if (next != null) {
          next.write(out);
        }
        return next != null;
      }
    };
  }

  /** Reads a saved table. */
  static final class Reader {
    private final int sessionsMax;
    private @Nullable Sessions read;
    private int left;

    Reader(int sessionsMax) {
      this.sessionsMax = sessionsMax;
    }

    /** Reads a little more; false if there was nothing left. */
    boolean read(SnapshotReader in) {
      Sessions sessions = read;
      if (sessions == null) {
        read = new Sessions(sessionsMax, in.readLong());
        left = in.readInt();
        if (left > sessionsMax) {
          throw new IllegalArgumentException(
              "a snapshot of " + left + " sessions, of which " + sessionsMax + " fit");
        }
        return true;
      }
      if (left <= 0) {
        return false;
      }
      SessionWindow window = SessionWindow.read(in);
      if (sessions.windows.get(window.session()) != null) {
        throw new IllegalArgumentException("the snapshot lists a session twice");
      }
      sessions.windows.add(window);
      left--;
      return true;
    }

    /** The table, once it is completely read. */
    Sessions sessions() {
      Sessions sessions = read;
      if (sessions == null) {
        throw new IllegalStateException("nothing was read");
      }
      return sessions;
    }
  }

  /** The result kept for the request, or null. */
  public byte @Nullable [] result(long session, long sequence) {
    SessionWindow window = windows.getRecent(session);
    return window == null ? null : window.result(sequence);
  }
}
