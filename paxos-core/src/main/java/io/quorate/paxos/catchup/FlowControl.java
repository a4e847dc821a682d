package io.quorate.paxos.catchup;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Queue;
import java.util.function.LongToIntFunction;

/**
 * Flow control for fetching missed slots or snapshot pieces. With one batch per round trip, a
 * distant member would never catch up.
 *
 * <p>It starts with one batch in flight, doubles that every round trip, and halves it after a
 * timeout (Jacobson, "Congestion Avoidance and Control", SIGCOMM 1988, slow start). The sender's
 * rate is bounded by its {@link RepairQueue}, too.
 *
 * <p>Answers mostly arrive in order. A batch that much later ones overtake is considered lost and
 * requested again at once (as with the duplicate acknowledgements of RFC 5681, section 3.2).
 * Occasional losses are normal and frequent ones mean congestion, so each loss reduces the amount
 * in flight a little (Kelly, "Scalable TCP", CCR 33(2), 2003).
 */
final class FlowControl {

  /** The most items that one message requests; the answer is as many messages. */
  static final int BATCH = 32;

  /** The most batches in flight. */
  static final int BATCHES_MOST = 64;

  private static final long ENOUGH = -1;

  /** The fewest batches in flight, once that many were reached. */
  private static final int BATCHES_LEAST = 4;

  /** Batches that may overtake another before that is taken for lost. */
  private static final int OVERTAKEN_BY = 1;

  /** A loss subtracts this much and an arrival adds one, so one message in nine may be lost. */
  private static final int NARROWED_BY = 8;

  private final LongToIntFunction lacking;
  private final int batch;
  private final int widthMost;
  private final int widthLeast;

  /** The first of each batch that may be in flight, in the order in which they were asked for. */
  private final Queue<Long> asked = new ArrayDeque<>(0);

  /** Those that have been overtaken. */
  private final Queue<Long> overtaken = new ArrayDeque<>(0);

  private int width;
  private long askedTo;
  private long widenAt;

  /**
   * @param room how many items the receiver can hold
   * @param lacking the number of missing items in the batch that starts at an index
   */
  FlowControl(int room, LongToIntFunction lacking) {
    this.lacking = lacking;
    this.batch = Math.min(BATCH, room);
    this.widthMost = Math.min(BATCHES_MOST * batch, room);
    this.widthLeast = Math.min(BATCHES_LEAST * batch, widthMost);
    this.width = batch;
  }

  /** The number of items that one message requests. */
  int batch() {
    return batch;
  }

  /** Asks again from the first that is missing. */
  void begin(long missing) {
    askedTo = missing;
    widenAt = missing + width;
    asked.clear();
    overtaken.clear();
  }

  /** After a timeout, starts again with less in flight. */
  void slower(long missing) {
    narrowTo(width / 2);
    begin(missing);
  }

  /** Notes that everything before this index has arrived. */
  void came(long missing) {
    if (missing >= widenAt) {
      width = Math.min(widthMost, 2 * width);
      widenAt = missing + width;
    }
  }

  /**
   * Notes an arrival, possibly out of order.
   *
   * @return true if it shows that an earlier batch is lost
   */
  boolean overtakes(long index, long missing) {
    int earlier = earlierThan(index);
    for (; earlier > OVERTAKEN_BY; earlier--) {
      long begin = asked.remove();
      int lost = begin + batch > missing ? lacking.applyAsInt(begin) : 0;
      if (lost > 0) {
        narrowTo(width - NARROWED_BY * lost);
        overtaken.add(begin);
      }
    }
    return !overtaken.isEmpty();
  }

  /** How many batches were asked for before the one with this index; 0 if none was with it. */
  private int earlierThan(long index) {
    int earlier = 0;
    for (Iterator<Long> each = asked.iterator(); each.hasNext(); earlier++) {
      long begin = each.next();
      if (begin <= index && index < begin + batch) {
        return earlier;
      }
    }
    return 0;
  }

  /**
   * The beginning of the batch to be asked for now, which then counts as asked for; negative if
   * enough is in flight.
   *
   * @param missing the first that is missing
   * @param end one more than the last that is wanted
   */
  long next(long missing, long end) {
    Long again = overtaken.poll();
    if (again != null) {
      asked.add(again);
      return again;
    }
    while (askedTo < end && askedTo + batch <= missing + width) {
      long begin = askedTo;
      askedTo += batch;
      if (lacking.applyAsInt(begin) > 0) {
        asked.add(begin);
        return begin;
      }
    }
    return ENOUGH;
  }

  /** Keeps enough batches in flight that later ones can reveal a loss. */
  private void narrowTo(int wanted) {
    width = Math.max(wanted, Math.min(width, widthLeast));
  }
}
