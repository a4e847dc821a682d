package io.quorate.hosts.packetfeed;

import static io.quorate.hosts.site.HostRegisters.Field.HAS_LONG_REPLIES;
import static io.quorate.hosts.site.HostRegisters.Field.REPLIES;

import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.Site;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the request that a host's datagram answers: the latest request from the client socket to
 * which the datagram goes, or the latest with the same id if the server's replies repeat ids.
 *
 * <p>All hosts must find the same request. So a request {@linkplain #holdsBackUntil waits} until
 * any earlier request that it could be confused with is answered, or was read and got no reply.
 * After an unanswered request, a datagram may be a late reply, so its match is marked as
 * {@linkplain SentRequest#isUnsure uncertain}. The audit then blames the host for a differing
 * datagram only if no late reply can explain the difference.
 *
 * <p>The built-in protocol gives the copies of a request the same reply, until their client's next
 * request makes further copies stale. So the copies of one such <em>series</em> need not wait, and
 * take the replies in turn. Otherwise each retry would cost a distant host a round trip.
 */
final class ReplyMatcher {

  /** The values of the register {@code REPLIES}; 0 before the first reply. */
  private static final int WITHOUT_IDS = 1;

  private static final int WITH_IDS = 2;

  /** So many replies in a row with their requests' ids, or without, change the register. */
  private static final int STREAK = 3;

  /** After so many requests without a reply, a server or a socket is known for that. */
  private static final int SILENCES = 3;

  /** The time that a server gets for its next datagram, or for a first that it may never send. */
  static final long LINGER_NS = 5 * Site.MS;

  /** After so many replies of one datagram in a row, longer ones count as rare. */
  private static final int RARE_AFTER = 64;

  /** After so many, none is expected any more. Each that comes all the same raises the number. */
  private static final int GONE_AFTER = 1 << 10;

  private static final int GONE_GROWTH = 16;

  static final int RECENT_MAX = 256;
  private static final int OVERDUE_MAX = 1 << 14;
  private static final int OVERDUE_BYTES_MAX = 4 << 20;

  /** The remembered requests of one socket. */
  private static final class Client {
    final SequencedSet<SentRequest> unanswered = new LinkedHashSet<>();
    SentRequest latest;
    int remembered;

    /** The remembered requests that the switch's former process has sent. */
    int inherited;

    @Nullable SentRequest lastAnswered;

    Client(SentRequest latest) {
      this.latest = latest;
    }
  }

  private record Key(long socket, long id) {}

  private final Site site;
  private final HostRegisters registers;
  private final ToLongFunction<byte[]> ids;

  private final Map<Long, Client> clients = new LinkedHashMap<>();
  private final Map<Key, SentRequest> latestWithId = new LinkedHashMap<>();

  /** By the hash of a client's name in the built-in protocol. */
  private final Map<Long, SentRequest> latestOfName = new LinkedHashMap<>();

  /** The latest requests, and older ones without a reply; oldest first. */
  private final ArrayDeque<SentRequest> recent = new ArrayDeque<>();

  private final ArrayDeque<SentRequest> overdue = new ArrayDeque<>();
  private int overdueBytes;

  /** The end of {@link #recent}, before which all requests have a reply. */
  private final ArrayDeque<SentRequest> sinceUnanswered = new ArrayDeque<>();

  private int streak;
  private long shortStreak;
  private long goneAfter = GONE_AFTER;
  private int silences;

  /** Until the very first reply has had the time to go on, nobody knows whether replies do. */
  private long firstReplyEndNs = Long.MIN_VALUE;

  /** Until then, any datagram may answer a request that is not remembered. */
  private long unknownUntilNs = Long.MIN_VALUE;

  /** The same for a late reply to a request that is remembered. */
  private long doubtEndNs = Long.MIN_VALUE;

  ReplyMatcher(Site site, HostRegisters registers) {
    this.site = site;
    this.registers = registers;
    this.ids = MessageIds.of(site.setup.requestId(), site.fabric.service().udpPort());
  }

  /** True while the server's replies repeat the ids of their requests. */
  boolean hasIds() {
    return registers.get(REPLIES) == WITH_IDS;
  }

  /** True if a reply has had several datagrams lately, or in the log that is being replayed. */
  boolean expectsLongReplies() {
    return registers.get(HAS_LONG_REPLIES) != 0
        && (shortStreak < goneAfter || registers.isReplaying());
  }

  private Key key(long socket, byte[] payload) {
    return new Key(socket, ids.applyAsLong(payload));
  }

  /** The latest request whose reply could not be told from this one's. */
  @Nullable SentRequest rival(Request request) {
    if (hasIds()) {
      return latestWithId.get(key(request.socket(), request.payload()));
    }
    Client client = clients.get(request.socket());
    return client == null ? null : client.latest;
  }

  /** The time before which this request must not be sent; the longest if a look must come first. */
  long holdsBackUntil(Request next) {
    SentRequest rival = rival(next);
    return rival == null
            || sharesReplies(rival, next)
            || (isMute(next.socket()) && !rival.isAwaited)
        ? Long.MIN_VALUE
        : closesNs(rival);
  }

  /** True if it does no harm to take the reply to one of these requests for the other's. */
  boolean sharesReplies(SentRequest rival, Request next) {
    return hasIds() && isOpenCopy(rival, next);
  }

  private boolean isOpenCopy(SentRequest earlier, Request next) {
    return isOpenIn(seriesOf(next), earlier);
  }

  private boolean isOpenIn(long series, SentRequest sent) {
    return sent.series == series && isDue(sent) && !expectsLongReplies();
  }

  /** The number of the first request in the series that this one continues or begins. */
  private long seriesOf(Request next) {
    long name = MessageIds.builtInClient(next.payload());
    SentRequest before = name == MessageIds.NONE ? null : latestOfName.get(name);
    return before != null && Arrays.equals(before.request.payload(), next.payload())
        ? before.series
        : next.number();
  }

  /** True for a socket that only writes, whose requests need not wait for each other. */
  private boolean isMute(long socket) {
    Client client = clients.get(socket);
    boolean isServerMute = registers.get(REPLIES) == 0 && silences >= SILENCES;
    return isServerMute
        || (client != null
            && client.lastAnswered == null
            && client.unanswered.size() - client.inherited > SILENCES);
  }

  /** The time at which the request at this offset has had all of its reply that it will get. */
  long closesNs(Request retry, long original) {
    SentRequest sent = latestWithId.get(key(retry.socket(), retry.payload()));
    return sent != null && sent.request.offset() == original ? closesNs(sent) : Long.MIN_VALUE;
  }

  private long closesNs(SentRequest sent) {
    if (sent.isAwaited || (sent.datagrams == 0 && !sent.isRead)) {
      return Long.MAX_VALUE;
    }
    if (sent.datagrams > 0) {
      boolean mayGoOn = expectsLongReplies() && !sent.isComplete;
      return mayGoOn ? sent.activeNs + LINGER_NS : firstReplyEndNs;
    }
    // A server that seldom leaves a request unanswered is more likely to be slow. The wait must
    // not be so long that the edge takes the host for silent.
    return sent.activeNs + (silences >= SILENCES ? LINGER_NS : site.patienceNs / 2);
  }

  void add(SentRequest sent) {
    Request request = sent.request;
    SentRequest rival = rival(request);
    if (rival != null) {
      sent.followsCopy |= isOpenCopy(rival, request);
      sent.doubtfulNs = sharesReplies(rival, request) ? rival.doubtfulNs : doubtfulNs(rival);
    }
    doubtEndNs = Math.max(doubtEndNs, sent.doubtfulNs);
    sent.series = seriesOf(request);
    latestOfName.put(MessageIds.builtInClient(request.payload()), sent);
    Client client = clients.computeIfAbsent(request.socket(), _ -> new Client(sent));
    client.latest = sent;
    client.remembered++;
    client.inherited += sent.isInherited ? 1 : 0;
    client.unanswered.add(sent);
    latestWithId.put(key(request.socket(), request.payload()), sent);
    recent.add(sent);
    sinceUnanswered.add(sent);
    if (recent.size() > RECENT_MAX) {
      retire(recent.remove());
    }
    if (sinceUnanswered.size() > RECENT_MAX) {
      sinceUnanswered.remove();
    }
  }

  /** The recent requests, from the oldest without a reply on. */
  private ArrayDeque<SentRequest> sinceUnanswered() {
    while (!sinceUnanswered.isEmpty() && sinceUnanswered.element().datagrams > 0) {
      sinceUnanswered.remove();
    }
    return sinceUnanswered;
  }

  /** Until when a datagram for the request that follows this one may belong to an earlier one. */
  private long doubtfulNs(SentRequest rival) {
    if (rival.datagrams == 0) {
      silences = Math.min(silences + 1, SILENCES);
      return rival.activeNs + site.lateNs;
    }
    return rival.doubtfulNs;
  }

  private void retire(SentRequest sent) {
    if (sent.datagrams > 0) {
      drop(sent);
      return;
    }
    overdue.add(sent);
    overdueBytes += sent.request.payload().length;
    while (overdue.size() > OVERDUE_MAX || overdueBytes > OVERDUE_BYTES_MAX) {
      overdueBytes -= overdue.element().request.payload().length;
      drop(overdue.remove());
    }
  }

  private void drop(SentRequest sent) {
    Request request = sent.request;
    latestOfName.remove(MessageIds.builtInClient(request.payload()), sent);
    latestWithId.remove(key(request.socket(), request.payload()), sent);
    Client client = Objects.requireNonNull(clients.get(request.socket()));
    client.unanswered.remove(sent);
    client.inherited -= sent.isInherited ? 1 : 0;
    if (--client.remembered == 0) {
      clients.remove(request.socket());
    }
  }

  /** Forgets all requests, because the server does not have them or has ended. */
  void clear() {
    clients.clear();
    latestWithId.clear();
    latestOfName.clear();
    recent.clear();
    sinceUnanswered.clear();
    overdue.clear();
    overdueBytes = 0;
  }

  /** Forgets the requests from this offset on, which the server has not got. */
  void forgetFrom(long offset) {
    List<SentRequest> kept = remembered().filter(each -> each.request.offset() < offset).toList();
    clear();
    int before = silences;
    for (SentRequest each : kept) {
      add(each);
      if (each.datagrams > 0) {
        answered(each);
      }
    }
    silences = before;
  }

  /** Replies to requests that are not remembered may still wait in the host. */
  void expectUnknownReplies() {
    unknownUntilNs = site.nowNs() + site.lateNs;
  }

  boolean expectsUnknownReplies() {
    return site.nowNs() < unknownUntilNs;
  }

  /** True if the reply to a request that the server has read may still come. */
  boolean isAnyReplyDue() {
    return expectsUnknownReplies()
        || (!overdue.isEmpty() && isDue(overdue.getLast()))
        || sinceUnanswered().stream().anyMatch(each -> each.isRead && isDue(each));
  }

  /** Oldest first. */
  private Stream<SentRequest> remembered() {
    return Stream.concat(overdue.stream(), recent.stream());
  }

  /** The offset of the first request whose reply may still begin or go on, or the longest. */
  long openFrom() {
    boolean mayGoOn = expectsLongReplies();
    return Stream.concat(overdue.stream(), (mayGoOn ? recent : sinceUnanswered()).stream())
        .filter(each -> isDue(each) || (mayGoOn && site.nowNs() - each.activeNs < site.patienceNs))
        .mapToLong(each -> each.request.offset())
        .findFirst()
        .orElse(Long.MAX_VALUE);
  }

  /** True if more than so many requests without a digest are read, and may still get a reply. */
  boolean hasMoreSilences(long count) {
    return remembered().filter(each -> each.lacksDigest && each.isRead && isDue(each)).count()
        > count;
  }

  /** Until when a request that has had no reply may still get one. */
  long lastReplyDueNs() {
    long dueNs = overdue.isEmpty() ? Long.MIN_VALUE : overdue.getLast().activeNs + site.lateNs;
    for (SentRequest each : sinceUnanswered()) {
      dueNs = each.datagrams == 0 ? Math.max(dueNs, each.activeNs + site.lateNs) : dueNs;
    }
    return dueNs;
  }

  private boolean isDue(SentRequest sent) {
    return sent.datagrams == 0 && site.nowNs() - sent.activeNs < site.lateNs;
  }

  /**
   * The request that a datagram to this socket answers, with the datagram counted; or null.
   *
   * @param requests the number of the last request in the log
   */
  @Nullable SentRequest match(long socket, byte[] payload, long requests) {
    Client client = clients.get(socket);
    if (client == null) {
      return null;
    }
    Key key = key(socket, payload);
    SentRequest named = key.id() == MessageIds.NONE ? null : latestWithId.get(key);
    boolean isNamed = named != null && (hasIds() || named.datagrams == 0 || named == client.latest);
    SentRequest sent = named != null && isNamed ? oldestCopy(client, named) : oldestOpen(client);
    boolean isUnsure =
        site.nowNs() < Math.max(sent.doubtfulNs, unknownUntilNs)
            || (!(isNamed && hasIds()) && isAnotherDue(client, sent));
    if (sent.datagrams > 0 && registers.get(HAS_LONG_REPLIES) != 0 && shortStreak >= goneAfter) {
      goneAfter *= GONE_GROWTH;
    }
    shortStreak = sent.datagrams == 0 ? shortStreak + 1 : 0;
    if (sent.datagrams == 0) {
      learnIds(isNamed);
      answered(sent);
    } else if (!isUnsure) {
      registers.set(HAS_LONG_REPLIES, 1);
    }
    sent.add(payload, requests, site.nowNs());
    sent.isUnsure |= isUnsure;
    // An earlier copy may have been lost, and a datagram without an id may end an earlier reply.
    sent.isRead |= !isUnsure && (isNamed ? sent == named : !hasIds());
    return sent;
  }

  /** True if nearly each request gets one datagram, which cannot be taken for another request's. */
  boolean isCalm() {
    return registers.get(REPLIES) != 0
        && (!expectsLongReplies() || shortStreak >= RARE_AFTER)
        && streak == 0
        && site.nowNs() >= Math.max(firstReplyEndNs, doubtEndNs)
        && !isAnyReplyDue();
  }

  private SentRequest oldestCopy(Client client, SentRequest latest) {
    return latest.followsCopy
        ? client.unanswered.stream()
            .filter(each -> isOpenIn(latest.series, each))
            .findFirst()
            .orElse(latest)
        : latest;
  }

  /** Only a datagram that lacks its id although the others had theirs finds several open. */
  private SentRequest oldestOpen(Client client) {
    SentRequest begun = client.lastAnswered;
    boolean mayGoOn = hasIds() && expectsLongReplies();
    if (mayGoOn && begun != null && closesNs(begun) > site.nowNs()) {
      return begun;
    }
    SentRequest oldest = client.latest;
    if (hasIds()) {
      for (SentRequest each : client.unanswered.reversed()) {
        if (closesNs(each) <= site.nowNs()) {
          break;
        }
        oldest = each;
      }
    }
    return oldest;
  }

  private boolean isAnotherDue(Client client, SentRequest sent) {
    for (SentRequest each : client.unanswered.reversed()) {
      if (each != sent) {
        return isDue(each);
      }
    }
    return false;
  }

  void answered(SentRequest sent) {
    Client client = Objects.requireNonNull(clients.get(sent.request.socket()));
    client.unanswered.remove(sent);
    client.lastAnswered = sent;
  }

  private void learnIds(boolean hasId) {
    firstReplyEndNs = registers.get(REPLIES) == 0 ? site.nowNs() + LINGER_NS : firstReplyEndNs;
    streak = hasId == hasIds() ? 0 : streak + 1;
    boolean now = streak >= STREAK ? hasId : hasIds();
    streak %= STREAK;
    registers.set(REPLIES, now ? WITH_IDS : WITHOUT_IDS);
  }
}
