package com.example.papers;

import static com.example.papers.Message.NOTHING;
import static com.example.papers.Message.frame;

import com.example.papers.Message.Kind;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Multi-Paxos as the papers measure it on hosts. Member 1 leads, and sends each follower its own
 * copy of a proposal. Only the leader counts votes. Its next proposal tells the followers what is
 * chosen, so run it with {@code agree: 1}, and the client takes the leader's reply.
 *
 * <p>Left out: phase 1, and with it a second leader; batches.
 */
@SuppressWarnings("NullAway.Init") // By start.
public final class LeaderPaxos implements OrderingProtocol {

  private static final int LEADER = 1;
  private static final int HEARTBEAT_TICKS = 10;

  /** Long, since the votes wait behind a burst of requests. */
  private static final int PATIENCE_TICKS = 20;

  /** What this member has voted for, by slot. */
  private final Map<Integer, byte[]> proposals = new HashMap<>();

  /** At the leader: the members that have voted in each open slot. */
  private final Map<Integer, Set<Integer>> votes = new HashMap<>();

  private ProtocolNode node;
  private Log log;
  private int ticks;

  @Override
  public void start(ProtocolNode newNode, List<byte[]> saved) {
    node = newNode;
    log = new Log(node, PATIENCE_TICKS, node.id() == LEADER ? this::propose : this::ask);
    node.follow(LEADER);
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      if (node.id() == LEADER) {
        int slot = proposals.size();
        proposals.put(slot, frame);
        log.expect(slot + 1);
        propose(slot);
      }
      return;
    }
    Message message = Message.of(frame);
    int slot = message.slot();
    switch (message.kind()) {
      case PROPOSAL -> {
        proposals.put(slot, message.request());
        node.send(LEADER, frame(Kind.VOTE, slot, NOTHING));
        learnBelow(message.end());
      }
      case VOTE -> count(from, slot);
      case END -> learnBelow(message.end());
      case ASK -> node.send(from, frame(Kind.ENTRY, slot, log.get(slot)));
      case ENTRY -> log.put(slot, message.request());
      default -> throw new IllegalArgumentException("no follower refuses the only leader");
    }
  }

  private void propose(int slot) {
    tellFollowers(frame(Kind.PROPOSAL, slot, log.decided(), proposal(slot)));
  }

  private void tellFollowers(byte[] frame) {
    IntStream.rangeClosed(LEADER + 1, node.members()).forEach(each -> node.send(each, frame));
  }

  private void count(int follower, int slot) {
    if (!log.has(slot)) {
      Set<Integer> voters = votes.computeIfAbsent(slot, _ -> new HashSet<>(Set.of(LEADER)));
      voters.add(follower);
      if (2 * voters.size() > node.members()) {
        votes.remove(slot);
        log.put(slot, proposal(slot));
      }
    }
  }

  /** There is one ballot, so a chosen slot has the only proposal that was made for it. */
  private void learnBelow(int end) {
    IntStream.range(log.end(), end)
        .filter(proposals::containsKey)
        .forEach(slot -> log.put(slot, proposal(slot)));
    log.expect(end);
  }

  private void ask(int slot) {
    node.send(LEADER, frame(Kind.ASK, slot, NOTHING));
  }

  private byte[] proposal(int slot) {
    return Objects.requireNonNull(proposals.get(slot));
  }

  @Override
  public void tick() {
    log.tick();
    if (node.id() == LEADER && ++ticks % HEARTBEAT_TICKS == 0) {
      tellFollowers(frame(Kind.END, 0, log.decided(), NOTHING));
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
