package io.quorate.hosts.votes;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.HostOutput;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.Note.Vote;
import io.quorate.hosts.site.Note.Voter;
import io.quorate.hosts.site.Site;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Sends the replies of a switch's hosts to the clients' edges. Equal replies share a frame: the
 * first waits a moment for those of the other local hosts, but not for one that was late before.
 */
public final class LocalVotes {

  /** A reply is held for this part of a patience, which is 2 ms by default. */
  private static final int HOLDS_PER_PATIENCE = 50;

  /** The voters of one frame; it must hold some of the reply too. */
  private static final int VOTERS_MAX = 32;

  private record Key(long request, int datagram) implements Comparable<Key> {
    @Override
    public int compareTo(Key other) {
      int byRequest = Long.compare(request, other.request);
      return byRequest != 0 ? byRequest : Integer.compare(datagram, other.datagram);
    }
  }

  private record Group(Reply reply, int viewSize, List<Voter> voters) {}

  private final class Pending {
    final long dueNs = site.nowNs() + site.patienceNs / HOLDS_PER_PATIENCE;
    final List<Group> groups = new ArrayList<>(1);
    boolean wasEnough;
  }

  private final Site site;
  private final int[] local;
  private final IntPredicate isVoting;

  /** Oldest first. */
  private final LinkedHashMap<Key, Pending> pending = new LinkedHashMap<>();

  /** By host, its latest vote. */
  private final Key[] latest;

  private final boolean[] isLate;
  private Key newest = new Key(-1, 0);

  /** {@code local} holds the indexes of the switch's hosts. */
  public LocalVotes(Site site, int[] local, IntPredicate isVoting) {
    this.site = site;
    this.local = local;
    this.isVoting = isVoting;
    this.latest = new Key[site.hosts.size()];
    this.isLate = new boolean[site.hosts.size()];
    Arrays.fill(latest, newest);
  }

  /** {@code viewSize} is as in a {@link Vote}. */
  public void add(Voter voter, Reply reply, int viewSize) {
    Key key = new Key(reply.request().offset(), reply.datagram());
    latest[voter.host()] = key;
    newest = key.compareTo(newest) > 0 ? key : newest;
    isLate[voter.host()] &= !key.equals(newest);
    Pending votes = pending.computeIfAbsent(key, _ -> new Pending());
    Group group = groupOf(votes, reply, viewSize);
    group.voters().add(voter);
    if (!isAnyAwaited(key)) {
      send(pending.remove(key));
    } else if (!votes.wasEnough && group.voters().size() == site.fabric.service().agree()) {
      votes.wasEnough = true;
      send(votes);
    }
  }

  /** The host's reply to this request or retry is not known. */
  public void abstain(Voter voter, Request request) {
    send(new Reply(request, Vote.NO_REPLY, 0, new byte[0], false), List.of(voter), 0);
  }

  private static Group groupOf(Pending votes, Reply reply, int viewSize) {
    for (Group each : votes.groups) {
      if (each.voters().size() < VOTERS_MAX
          && each.reply().mayDiffer() == reply.mayDiffer()
          && each.reply().sockets().equals(reply.sockets())
          && Arrays.equals(each.reply().payload(), reply.payload())) {
        return each;
      }
    }
    votes.groups.add(new Group(reply, viewSize, new ArrayList<>()));
    return votes.groups.getLast();
  }

  private boolean isAnyAwaited(Key key) {
    for (int host : local) {
      if (isAwaited(host, key)) {
        return true;
      }
    }
    return false;
  }

  private boolean isAwaited(int host, Key key) {
    return !isLate[host] && latest[host].compareTo(key) < 0 && isVoting.test(host);
  }

  /** Sends the votes that have waited long enough; returns when to call again. */
  public long pump() {
    while (!pending.isEmpty()) {
      Key key = pending.firstEntry().getKey();
      long dueNs = pending.firstEntry().getValue().dueNs;
      if (dueNs > site.nowNs() && isAnyAwaited(key)) {
        return dueNs;
      }
      for (int host : local) {
        isLate[host] |= isAwaited(host, key);
      }
      send(pending.pollFirstEntry().getValue());
    }
    return Long.MAX_VALUE;
  }

  private void send(Pending votes) {
    votes.groups.forEach(each -> send(each.reply(), each.voters(), each.viewSize()));
    votes.groups.clear();
  }

  /** Sends a vote at once. */
  public void send(Reply reply, List<Voter> voters, int viewSize) {
    reply.sockets().forEach(socket -> send(reply, voters, viewSize, socket));
  }

  /** The same, to the edge of this socket alone. */
  public void send(Reply reply, List<Voter> voters, int viewSize, long socket) {
    Request request = reply.request();
    Host client = site.client(Request.address(socket));
    if (client == null) {
      site.output.count(HostOutput.Count.BAD_REPLY);
      return;
    }
    byte[] payload = reply.payload();
    int step = site.noteBytesMax - Note.HEADER_BYTES - Note.VOTER_BYTES * voters.size();
    int from = 0;
    do {
      byte[] part = Arrays.copyOfRange(payload, from, Math.min(payload.length, from + step));
      Vote vote =
          new Vote(
              request.offset(),
              reply.datagram(),
              reply.mayDiffer(),
              viewSize,
              site.isStepped,
              reply.tos(),
              payload.length,
              from,
              voters,
              part);
      site.output.toEdge(client, socket, request.number(), vote.encode());
      from += step;
    } while (from < payload.length);
    if (!site.isStepped && reply.mayDiffer() && site.mayDiffer(request)) {
      site.output.toEdge(
          client, socket, request.number(), new Note.Exempt(request.offset()).encode());
    }
  }
}
