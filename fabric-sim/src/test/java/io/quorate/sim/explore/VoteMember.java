package io.quorate.sim.explore;

import static io.quorate.sim.explore.VoteSwitch.HOSTS;
import static io.quorate.sim.explore.VoteSwitch.bytes;
import static io.quorate.sim.explore.VoteSwitch.text;

import io.quorate.hosts.audit.Seat;
import io.quorate.hosts.feed.Demands;
import io.quorate.hosts.log.ReplyDigest;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.packetfeed.PacketFeed;
import io.quorate.hosts.site.HostRegisters;
import io.quorate.hosts.site.HostReport;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.site.ReplyDigests;
import io.quorate.hosts.site.Site;
import io.quorate.hosts.votes.LocalVotes;
import io.quorate.hosts.votes.Reply;
import io.quorate.sim.explore.VoteScope.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * One step of a member in a {@link VoteSearch}. The shipped classes are started anew from a {@link
 * State}, as after a restart of the switch. This class stands in for the feeds and the servers.
 *
 * <p>A server's data has a letter for each write: {@code a} if the write is stored. A reply is the
 * request's id and what it shows of those letters, with a dot for each letter that it hides.
 */
final class VoteMember {
  private static final String MARKS = "verified1-";
  private static final int REPLY_TIMEOUTS_TO_A_ROUND = 10;

  /**
   * @param countsFrom the index of the first entry that the server does not replay
   * @param replies for each entry that the server has read, the datagrams that may vote
   * @param late a reply that has yet to come; empty for none
   * @param marks the file of its audit
   */
  record Server(
      int host,
      int countsFrom,
      String data,
      List<List<String>> replies,
      String late,
      String marks) {
    int read() {
      return replies.size();
    }
  }

  /** {@code digests} has those of all hosts for request 1, then for request 2, and so on. */
  record State(List<ReplyDigest> digests, List<Server> servers) {
    Server server(int host) {
      return servers.stream().filter(each -> each.host == host).findFirst().orElseThrow();
    }
  }

  /** A server's data after so many entries. */
  record Saved(int read, String data) {}

  /** A host's votes on the entry with this index. */
  record Ballot(int host, int entry, int viewSize, List<String> datagrams) {}

  private final class Local {
    final int host;
    final HostRegisters registers;
    final Seat seat;
    final List<List<String>> replies;
    int countsFrom;
    String data;
    String late;

    Local(Server server, LocalVotes votes) {
      host = server.host;
      countsFrom = server.countsFrom;
      data = server.data;
      replies = new ArrayList<>(server.replies);
      late = server.late;
      registers = new HostRegisters(node, host * HostRegisters.COUNT);
      setRegisters();
      var _ = node.files.append(MARKS + host, bytes(server.marks));
      seat = new Seat(site, host, log.packets, digests, votes, registers);
    }

    void setRegisters() {
      registers.set(HostRegisters.Field.READ, log.offset(replies.size()));
      registers.set(HostRegisters.Field.COUNTS_FROM, log.offset(countsFrom));
    }

    boolean counts() {
      return replies.size() >= countsFrom;
    }

    boolean mayGoOn() {
      return replies.size() < log.size();
    }

    void finishEntry(List<String> reply) {
      replies.add(reply);
      setRegisters();
    }

    HostReport report() {
      long done = log.offset(Math.max(replies.size(), countsFrom));
      return new HostReport(
          seat.voter(), log.offset(replies.size()), done, true, seat.audit.isSound(), false);
    }
  }

  private final VoteSwitch node;
  private final Site site;
  private final VoteLog log;
  private final ReplyDigests digests;
  private final Map<Integer, Local> locals = new TreeMap<>();

  VoteMember(VoteSwitch node, State state, VoteLog log) {
    node.clear();
    this.node = node;
    this.site = node.site;
    this.log = log;
    this.digests = new ReplyDigests(site, log.packets.log);
    for (int i = 0; i < state.digests.size(); i++) {
      digests.put(1 + i / HOSTS, i % HOSTS, state.digests.get(i));
    }
    LocalVotes votes = new LocalVotes(site, new int[0], _ -> false);
    state.servers.forEach(each -> locals.put(each.host, new Local(each, votes)));
  }

