package io.quorate.hosts.votes;

import io.quorate.fabric.packet.Ipv4;
import io.quorate.fabric.packet.Udp;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Payloads;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.step.JoinedDatagrams;
import io.quorate.hosts.step.JoinedDatagrams.Part;
import io.quorate.hosts.stream.Segment;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/**
 * At the clients' switch, batches UDP datagrams into shared log entries, and keeps their order. An
 * entry has at most one datagram from each client socket. A datagram waits for others only while
 * the servers are busy with this switch's earlier requests, so one or two clients never wait.
 *
 * <p>The switch batches only while the Paxos members allow batching. If a batch makes the servers
 * fail, the members return the batch. Each of its datagrams is then ordered alone, after the
 * datagrams that have arrived meanwhile.
 */
public final class DatagramGathering {

  /** A socket's default buffer holds so many datagrams several times over. */
  private static final int DATAGRAMS_MAX = 32;

  /** With so many earlier datagrams under way, a datagram waits. */
  private static final int BUSY_DATAGRAMS = 2;

  /** A datagram waits for at most this part of the latest round trip, within the bounds below. */
  private static final int WAITS_PER_ROUND_TRIP = 4;

  private static final long WAIT_NS_MIN = Site.MS / 10;
  private static final long WAIT_NS_MAX = 4 * Site.MS;

  /** Members renew their permission once in a patience, as long as the servers are busy. */
  private static final int PERMITTED_PATIENCES = 3;

  private static final int REMEMBERED_MAX = 1 << 12;

  private record Sent(long timeNs, int datagrams) {}

  private final Site site;
  private final int port;
  private final int bytesMax;

  private final List<Part> waiting = new ArrayList<>();
  private int waitingBytes;
  private long dueNs = Long.MAX_VALUE;

  /** The entries without a vote, oldest first, by the socket that their votes will name. */
  private final LinkedHashMap<Long, Sent> underWay = new LinkedHashMap<>();

  private int datagramsUnderWay;
  private long roundTripNs;
  private long permittedUntilNs = Long.MIN_VALUE;

  /** Ids begin at the time of day, so that they differ from those of a former process. */
  private final long firstId;

  private long nextId;

  /** The ids of the entries that were handed back. Ids up to {@link #forgottenId} count too. */
  private final TreeSet<Long> splitIds = new TreeSet<>();

  private long forgottenId = Long.MIN_VALUE;

  DatagramGathering(Site site, long wallNs) {
    this.site = site;
    this.port = site.fabric.service().udpPort();
    this.bytesMax = site.joinedBytesMax();
    this.firstId = wallNs;
    this.nextId = wallNs;
  }

  public void permit() {
    if (!isPermitted()) {
      underWay.clear();
      datagramsUnderWay = 0;
    }
    permittedUntilNs = site.nowNs() + PERMITTED_PATIENCES * site.patienceNs;
  }

  private boolean isPermitted() {
    return site.nowNs() < permittedUntilNs;
  }

  /** True if a datagram in this unchecked frame must go to {@link #add}, and not to the leader. */
  public boolean wants(byte[] frame) {
    if (!waiting.isEmpty() || (isPermitted() && datagramsUnderWay >= BUSY_DATAGRAMS)) {
      return true;
    }
    int udp = isPermitted() ? Udp.at(frame) : -1;
    if (udp >= 0) {
      sent(Ipv4.source(frame, Ipv4.at(frame)), Udp.sourcePort(frame, udp), 1);
    }
    return false;
  }

  /** Takes a frame with a client's whole and intact datagram. */
  public void add(byte[] frame) {
    int udp = Udp.at(frame);
    int client = Ipv4.source(frame, Ipv4.at(frame));
    Part part = new Part(client, Udp.sourcePort(frame, udp), Udp.payload(frame, udp));
    boolean mayJoin =
        isPermitted()
            && Udp.destinationPort(frame, udp) == port
            && !Payloads.matches(site.setup.mayDiffer(), part.payload());
    if (!mayJoin || !fits(part)) {
      flush();
    }
    if (!mayJoin || !fits(part)) {
      sent(client, part.clientPort(), 1);
      site.output.order(frame);
      return;
    }
    if (waiting.isEmpty()) {
      dueNs =
          site.nowNs() + Math.clamp(roundTripNs / WAITS_PER_ROUND_TRIP, WAIT_NS_MIN, WAIT_NS_MAX);
    }
    waiting.add(part);
    waitingBytes += bytes(part);
  }

  private boolean fits(Part part) {
    for (Part each : waiting) {
      if (each.client() == part.client() && each.clientPort() == part.clientPort()) {
        return false;
      }
    }
    return waiting.size() < DATAGRAMS_MAX
        && JoinedDatagrams.HEADER_BYTES + waitingBytes + bytes(part) <= bytesMax;
  }

  private static int bytes(Part part) {
    return JoinedDatagrams.PART_HEADER_BYTES + part.payload().length;
  }

  /** When to call {@link #pump}, which may be in the past. */
  public long dueNs() {
    return !waiting.isEmpty() && datagramsUnderWay < BUSY_DATAGRAMS ? Long.MIN_VALUE : dueNs;
  }

  public void pump() {
    if (site.nowNs() >= dueNs()) {
      flush();
    }
  }

  private void flush() {
    if (waiting.isEmpty()) {
      return;
    }
    Part first = waiting.getFirst();
    if (waiting.size() == 1) {
      order(first, port, first.payload());
    } else {
      order(first, Segment.PORT, new JoinedDatagrams(nextId++, port, waiting).encode());
    }
    sent(first.client(), first.clientPort(), waiting.size());
    waiting.clear();
    waitingBytes = 0;
    dueNs = Long.MAX_VALUE;
  }

  private void order(Part sender, int toPort, byte[] payload) {
    site.output.order(site.frameToService(sender.client(), sender.clientPort(), toPort, payload));
  }

  // ---------------------------------------------------------------- the load on the servers

  private void sent(int client, int clientPort, int datagrams) {
    Sent replaced =
        underWay.putLast(Request.socket(client, clientPort), new Sent(site.nowNs(), datagrams));
    datagramsUnderWay += datagrams - (replaced == null ? 0 : replaced.datagrams());
    if (underWay.size() > REMEMBERED_MAX) {
      datagramsUnderWay -= underWay.pollFirstEntry().getValue().datagrams();
    }
  }

  /** The first vote on a request of this socket has come. Earlier entries are answered or lost. */
  void answered(long socket) {
    while (underWay.containsKey(socket)) {
      Map.Entry<Long, Sent> oldest = underWay.pollFirstEntry();
      datagramsUnderWay -= oldest.getValue().datagrams();
      roundTripNs = site.nowNs() - oldest.getValue().timeNs();
    }
  }

  // ---------------------------------------------------------------- after a fatal entry

  /**
   * Orders the datagrams of an entry that the servers have left out, unless this process has done
   * so before. A former process may have done so too, and no datagram may run twice.
   */
  public void split(JoinedDatagrams entry) {
    if (entry.id() <= forgottenId || !splitIds.add(entry.id())) {
      return;
    }
    if (splitIds.size() > REMEMBERED_MAX) {
      forgottenId = splitIds.removeFirst();
    }
    flush();
    for (Part each : entry.parts()) {
      if (entry.id() >= firstId && entry.id() < nextId) {
        order(each, entry.port(), each.payload());
      } else {
        site.output.count(Count.SKIPPED_NEIGHBOUR);
      }
    }
  }
}
