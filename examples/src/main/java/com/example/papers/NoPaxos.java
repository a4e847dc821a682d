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
import java.util.Set;
import java.util.stream.IntStream;

/**
 * NOPaxos (Li, Michael, Sharma, Szekeres and Ports, OSDI 2016). Member 1 is the sequencer: it
 * numbers each request, and multicasts it to the replicas. A replica executes it at once, so the
 * replicas talk to each other only about a gap. The first replica leads that talk.
 *
 * <p>A follower asks the leader for a gap, and the leader asks all followers. If none has the
 * request, the slot becomes a no-op. The paper needs only a majority for that, since its followers
 * execute later. Here they execute at once and cannot undo it, so a no-op needs every replica.
 *
 * <p>Left out: view changes, a new sequencer, and that the leader's reply must be among the
 * majority.
 */
@SuppressWarnings("NullAway.Init") // By start.
public final class NoPaxos implements OrderingProtocol {

  private static final int SEQUENCER = 1;
  private static final int LEADER = 2;
  private static final int PATIENCE_TICKS = 2;
  private static final int HEARTBEAT_TICKS = 10;

  /** The slots for which a follower takes only the leader's word. */
  private final Set<Integer> refused = new HashSet<>();

  /** At the leader: the followers that have refused each of its gaps. */
  private final Map<Integer, Set<Integer>> refusals = new HashMap<>();

  private ProtocolNode node;
  private Log log;
  private List<Integer> replicas;
  private List<Integer> followers;
  private int numbered;
  private int ticks;

  @Override
  public void start(ProtocolNode newNode, List<byte[]> saved) {
    node = newNode;
    log = new Log(node, PATIENCE_TICKS, this::ask);
    replicas = IntStream.rangeClosed(LEADER, node.members()).boxed().toList();
    followers = replicas.subList(1, replicas.size());
    node.follow(SEQUENCER);
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      if (node.id() == SEQUENCER) {
        node.multicast(replicas, frame(Kind.PROPOSAL, numbered++, frame));
      }
      return;
    }
    Message message = Message.of(frame);
    int slot = message.slot();
    switch (message.kind()) {
      case PROPOSAL -> {
        askBelow(slot);
        if (!refused.contains(slot)) {
          log.put(slot, message.request());
        }
      }
      case END -> askBelow(message.end());
      case ASK -> answer(from, slot);
      case ENTRY -> log.put(slot, message.request());
      case REFUSAL -> countRefusal(from, slot);
      default -> throw new IllegalArgumentException("NOPaxos has no votes");
    }
  }

  private void askBelow(int end) {
    IntStream.range(log.end(), end).forEach(this::ask);
    log.expect(end);
  }

  private void ask(int slot) {
    node.multicast(
        node.id() == LEADER ? followers : List.of(LEADER), frame(Kind.ASK, slot, NOTHING));
  }

  private void answer(int to, int slot) {
    if (log.has(slot)) {
      node.send(to, frame(Kind.ENTRY, slot, log.get(slot)));
    } else if (to == LEADER) {
      refused.add(slot);
      node.send(LEADER, frame(Kind.REFUSAL, slot, NOTHING));
    }
  }

  private void countRefusal(int follower, int slot) {
    Set<Integer> without = refusals.computeIfAbsent(slot, _ -> new HashSet<>());
    without.add(follower);
    if (without.size() == followers.size() && !log.has(slot)) {
      log.put(slot, NOTHING);
      node.multicast(followers, frame(Kind.ENTRY, slot, NOTHING));
    }
  }

  @Override
  public void tick() {
    log.tick();
    if (node.id() == SEQUENCER && ++ticks % HEARTBEAT_TICKS == 0) {
      node.multicast(replicas, frame(Kind.END, 0, numbered, NOTHING));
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