  /** A member whose hosts have their first servers. */
  static State first(VoteSwitch node, VoteLog log, List<Integer> hosts) {

    List<Server> servers =
        hosts.stream().map(e -> new Server(e, 0, "", List.of(), "", "")).toList();
    VoteMember member = new VoteMember(node, new State(List.of(), servers), log);
    hosts.forEach(each -> member.restart(each, 0));
    return member.end(false);
  }

  private Local local(int host) {
    return Objects.requireNonNull(locals.get(host));
  }

  /** Gives a host an empty server, which replays the entries below this index. */
  void restart(int host, int countsFrom) {
    load(host, new Saved(0, ""), countsFrom);
  }

  /** The same for a server that begins with this state. */
  void load(int host, Saved state, int countsFrom) {
    Local local = local(host);
    local.replies.clear();
    local.replies.addAll(Collections.nCopies(state.read(), List.of()));
    local.countsFrom = countsFrom;
    local.data = state.data();
    local.late = "";
    local.setRegisters();
    local.seat.audit.begin(log.offset(state.read()));
  }

  /** The server's state; null unless it may leave its host. */
  @Nullable Saved save(int host) {
    Local local = local(host);
    int read = local.replies.size();
    return read > 0 && local.seat.audit.isChecked(log.offset(read))
        ? new Saved(read, local.data)
        : null;
  }

  void cutPower() {
    long requests = log.packets.log.requests();
    for (int i = 0; i < requests * HOSTS; i++) {
      digests.put(1 + i / HOSTS, i % HOSTS, ReplyDigest.NONE);
    }
    for (Local each : locals.values()) {

      restart(each.host, log.size());
    }
  }

  /** The encoded answer to a question for all digests of this host. */
  String answer(int host) {
    long requests = log.packets.log.requests();
    digests.serve(0, new Note.DigestsWanted(1, requests + 1, host), local(host).report());
    return text(node.toMembers.getLast());
  }

  /** Copies the digests of the answers. A member has those of its own hosts. */
  private List<Note.Digests> copy(List<String> answers) {
    List<Note.Digests> notes = new ArrayList<>();
    for (String each : answers) {
      Note.Digests note = (Note.Digests) Objects.requireNonNull(Note.decode(bytes(each), HOSTS));
      if (!locals.containsKey(note.report().voter().host())) {
        digests.copy(note.report().voter().host(), note.from(), note.bytes());
      }
      notes.add(note);
    }
    return notes;
  }

  /** The server's reply to its next request. It stores this letter if that is a write. */
  private String execute(Local local, char letter) {
    int index = local.replies.size();
    if (log.word(index).equals("read")) {
      return index + " " + local.data;
    }
    local.data += letter;
    return index + " " + ".".repeat(local.data.length() - 1) + letter;
  }

  private static ReplyDigest digest(List<String> reply, ReplyDigest.Source source) {
    int[] hashes = reply.stream().mapToInt(each -> ReplyDigest.hash(bytes(each))).toArray();
    return new ReplyDigest(source, hashes[0], IntStream.of(hashes).sum(), hashes.length, 0, false);
  }

  /** Runs the next request for the first time. False if the server may not have it yet. */
  boolean run(int host, char letter, @Nullable Fault fault) {
    Local local = local(host);
    if (!local.mayGoOn()) {
      return false;
    }
    long number = log.request(local.replies.size()).number();
    String datagram = execute(local, letter);
    if (fault == Fault.LOST_REPLY || fault == Fault.LATE_REPLY) {
      local.late = fault == Fault.LATE_REPLY ? datagram : local.late;
      var _ = local.seat.record(number, site.isStepped ? ReplyDigest.NONE : ReplyDigest.MISSED);
      local.finishEntry(List.of());
      return true;
    }
    boolean isSure = local.late.isEmpty();
    List<String> reply = isSure ? List.of(datagram) : List.of(local.late, datagram);
    local.late = "";
    ReplyDigest whole =
        digest(reply, isSure ? ReplyDigest.Source.HOST : ReplyDigest.Source.UNSURE_HOST);
    ReplyDigest draft = ReplyDigest.draft(whole.first(), whole.sum(), whole.datagrams());
    boolean votes = local.seat.record(number, site.isStepped ? whole : draft);
    if (votes && fault != Fault.DRAFT_STAYS) {
      var _ = local.seat.record(number, whole);
    }
    local.finishEntry(votes ? reply : List.of());
    return true;
  }

