package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.site.HostRegisters.Field.READ_NUMBER;
import static io.quorate.hosts.site.HostRegisters.Field.SENT_NUMBER;
import static io.quorate.hosts.site.HostRegisters.Field.SURPLUS;

import io.quorate.hosts.driver.HostKeeper;
import io.quorate.hosts.feed.Feed;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Site;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The requests sent to one host, from the first that its server is not known to have read.
 *
 * <p>A reply shows that its request was read. If a request has no reply, the switch stops sending
 * and reads the host's count of received datagrams. Say requests 7, 8 and 9 were sent and only 9 is
 * answered. A count of 9 means that all were read, so the reply to 9 is valid. A count of 8 means
 * that a request was lost, so the server has run 9 on a wrong state. With no reply and a count of
 * 6, all three are sent again, once {@linkplain Probes pings} have shown that they are not late.
 */
final class UnreadRequests {

  /** What a look shows of the unread requests. */
  enum Fate {
    /** It is too early to tell. */
    UNDECIDED,
    READ,
    /** They wait in the server's socket. */
    QUEUED,
    /** They have not arrived, but may be late. */
    MISSING,
    /** None has arrived, and all must be sent again. */
    LOST,
    /** The server has missed or repeated a request. */
    GAP
  }

  private static final int COPY_PATIENCES = 10;
  private static final int CAUTION_MIN = 1 << 8;
  private static final int CAUTION_MAX = 1 << 20;

  private final Feed feed;
  private final Site site;
  private final HostRegisters registers;
  private final Probes probes;

  /** Oldest first. */
  private final ArrayDeque<SentRequest> requests = new ArrayDeque<>();

  /** What they cost the server's socket at most, and what that holds by the latest look. */
  private int bytes;

  private int bytesMax = ReceiveBuffer.usableBytes(HostKeeper.Look.DEFAULT_BUFFER_BYTES);

  /** True if the server may read the requests that wait in any order, so that only one may wait. */
  private boolean isUnordered;

  /**
   * When requests were last sent again, at the latest. For a while, one datagram too many may be
   * one of them that was only late.
   */
  private long resentNs;

  /** True if a look has counted the host's datagrams since the last request was sent. */
  private boolean isCounted;

  /** After a loss, so many requests are sent one at a time: then a further one leaves no gap. */
  private int cautious;

  private int caution = CAUTION_MIN;

  /** True if a further request could overtake those that are unread. */
  private boolean isAwaited;

  UnreadRequests(Feed feed) {
    this.feed = feed;
    this.site = feed.site;
    this.registers = feed.registers;
    this.probes = new Probes(feed);
    this.resentNs = site.nowNs();
  }

  /** Takes the first look at a server that has read all that it was sent. */
  void begin(HostKeeper.Look look) {
    ignoreTrafficSoFar(look);
    takeSocket(look);
    probes.mayBeUnderWay();
    feed.progressNs = site.nowNs();
  }

  private void takeSocket(HostKeeper.Look look) {
    isUnordered |= look.isConnected();
    bytesMax = ReceiveBuffer.usableBytes(look.bufferBytes());
  }

  private int cost(Request request) {
    return ReceiveBuffer.ofDatagram(request.payload().length, site.fabric.mtuBytes());
  }

  /** How many requests may be unread, if each has the memory of a frame of this length. */
  int window(int frameBytes) {
    return Math.min(Feed.WINDOW, bytesMax / ReceiveBuffer.ofFrame(frameBytes));
  }

  void ignoreTrafficSoFar(HostKeeper.Look look) {
    registers.set(SURPLUS, look.received() - registers.get(SENT_NUMBER));
  }

  boolean isEmpty() {
    return requests.isEmpty();
  }

  /** True if only the next look can show whether the server has run a request twice. */
  boolean mayHaveCopy() {
    return !isCounted && registers.fearsCopy();
  }

  @Nullable SentRequest first() {
    return requests.peek();
  }

