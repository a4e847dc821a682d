package com.example.papers;

import static com.example.papers.Message.NOTHING;
import static com.example.papers.Message.frame;

import com.example.papers.Message.Kind;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * P4xos (Dang and others, IEEE/ACM Transactions on Networking, 2020): the roles of Paxos, spread
 * along a request's way. Member 1 leads, the members with servers learn, and the others accept. An
 * acceptor sends its vote with the request to all learners, and never learns what was chosen.
 *
 * <p>Left out: phase 1, and with it a second leader. A learner fills a gap by asking the leader to
 * propose the slot again. With one ballot, an acceptor needs no state.
 */
@SuppressWarnings("NullAway.Init") // By start.
public final class P4xos implements OrderingProtocol {

  private static final int LEADER = 1;
  private static final int PATIENCE_TICKS = 2;
  private static final int HEARTBEAT_TICKS = 10;

  /** At the leader, by slot. */
  private final List<byte[]> proposals = new ArrayList<>();

  /** At a learner: the acceptors that have voted in each open slot. */
  private final Map<Integer, Set<Integer>> votes = new HashMap<>();

  private ProtocolNode node;
  private Log log;
  private Set<Integer> learners;
  private List<Integer> acceptors;
  private int ticks;

  @Override
  public void start(ProtocolNode newNode, List<byte[]> saved) {
    node = newNode;
    log = new Log(node, PATIENCE_TICKS, slot -> node.send(LEADER, frame(Kind.ASK, slot, NOTHING)));
    learners = node.serving();
    acceptors =
        IntStream.rangeClosed(LEADER + 1, node.members())
            .filter(each -> !learners.contains(each))
            .boxed()
            .toList();
    node.follow(LEADER);
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      if (node.id() == LEADER) {
        proposals.add(frame);
        propose(proposals.size() - 1);
      }
      return;
    }
    Message message = Message.of(frame);
    switch (message.kind()) {
      case PROPOSAL ->
          node.multicast(learners, frame(Kind.VOTE, message.slot(), message.request()));
      case VOTE -> count(from, message);
      case END -> log.expect(message.end());
      case ASK -> propose(message.slot());
      default -> throw new IllegalArgumentException("P4xos learns only by votes");
    }
  }

  private void propose(int slot) {
    node.multicast(acceptors, frame(Kind.PROPOSAL, slot, proposals.get(slot)));
  }

  private void count(int acceptor, Message vote) {
    log.expect(vote.slot() + 1);
    if (!log.has(vote.slot())) {
      Set<Integer> voters = votes.computeIfAbsent(vote.slot(), _ -> new HashSet<>());
      voters.add(acceptor);
      if (2 * voters.size() > acceptors.size()) {
        votes.remove(vote.slot());
        log.put(vote.slot(), vote.request());
      }
    }
  }

  @Override
  public void tick() {
    log.tick();
    if (node.id() == LEADER && ++ticks % HEARTBEAT_TICKS == 0) {
      node.multicast(learners, frame(Kind.END, 0, proposals.size(), NOTHING));
    }
  }

  @Override
  public String describe(byte[] frame) {
    return Message.describe(frame);
  }

  @Override
  public long slot(byte[] frame) {
    return Message.slot(frame);
  }
}