  enum Replay {
    WAITS,
    FAILS,
    PASSES
  }

  /** Replays the next request, with these answers and no others within a reply timeout. */
  Replay replay(int host, char letter, List<String> answers) {
    Local local = local(host);
    Demands demands = new PacketFeed(local.seat).demands;
    Request request = log.request(local.replies.size());
    var _ = demands.knownNs(request);
    copy(answers).forEach(demands.fetch::received);
    node.pass(1);
    if (demands.knownNs(request) > node.nowNs()) {
      return Replay.WAITS;
    }
    ReplyDigest demanded = demands.of(request);
    List<String> reply = List.of(execute(local, letter));
    ReplyDigest given = digest(reply, ReplyDigest.Source.HOST);
    if (demanded.hasReply() && !demanded.isSameReply(given)) {
      return Replay.FAILS;
    }
    given = site.isStepped ? given : ReplyDigest.draft(given.first(), given.sum(), 1);
    local.seat.replayed(request.number(), demanded.hasReply() ? demanded : given);
    local.finishEntry(reply);
    return Replay.PASSES;
  }

  /** True if the audit has entries to check. */
  boolean hasAudit(int host) {
    Local local = local(host);
    return local.seat.audit.next() < log.offset(local.replies.size());
  }

  /** One round of the audit, which gets these answers. */
  void audit(int host, List<String> answers) {
    pumpAudit(host, 0);
    if (node.toMembers.isEmpty()) {
      pumpAudit(host, REPLY_TIMEOUTS_TO_A_ROUND);
    }
    if (!node.toMembers.isEmpty()) {
      copy(answers).forEach(local(host).seat.audit::received);
      pumpAudit(host, 0);
    }
  }

  /** Lets so many reply timeouts pass first. */
  private void pumpAudit(int host, int replyTimeouts) {
    node.pass(replyTimeouts);
    long read = log.offset(local(host).replies.size());
    var _ = local(host).seat.audit.pump(read, () -> read);
  }

  /** True if the audit has found a reply wrong. */
  boolean isRefused(int host) {
    return !local(host).report().isSound();
  }

  /** True if the server cannot show one of its replies. */
  boolean isUnshown(int host) {
    return local(host).seat.audit.unshown() > 0;
  }

  private void keepReplies(Local local) {
    for (int index = 0; index < local.replies.size(); index++) {
      List<String> datagrams = local.replies.get(index);
      for (int i = 0; i < datagrams.size(); i++) {
        local.seat.add(
            new Reply(log.request(index), i, 0, bytes(datagrams.get(i)), datagrams.size() > 1));
      }
    }
  }

  /** Ends the step. Servers pass retries at once, which need no work of them. */
  State end(boolean keepsCopies) {
    List<Server> servers = new ArrayList<>();
    for (Local each : locals.values()) {
      while (!List.of("write", "read").contains(log.word(each.replies.size())) && each.mayGoOn()) {
        boolean repeats = log.word(each.replies.size()).equals("retry") && each.counts();
        each.finishEntry(repeats ? each.replies.getFirst() : List.of());
      }
      String marks = text(node.files.read(MARKS + each.host, 0, Integer.MAX_VALUE));
      servers.add(
          new Server(
              each.host, each.countsFrom, each.data, List.copyOf(each.replies), each.late, marks));
    }
    List<ReplyDigest> all = new ArrayList<>();
    for (int i = 0; i < log.packets.log.requests() * HOSTS; i++) {
      boolean stays = keepsCopies || locals.containsKey(i % HOSTS);
      all.add(stays ? digests.of(1 + i / HOSTS, i % HOSTS) : ReplyDigest.NONE);
    }
    return new State(all, servers);
  }

  /** Offers the seats all replies again, as an edge's question does. */
  List<Ballot> vote() {
    for (Local each : locals.values()) {
      keepReplies(each);
      each.seat.release();
    }
    List<Ballot> ballots = new ArrayList<>();
    for (Note.Vote vote : node.votes) {
      int host = vote.voters().getFirst().host();
      int entry = log.index(vote.request());
      ballots.add(new Ballot(host, entry, vote.viewSize(), local(host).replies.get(entry)));
    }
    return ballots.stream().distinct().toList();
  }
}
