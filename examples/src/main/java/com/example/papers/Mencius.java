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
 * A protocol without a single leader, after Mencius (Mao, Junqueira and Marzullo, OSDI 2008). The
 * members own the slots in turn, and each proposes its own clients' requests in its own slots. A
 * member that hears of a later slot skips its unused slots before that one. So a lone request waits
 * for the farthest member. Run it with {@code agree: 1}, and the nearest server answers.
 *
 * <p>Left out: taking the slots of a failed member, so all wait while one is away; disks; executing
 * out of order. The setting {@code patience} has the ticks after which a gap is asked for.
 */
@SuppressWarnings("NullAway.Init") // By start.
public final class Mencius implements OrderingProtocol {

  /** This member's own open slots: the request, and who has voted for it. */
  private final Map<Integer, byte[]> proposals = new HashMap<>();

  private final Map<Integer, Set<Integer>> votes = new HashMap<>();

  private ProtocolNode node;
  private Log log;
  private List<Integer> others;
  private int patienceTicks;
  private int nextOwn;
  private int ticks;

  @Override
  public void start(ProtocolNode newNode, List<byte[]> saved) {
    node = newNode;
    patienceTicks = Integer.parseInt(node.settings().getOrDefault("patience", "20"));
    log = new Log(node, patienceTicks, this::ask);
    others = IntStream.rangeClosed(1, node.members()).filter(e -> e != node.id()).boxed().toList();
    nextOwn = node.id() - 1;
    node.follow(node.id());
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      proposals.put(nextOwn, frame);
      log.expect(nextOwn + 1);
      ask(nextOwn);
      nextOwn += node.members();
      return;
    }
    Message message = Message.of(frame);
    int slot = message.slot();
    log.expect(message.kind() == Kind.END ? message.end() : slot + 1);
    skipUnusedSlots();
    switch (message.kind()) {
      case PROPOSAL -> node.send(from, frame(Kind.VOTE, slot, NOTHING));
      case VOTE -> count(from, slot);
      case ENTRY -> log.put(slot, message.request());
      case ASK -> {
        if (log.has(slot)) {
          node.send(from, frame(Kind.ENTRY, slot, log.get(slot)));
        }
      }
      default -> {}
    }
  }

  /** Nobody else may fill a member's slot with a request, so a no-op needs no votes. */
  private void skipUnusedSlots() {
    for (; nextOwn < log.end(); nextOwn += node.members()) {
      choose(nextOwn, NOTHING);
    }
  }

  private void ask(int slot) {
    byte[] own = proposals.get(slot);
    if (own == null) {
      node.send(slot % node.members() + 1, frame(Kind.ASK, slot, NOTHING));
    } else {
      node.multicast(others, frame(Kind.PROPOSAL, slot, own));
    }
  }

  private void count(int voter, int slot) {
    if (!log.has(slot)) {
      Set<Integer> voters = votes.computeIfAbsent(slot, _ -> new HashSet<>(Set.of(node.id())));
      voters.add(voter);
      if (2 * voters.size() > node.members()) {
        votes.remove(slot);
        choose(slot, Objects.requireNonNull(proposals.remove(slot)));
      }
    }
  }

  private void choose(int slot, byte[] request) {
    node.multicast(others, frame(Kind.ENTRY, slot, request));
    log.put(slot, request);
  }

  @Override
  public void tick() {
    log.tick();
    if (++ticks % patienceTicks == 0) {
      node.multicast(others, frame(Kind.END, 0, log.end(), NOTHING));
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
