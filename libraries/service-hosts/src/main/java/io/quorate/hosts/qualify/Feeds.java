package io.quorate.hosts.qualify;

import io.quorate.hosts.qualify.Transcript.Input;
import io.quorate.hosts.qualify.Transcript.Output;
import io.quorate.hosts.qualify.Transcript.Request;
import io.quorate.hosts.qualify.Transcript.Talk;
import java.util.List;

/** The ways to give a new copy the requests that a first one has got. */
final class Feeds {

  static final long MS = 1_000_000;
  static final long DAY_NS = 86_400_000 * MS;

  /** The time for a request that had no reply, and for what may follow the last reply. */
  private static final long SILENCE_NS = 5 * MS;

  private static final long LINGER_NS = 100 * MS;

  /** How many requests are under way together; so few fit every socket's buffer. */
  private static final int TOGETHER = 8;

  /**
   * A pause costs real time for each timer that fires, so all pauses share so many, and the
   * patience.
   */
  private static final int PAUSE_TIMERS = 20_000;

  enum Pace {
    /** Each request when the replies before it have come, as a restarted host gets them. */
    BACK_TO_BACK,
    /** Without waiting for replies wherever a fabric would not, as with many clients. */
    TOGETHER,
    /** With a pause of up to a day before each request. Only under the library. */
    PAUSED
  }

  private final Lab lab;
  private final Transcript first;
  private final long patienceNs;

  /**
   * @param patienceNs how much longer than the first copy another may take for a reply
   */
  Feeds(Lab lab, Transcript first, long patienceNs) {
    this.lab = lab;
    this.first = first;
    this.patienceNs = patienceNs;
  }

  /** The same requests and ticks, at the same times after the start. Both are under the library. */
  Transcript sameSteps(Conditions conditions) {
    try (Copy copy = lab.start(conditions)) {
      long shiftNs = conditions.startNs() - first.startNs;
      for (Input each : first.inputs) {
        Request request = each.request();
        copy.take(each.timeNs() + shiftNs, request == null ? null : request.datagram());
      }
      return copy.transcript();
    }
  }

  /** The same requests at the same times after the start, with the ticks that this copy wants. */
  Transcript onTime(Conditions conditions) {
    try (Copy copy = lab.start(conditions)) {
      long shiftNs = conditions.startNs() - first.startNs;
      for (Request each : first.requests) {
        run(copy, each.timeNs() + shiftNs, Integer.MAX_VALUE);
        copy.take(each.timeNs() + shiftNs, each.datagram());
      }
      run(copy, first.nowNs() + shiftNs, Integer.MAX_VALUE);
      return copy.transcript();
    }
  }

  Transcript paced(Conditions conditions, Pace pace) {
    try (Copy copy = lab.start(conditions)) {
      Transcript fed = copy.transcript();
      boolean hasIds = first.hasIds();
      int missing = 0;
      long beforeNs = first.startNs;
      for (Request each : first.requests) {
        int due = pace == Pace.TOGETHER ? dueTogether(each, hasIds) : each.outputsBefore();
        missing = await(copy, due, missing, each.timeNs() - beforeNs);
        if (each.number() > 1
            && request(each.number() - 1).outputsBefore() == each.outputsBefore()) {
          run(
              copy,
              fed.nowNs() + Math.min(SILENCE_NS, each.timeNs() - beforeNs),
              Integer.MAX_VALUE);
        }
        if (pace == Pace.PAUSED && !overlapsEarlier(each)) {
          pause(copy);
        }
        copy.take(fed.nowNs(), each.datagram());
        beforeNs = each.timeNs();
      }
      await(copy, first.outputs.size(), missing, first.nowNs() - beforeNs);
      run(copy, fed.nowNs() + LINGER_NS, Integer.MAX_VALUE);
      return fed;
    }
  }

  /**
   * Feeds a server that runs in real time. A reply that such a server has not sent may only be
   * late, so the experiment is repeated once.
   *
   * @throws LabFailure if a reply was missing, and the repetition showed no difference
   */
  Transcript plain(Conditions conditions, Pace pace, Comparison comparison) {
    Transcript fed = paced(conditions, pace);
    Mismatch seen = comparison.bySocket(fed);
    if (seen != null
        && seen.second() == null
        && comparison.bySocket(paced(conditions, pace)) == null) {
      throw new LabFailure(
          LabFailure.Kind.UNFINISHED,
          seen.subject()
              + " was missing in one try, and came in the next; if the server is slow, raise"
              + " --budget");
    }
    return fed;
  }

  private Request request(int number) {
    return first.requests.get(number - 1);
  }

  /** The datagrams that must have come: a fabric overlaps no requests that it cannot tell apart. */
  private int dueTogether(Request next, boolean hasIds) {
    Talk talk = Talk.of(next.datagram(), hasIds);
    int oldest = next.number();
    while (oldest > Math.max(1, next.number() - TOGETHER + 1)
        && !Talk.of(request(oldest - 1).datagram(), hasIds).equals(talk)) {
      oldest--;
    }
    return request(oldest).outputsBefore();
  }

  /** True if the first copy's next datagram was still for an earlier request. */
  private boolean overlapsEarlier(Request next) {
    List<Output> later = first.outputs.subList(next.outputsBefore(), first.outputs.size());
    Output output = later.isEmpty() ? null : later.getFirst();
    Request sameId = output == null ? null : output.sameId();
    Request answered = sameId != null || output == null ? sameId : output.latest();
    return answered != null && answered.number() < next.number();
  }

  /** Waits for so many datagrams, less those that were given up; returns how many are by now. */
  private int await(Copy copy, int due, int missing, long gapNs) {
    Transcript fed = copy.transcript();
    run(copy, fed.nowNs() + gapNs + (missing == 0 ? patienceNs : LINGER_NS), due - missing);
    return Math.max(missing, due - fed.outputs.size());
  }

  /** What a server sends in a pause, such as a repetition, the first copy had no time for. */
  private void pause(Copy copy) {
    Transcript fed = copy.transcript();
    int before = fed.outputs.size();
    long endNs = fed.nowNs() + DAY_NS;
    long realEndNs = lab.nowNs() + patienceNs / first.requests.size();
    int timers = PAUSE_TIMERS / first.requests.size();
    do {
      tick(copy, endNs);
    } while (timers-- > 0 && fed.nowNs() < endNs && lab.nowNs() < realEndNs);
    fed.outputs.subList(before, fed.outputs.size()).clear();
  }

  private static void run(Copy copy, long untilNs, int orOutputs) {
    while (copy.transcript().nowNs() < untilNs && copy.transcript().outputs.size() < orOutputs) {
      tick(copy, untilNs);
    }
  }

  private static void tick(Copy copy, long latestNs) {
    copy.take(Math.min(latestNs, Math.max(copy.nextNs(), copy.transcript().nowNs() + MS)), null);
  }
}
