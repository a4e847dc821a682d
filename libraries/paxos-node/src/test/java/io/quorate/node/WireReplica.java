package io.quorate.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.KeyValueMachine;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.LogReader;
import io.quorate.paxos.store.RecordCodec;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.store.StoreRecord;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.Decoder;
import io.quorate.paxos.wire.Encoder;
import io.quorate.paxos.wire.EtherType;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Hosts a replica through the API of commit e45452b7, so that it runs with either build's core. */
public final class WireReplica implements WireMember {

  private static final int SALT = 1;
  private static final int CLUSTER_ID = 7;

  private final List<Sent> sent = new ArrayList<>();
  private final ByteArrayOutputStream log;
  private final Replica replica;

  /**
   * Starts a member of a group of three.
   *
   * @param log what a durable member reads and appends to
   * @param isLean must be false with the release
   */
  public WireReplica(
      int node, int incarnation, boolean isDurable, boolean isLean, ByteArrayOutputStream log) {
    this.log = log;
    ReplicaConfig config = isDurable ? ReplicaConfig.durable(node, 3) : ReplicaConfig.of(node, 3);
    if (isDurable && incarnation == 1) {
      store(Bootstrap.newGroup(config, CLUSTER_ID));
    }
    Recovered found = ((LogReader.Intact) LogReader.read(0, log.toByteArray(), SALT)).recovered();
    replica =
        new Replica(
            isLean ? config.withLeanVotes(true) : config,
            incarnation,
            new KeyValueMachine(),
            new SplittableRandom(10L * incarnation + node),
            found);
    step(new Event.Booted());
  }

  @Override
  public void receive(Sent frame) {
    Decoded decoded = Decoder.decode(frame.etherType(), frame.bytes(), 0, frame.bytes().length);
    step(new Event.Received(((Decoded.Frame) decoded).envelope()));
  }

  @Override
  public void tick() {
    step(new Event.Ticked());
  }

  @Override
  public void propose(long sequence) {
    step(new Event.Proposed(Value.of(1, sequence, ("put k " + sequence).getBytes(US_ASCII))));
  }

  private void step(Event event) {
    for (Effect effect : replica.step(event)) {
      switch (effect) {
        case Effect.Store(StoreRecord record) -> store(record);
        case Effect.Send(int to, Message message) -> send(to, message);
        case Effect.Broadcast(Message message) ->
            replica.audience().forEach(to -> send(to, message));
        default -> {}
      }
    }
  }

  private void store(StoreRecord record) {
    log.writeBytes(RecordCodec.encode(record, log.size(), SALT));
  }

  private void send(int to, Message message) {
    sent.add(new Sent(to, EtherType.of(message).code(), Encoder.encode(replica.envelope(message))));
  }

  @Override
  public List<Sent> takeSent() {
    List<Sent> taken = List.copyOf(sent);
    sent.clear();
    return taken;
  }

  @Override
  public boolean isLeader() {
    return replica.isLeader();
  }

  @Override
  public long nextSlot() {
    return replica.nextSlot();
  }

  @Override
  public long stateDigest() {
    return replica.stateDigest();
  }
}
