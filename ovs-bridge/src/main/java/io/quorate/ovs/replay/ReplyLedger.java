package io.quorate.ovs.replay;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Decides which of the service hosts' replies an edge switch forwards to its clients.
 *
 * <p>Hosts are deterministic and get the same packets, so they send the same replies, though some
 * are lost or late. The ledger counts how often each host has sent each distinct reply, and
 * forwards the n-th occurrence once {@code agree} hosts have sent it n times. Despite loss,
 * duplication and reordering, a client never gets a reply more often than a single host would send
 * it. Replies need not be matched to requests.
 *
 * <p>To bound memory, a reply is evicted once {@link #ANSWERS_MAX} others have arrived since its
 * last occurrence. A later copy would look new, so replies are numbered and those from a host that
 * lags by {@link #LAG_MAX} or more are dropped. This can cost a vote but never causes a duplicate.
 *
 * <p>A reply's number differs from its position in the reply stream only by the replies lost before
 * numbering; many such losses merely silence that host. The replies that arrive between two copies
 * differ from the distance between their positions only by the lag, so a quarter of the eviction
 * age is a safe limit.
 */
final class ReplyLedger {

  /** Eviction age, in replies. The ledger holds at most twice this many. */
  static final int ANSWERS_MAX = 1 << 16;

  /** A host's replies are dropped when it lags the fastest host by this many. */
  static final int LAG_MAX = ANSWERS_MAX / 4;

  enum Ruling {
    /** Forward this copy to the client. */
    PASS_ON,
    /** The reply was already forwarded, or too few hosts have sent it. */
    HOLD,
    /** A network duplicate. */
    REPEATED,
    /** The host lags too far, or the reply may have been forwarded before a restart. */
    LATE
  }

  /** Identifies a reply by its content. */
  private record Answer(long session, String bytes) {}

  private static final class Tally {
    final long[] sent;
    long most;
    long passedOn;

    /** The ledger's {@code count} when this reply last arrived. */
    long age;

    Tally(int hosts) {
      sent = new long[hosts];
    }
  }

  private final int agree;
  private final int answersMax;
  private final AntiReplay[] seen;
  private final long before;
  private long furthest;

  /** Replies received, counting copies from different hosts once. */
  private long count;

  /** Least recently received first. */
  private final LinkedHashMap<Answer, Tally> answers = new LinkedHashMap<>(16, 0.75f, true);

  /** No reply in the ledger has a lower age. */
  private long ageMin;

  /**
   * @param hosts number of service hosts
   * @param agree number of hosts that must send a reply before it is forwarded
   * @param before the highest reply number seen before a restart; replies up to it may already have
   *     been forwarded
   */
  ReplyLedger(int hosts, int agree, long before) {
    this(hosts, agree, before, ANSWERS_MAX);
  }

  ReplyLedger(int hosts, int agree, long before, int answersMax) {
    this.before = before;
    this.agree = agree;
    this.answersMax = answersMax;
    this.seen = new AntiReplay[hosts];
    for (int host = 0; host < hosts; host++) {
      seen[host] = new AntiReplay();
    }
  }

  int size() {
    return answers.size();
  }

  /**
   * Records a reply and decides whether to forward it.
   *
   * @param host index of the sender
   * @param number the sender's reply number for this edge, from 1
   * @param bytes holds the reply in {@code from..to}
   */
  Ruling add(int host, long number, long session, byte[] bytes, int from, int to) {
    if (!seen[host].isNew(number)) {
      return Ruling.REPEATED;
    }
    furthest = Math.max(furthest, number);
    if (number <= Math.max(before, furthest - answersMax / 4)) {
      return Ruling.LATE;
    }
    String content = new String(bytes, from, to - from, StandardCharsets.ISO_8859_1);
    return add(host, new Answer(session, content));
  }

  private Ruling add(int host, Answer answer) {
    Tally tally = answers.get(answer);
    if (tally == null) {
      tally = new Tally(seen.length);
      answers.put(answer, tally);
    }
    long times = ++tally.sent[host];
    if (times > tally.most) {
      tally.most = times;
      count++;
    }
    tally.age = count;
    boolean passOn = times > tally.passedOn && votes(tally) >= agree;
    if (passOn) {
      tally.passedOn++;
    }
    if (isSettled(tally)) {
      answers.remove(answer);
    }
    if (ageMin <= count - answersMax || answers.size() > 2 * answersMax) {
      forgetOld();
    }
    return passOn ? Ruling.PASS_ON : Ruling.HOLD;
  }

  private static int votes(Tally tally) {
    int votes = 0;
    for (long sent : tally.sent) {
      if (sent > tally.passedOn) {
        votes++;
      }
    }
    return votes;
  }

  /** True if every host's count equals the forwarded count, so the entry can be removed. */
  private static boolean isSettled(Tally tally) {
    for (long sent : tally.sent) {
      if (sent != tally.passedOn) {
        return false;
      }
    }
    return true;
  }

  private void forgetOld() {
    Map.Entry<Answer, Tally> eldest = answers.firstEntry();
    while (eldest != null
        && (eldest.getValue().age <= count - answersMax || answers.size() > 2 * answersMax)) {
      answers.pollFirstEntry();
      eldest = answers.firstEntry();
    }
    ageMin = eldest == null ? count : eldest.getValue().age;
  }
}