  String describeFirst() {
    return isEmpty() ? "a request" : requests.element().request.describe();
  }

  boolean hasRoomFor(Request next) {
    return isEmpty()
        || (cautious == 0
            && !isAwaited
            && !isUnordered
            && requests.size() < Feed.WINDOW
            && bytes + cost(next) <= bytesMax);
  }

  void add(SentRequest sent) {
    assert isEmpty() || requests.getLast().request.offset() < sent.request.offset()
        : "requests are sent in the log's order";
    isAwaited &= !isEmpty();
    requests.add(sent);
    isCounted = false;
    bytes += cost(sent.request);
    cautious = Math.max(0, cautious - 1);
    probes.begin();
  }

  /** True if a whole window of requests may be under way. */
  boolean isTrusting() {
    return cautious == 0 && !isUnordered;
  }

  /** True if none has a reply, and each reply will be known for its own request's. */
  boolean areInTurn() {
    for (SentRequest each : requests) {
      if (each.isRead || each.datagrams > 0 || each.followsCopy || each.isInherited) {
        return false;
      }
    }
    return true;
  }

  void forEach(Consumer<SentRequest> action) {
    requests.forEach(action);
  }

  /** The next request waits until all these are read. */
  void awaitAll() {
    isAwaited = true;
  }

  /** Drops the oldest requests, as far as they are known to be read. */
  void dropRead() {
    while (!isEmpty() && requests.element().isRead) {
      bytes -= cost(requests.remove().request);
      feed.progressNs = site.nowNs();
    }
    assert bytes >= 0 && (bytes == 0 || !isEmpty()) : "the window has lost count of its bytes";
  }

  void clear() {
    requests.clear();
    bytes = 0;
    probes.begin();
  }

  /** The requests may have been lost in the switch, so the next must not overtake them. */
  void doubt() {
    cautious = Math.max(cautious, isEmpty() ? 0 : 1);
  }

  /**
   * Compares the host's count of datagrams with the requests that were sent.
   *
   * @param isAnyAnswered true if one of the unread requests has a reply
   */
  Fate looked(HostKeeper.Look look, Feed.Asked asked, boolean isAnyAnswered) {
    takeSocket(look);
    probes.passedBy(asked.read());
    long count = look.received() - registers.get(SURPLUS);
    long surplus = count - registers.get(SENT_NUMBER);
    // A count below the replies means that one of them was taken for that of a lost request.
    boolean isMisled = count < asked.read() && !look.hasQueue();
    if (isMisled || (surplus > 0 && registers.fearsCopy())) {
      return Fate.GAP;
    }
    if (surplus >= 0 && !look.hasQueue()) {
      markAllRead(look, asked.timeNs());
      return Fate.READ;
    }
    if (isEmpty() || asked.timeNs() < Math.max(feed.quietNs(), feed.progressNs + site.patienceNs)) {
      return Fate.UNDECIDED;
    }
    if (look.hasQueue()) {
      probes.begin();
      return Fate.QUEUED;
    }
    if (!probes.confirmLoss(look)) {
      return Fate.MISSING;
    }
    cautious = caution;
    if (count != registers.get(READ_NUMBER) || isAnyAnswered) {
      caution = Math.min(CAUTION_MAX, 4 * caution);
      return Fate.GAP;
    }
    registers.setFearsCopy(true);
    resentNs = site.nowNs();
    return Fate.LOST;
  }

  private void markAllRead(HostKeeper.Look look, long askedNs) {
    if (askedNs >= resentNs + COPY_PATIENCES * site.patienceNs) {
      registers.setFearsCopy(false);
    }
    isCounted = true;
    // The host may have other UDP traffic, which must not hide a later loss.
    ignoreTrafficSoFar(look);
    for (SentRequest each : requests) {
      each.activeNs = each.isRead ? each.activeNs : site.nowNs();
      each.isRead = true;
    }
    probes.begin();
  }
}
