package io.quorate.paxos.cluster;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.Decoder;
import io.quorate.paxos.wire.Encoder;
import io.quorate.paxos.wire.EtherType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Replicas that were made elsewhere, of whatever group, on links that lose nothing. Their disks are
 * quick, and nobody watches them.
 */
public final class Peers {

  private record Sent(int to, Envelope envelope) {}

  private final Map<Integer, Replica> replicas = new TreeMap<>();
  private final Deque<Sent> inFlight = new ArrayDeque<>();
  private final Map<Long, Message> answers = new HashMap<>();
  private final Map<Integer, List<StoreRecord>> stores = new HashMap<>();
  private Runnable afterStep = () -> {};

  /** Boots them all. */
  public Peers(Collection<Replica> members) {
    members.forEach(each -> replicas.put(each.config().self(), each));
    replicas.values().forEach(each -> step(each, new Event.Booted()));
  }

  public void step(Replica replica, Event event) {
    carryOut(replica, replica.step(event));
    afterStep.run();
  }

  /** Sets what runs after each step of any replica. */
  public void afterStep(Runnable action) {
    afterStep = action;
  }

  /** All that the node has stored. */
  public List<StoreRecord> stored(int node) {
    return stores.computeIfAbsent(node, _ -> new ArrayList<>());
  }

  public void carryOut(Replica replica, Iterable<Effect> effects) {
    for (Effect effect : effects) {
      switch (effect) {
        case Effect.Store(StoreRecord record) -> stored(replica.config().self()).add(record);
        case Effect.Send(int to, Message message) -> send(to, replica.envelope(message));
        case Effect.Broadcast(Message message) ->
            replica.audience().forEach(to -> send(to, replica.envelope(message)));
        case Effect.Answer(long _, Message.Reply reply) ->
            answers.put(reply.result().sequence(), reply);
        default -> {}
      }
    }
  }

  /** Puts a message in flight; whoever does not run does not get it. */
  public void send(int to, Envelope envelope) {
    if (replicas.containsKey(to)) {
      byte[] bytes = Encoder.encode(envelope);
      Decoded decoded =
          Decoder.decode(EtherType.of(envelope.message()).code(), bytes, 0, bytes.length);
      inFlight.add(new Sent(to, ((Decoded.Frame) decoded).envelope()));
    }
  }

  /** So many ticks on all, with all messages delivered in between. */
  public void go(int ticks) {
    for (int tick = 0; tick < ticks; tick++) {
      replicas.values().forEach(each -> step(each, new Event.Ticked()));
      while (!inFlight.isEmpty()) {
        deliverNext();
      }
    }
  }

  /** Delivers the messages that are in flight now, but not those that they cause. */
  public void hop() {
    for (int left = inFlight.size(); left > 0; left--) {
      deliverNext();
    }
  }

  private void deliverNext() {
    Sent next = inFlight.remove();
    step(replica(next.to()), new Event.Received(next.envelope()));
  }

  /** The member joins those who run, or takes the place of an earlier self. */
  public void start(Replica member) {
    replicas.put(member.config().self(), member);
    step(member, new Event.Booted());
  }

  public void stop(int node) {
    replicas.remove(node);
  }

  public Replica replica(int node) {
    Replica found = replicas.get(node);
    if (found == null) {
      throw new AssertionError("node " + node + " does not run");
    }
    return found;
  }

  /** Whoever leads; there must be somebody. */
  public Replica leader() {
    return replicas.values().stream()
        .filter(Replica::isLeader)
        .findFirst()
        .orElseThrow(() -> new AssertionError("nobody leads"));
  }

  /** Has whoever leads order a request, and gives what its client is told; none if it is not. */
  public String ask(long session, long sequence, String text) {
    answers.remove(sequence);
    step(leader(), new Event.Proposed(Notation.value(session, sequence, text)));
    for (int tick = 0; tick < 50 && !answers.containsKey(sequence); tick++) {
      go(1);
    }
    Message answer = answers.get(sequence);
    return answer instanceof Message.Reply(Value result)
        ? new String(result.bytes(), StandardCharsets.UTF_8)
        : "none";
  }

  /** All that run. */
  public List<Replica> all() {
    return List.copyOf(replicas.values());
  }
}
