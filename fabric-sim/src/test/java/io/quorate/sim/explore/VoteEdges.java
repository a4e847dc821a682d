package io.quorate.sim.explore;

import io.quorate.fabric.Fabric;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.site.Note;
import io.quorate.hosts.votes.ReplyVotes;
import io.quorate.sim.explore.VoteMember.Ballot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * What clients may have got. A vote is never taken off the network, so it may be lost, late or
 * repeated. Any few votes on a request reach a new {@link ReplyVotes} in any order.
 */
final class VoteEdges {
  private final VoteSwitch edge;
  private final long socket;
  private final Map<List<Ballot>, Set<String>> passed = new HashMap<>();

  VoteEdges(Fabric fabric) {
    this.edge = new VoteSwitch(fabric, "W", false);
    this.socket = Request.socket(fabric.host("c1").ipv4(), 4_000);
  }

  /** The datagrams that some edge may pass on, given the votes on one entry. */
  Set<String> passed(List<Ballot> ballots) {
    return passed.computeIfAbsent(
        ballots,
        _ -> {
          Set<String> datagrams = new TreeSet<>();
          tryOrders(new ArrayList<>(), ballots, datagrams);
          return datagrams;
        });
  }

  private void tryOrders(List<Ballot> order, List<Ballot> ballots, Set<String> datagrams) {
    if (order.size() == Math.min(ballots.size(), VoteSwitch.HOSTS)) {
      datagrams.addAll(poll(order));
      return;
    }
    for (Ballot each : ballots) {
      if (!order.contains(each)) {
        order.add(each);
        tryOrders(order, ballots, datagrams);
        order.removeLast();
      }
    }
  }

  /** Each vote comes twice, and the next one only after the edge's timeouts. */
  private List<String> poll(List<Ballot> order) {
    edge.clear();
    ReplyVotes votes = new ReplyVotes(edge.site, 0);
    for (Ballot each : order) {
      int count = each.datagrams().size();
      for (int i = 0; i < 2 * count; i++) {
        votes.take(vote(each, i % count), socket, 1);
      }
      edge.pass(2);
      var _ = votes.pump();
    }
    return edge.toClient;
  }

  private static Note.Vote vote(Ballot ballot, int datagram) {
    byte[] payload = VoteSwitch.bytes(ballot.datagrams().get(datagram));
    boolean isUnsure = ballot.datagrams().size() > 1;
    List<Note.Voter> voters = List.of(new Note.Voter(ballot.host(), 0));
    return new Note.Vote(
        0, datagram, isUnsure, ballot.viewSize(), false, 0, payload.length, 0, voters, payload);
  }

  /** True if one server could have sent both: they agree on each write that both show. */
  static boolean agree(String one, String other) {
    for (int at = "0 ".length(); at < Math.min(one.length(), other.length()); at++) {
      if (one.charAt(at) != other.charAt(at) && one.charAt(at) != '.' && other.charAt(at) != '.') {
        return false;
      }
    }
    return true;
  }
}
