package io.quorate.fabric.switchprogram;

import io.quorate.base.program.LogDisk;
import io.quorate.fabric.flow.Verdict;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.switchprogram.ProgramCounters.Reason;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.Routine;
import io.quorate.paxos.Value;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.Encoder;
import io.quorate.paxos.wire.EtherType;
import io.quorate.paxos.wire.InPlace;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The programs on-client, on-accept, on-learn and on-control: they read a frame, step the switch's
 * replica with it, and turn the effects into frames.
 *
 * <p>A CLIENT becomes an ACCEPT and an ACCEPT a LEARN in place, as the switch would do it: the
 * frame that came in is the one that goes out, once for each peer.
 */
public final class PaxosProcess implements MemberProgram {

  private Replica replica;
  private final ProgramHost host;
  private final ProgramCounters counters;
  private final @Nullable HostSide delivery;
  private final long ownMac;

  /** The recipients of a broadcast; {@code peerMacs} holds their addresses. */
  private List<Integer> audience = List.of();

  private long[] peerMacs = {};
  private final Effects effects = new Effects();

  /** Null in a volatile group. */
  private @Nullable Journal journal;

  private final DeliveryProgress progress;

  /**
   * @param registers record delivery progress
   * @param delivery sends ordered packets to the local hosts; null with state-machine delivery
   */
  PaxosProcess(
      Replica replica,
      ProgramHost host,
      ProgramCounters counters,
      Registers registers,
      @Nullable HostSide delivery) {
    this.replica = replica;
    this.progress = new DeliveryProgress(this::replica, host, registers, delivery);
    this.host = host;
    this.counters = counters;
    this.delivery = delivery;
    int group = replica.config().group();
    int self = replica.config().self();
    this.ownMac = Addressing.ofNode(group, self);
    if (delivery != null) {
      delivery.serve(replica.config().initial().isLearner(self));
    }
  }

  public Replica replica() {
    return replica;
  }

  /** Replaces the replica after a restart of its member. */
  void startAgain(Replica next) {
    replica = next;
    effects.clear();
  }

  /** Creates the journal that stores the replica's records. Call before the first step. */
  public void keepOn(LogDisk disk) {
    journal = new Journal(disk, delivery != null, effect -> carryOut(effect, null, null));
    if (delivery != null) {
      journal.trimAfter(delivery::secure);
    }
  }

  /**
   * Gives the packet log the deliveries from before the journal's last checkpoint, which it may
   * have lost in a power cut. Call before the boot.
   *
   * @param readers makes a replica from an older checkpoint and the records after it
   */
  public void repeatSuperseded(Function<Recovered, Replica> readers) {
    if (journal != null && delivery != null) {
      journal.takeSuperseded(records -> {
        Effects repeated = new Effects();
        readers.apply(records).step(new Event.Booted(), repeated);
        for (int i = 0; i < repeated.size(); i++) {
          if (repeated.get(i) instanceof Effect.Redelivered(Effect.Deliver before)) {
            progress.superseded(before);
          }
        }
      });
    }
  }

  /** True if the journal has deliveries that the packet log has dropped, and now has room for. */
  public boolean needsRestart() {
    return journal != null && delivery != null && delivery.needsDeliveriesAgain();
  }

  /** The replica's journal; null in a volatile group. */
  public @Nullable Journal journal() {
    return journal;
  }

  @Override
  public void stop() {
    if (journal != null) {
      journal.crash();
    }
  }

  @Override
  public long nextSlot() {
    return replica.nextSlot();
  }

  @Override
  public boolean isFull() {
    return journal != null && journal.isFull();
  }

  @Override
  public void step(Event event) {
    if (event instanceof Event.Booted) {
      progress.booted();
    }
    if (takesPart()) {
      replica.step(event, effects);
      carryOut(null, null);
    }
  }

  /** False if the log is full or damaged. */
  private boolean takesPart() {
    return journal == null || !journal.isOut();
  }

  @Override
  public Verdict run(Frame frame, Set<EtherType> expected) {
    switch (PaxosFrame.read(frame.bytes())) {
      case Decoded.Malformed malformed -> counters.count(Reason.MALFORMED_FRAME);
      case Decoded.Frame read -> {
        Envelope envelope = read.envelope();
        if (!expected.contains(EtherType.of(envelope.message()))) {
          counters.count(Reason.WRONG_PROGRAM);
        } else if (spoofsOperator(envelope.message())) {
          counters.count(Reason.NOT_A_CLIENTS);
        } else if (takesPart()) {
          host.received(envelope.sender(), envelope.message());
          replica.receive(envelope, effects);
          carryOut(frame, envelope.message());
        }
      }
    }
    return Verdict.STOP;
  }

  /** Proposes the value of a CLIENT frame, or for any other frame the requests that wait. */
  Verdict proposeAtOnce(Frame frame) {
    if (PaxosFrame.read(frame.bytes()) instanceof Decoded.Frame read
        && read.envelope().message() instanceof Message.Client client) {
      host.received(0, client);
      Routine.propose(replica, client.value(), effects);
      carryOut(frame, client);
    } else {
      Routine.propose(replica, null, effects);
      carryOut(null, null);
    }
    return Verdict.STOP;
  }

  /** True if the frame must wait for the packet log. Its sender repeats it. */
  public boolean isEarly(byte[] frame) {
    return isEarlySnapshot(frame)
        || (journal == null && delivery != null && delivery.holdsBack(Ethernet.type(frame)));
  }

  private boolean isEarlySnapshot(byte[] frame) {
    return delivery != null
        && Ethernet.type(frame) == EtherType.PIECE.code()
        && PaxosFrame.read(frame) instanceof Decoded.Frame read
        && read.envelope().message() instanceof Message.Piece piece
        && read.envelope().group() == replica.config().group()
        && read.envelope().clusterId() == replica.clusterId()
        && piece.snapshot().slot() > replica.nextSlot()
        && !delivery.maySkipTo(piece.snapshot().slot());
  }

  /** The operator works out of band, so a frame with its session id is spoofed. */
  private static boolean spoofsOperator(Message message) {
    return switch (message) {
      case Message.Client(Value value) -> value.session() == SessionId.OPERATOR;
      case Message.Read(Value query) -> query.session() == SessionId.OPERATOR;
      default -> false;
    };
  }

  /** Executes the step's effects in order, except those that the journal holds. */
  private void carryOut(@Nullable Frame source, @Nullable Message cause) {
    for (int i = 0; i < effects.size(); i++) {
      Effect effect = effects.get(i);
      if (journal == null || journal.pass(effect)) {
        carryOut(effect, source, cause);
      }
    }
    effects.clear();
    if (journal != null) {
      journal.sync();
    }
  }

  private void carryOut(Effect effect, @Nullable Frame source, @Nullable Message cause) {
    switch (effect) {
      case Effect.Store store -> throw new AssertionError("there is no journal for " + store);
      case Effect.Restored restored -> progress.restored(restored);
      case Effect.Redelivered redelivered -> progress.redelivered(redelivered.before());
      case Effect.Send send -> send(send.to(), send.message(), source, cause);
      case Effect.Broadcast broadcast -> broadcast(broadcast.message(), source, cause);
      case Effect.Answer answer -> answer(answer.session(), answer.message());
      case Effect.Deliver deliver -> progress.deliver(deliver);
      case Effect.Installed installed -> progress.install(installed);
      case Effect.MemoryLost lost -> host.memoryLost(lost.members());
      case Effect.Reconfigured reconfigured -> progress.reconfigured(reconfigured);
      case Effect.LeaderChanged change -> host.leaderChanged(change.leader(), change.ballot());
    }
  }

  private void send(int to, Message message, @Nullable Frame source, @Nullable Message cause) {
    host.sent(to, message);
    long mac = Addressing.ofNode(replica.config().group(), to);
    host.emit(frame(mac, message, source, cause));
  }

  private byte[] frame(long mac, Message message, @Nullable Frame source, @Nullable Message cause) {
    byte[] frame = source == null ? null : inPlace(message, source, cause);
    if (frame == null) {
      return PaxosFrame.of(mac, ownMac, replica.envelope(message));
    }
    Ethernet.setDestination(frame, mac);
    return frame;
  }

  /** Refreshes the broadcast addresses: all peers with a role in a configuration still in use. */
  private void findPeers() {
    List<Integer> now = replica.audience();
    if (!now.equals(audience)) {
      int group = replica.config().group();
      audience = now;
      peerMacs = now.stream().mapToLong(node -> Addressing.ofNode(group, node)).toArray();
    }
  }

  private void broadcast(Message message, @Nullable Frame source, @Nullable Message cause) {
    host.sent(0, message);
    findPeers();
    if (peerMacs.length == 0) {
      return;
    }
    byte[] frame = frame(peerMacs[0], message, source, cause);
    for (int i = 0; i < peerMacs.length; i++) {
      byte[] copy = i == peerMacs.length - 1 ? frame : frame.clone();
      Ethernet.setDestination(copy, peerMacs[i]);
      host.emit(copy);
    }
  }

  /** Rewrites the received frame into the message; returns null if the two do not correspond. */
  private byte @Nullable [] inPlace(Message message, Frame source, @Nullable Message cause) {
    if (message instanceof Message.Accept accept
        && cause instanceof Message.Client client
        && accept.value().equals(client.value())) {
      return clientToAccept(source, accept);
    }
    if (message instanceof Message.Learn learn
        && cause instanceof Message.Accept accept
        && learn.slot() == accept.slot()
        && learn.ballot().equals(accept.ballot())) {
      return acceptToLearn(source, learn);
    }
    return null;
  }

  private byte[] clientToAccept(Frame source, Message.Accept accept) {
    byte[] bytes = turn(source.bytes().clone(), EtherType.ACCEPT);
    InPlace.clientToAccept(
        bytes,
        Ethernet.HEADER_BYTES,
        replica.clusterId(),
        replica.config().self(),
        replica.incarnation(),
        accept.ballot(),
        accept.slot(),
        accept.lean());
    return bytes;
  }

  /** A LEARN reuses the header of its ACCEPT and drops the rest. */
  private byte[] acceptToLearn(Frame source, Message.Learn learn) {
    int end = Ethernet.HEADER_BYTES + Encoder.length(learn);
    byte[] bytes = turn(Arrays.copyOf(source.bytes(), end), EtherType.LEARN);
    InPlace.acceptToLearn(
        bytes,
        Ethernet.HEADER_BYTES,
        replica.config().self(),
        replica.incarnation(),
        learn.known());
    return bytes;
  }

  private byte[] turn(byte[] bytes, EtherType type) {
    Ethernet.setSource(bytes, ownMac);
    Ethernet.setType(bytes, type.code());
    return bytes;
  }

  /**
   * Sends a reply or refusal. A native client gets it at the MAC address in its session id. A UDP
   * client cannot read it and sees a refusal as packet loss; only EXPIRED is sent towards such a
   * client, for its ingress program to handle.
   */
  private void answer(long session, Message message) {
    if (delivery != null
        && SessionId.ipv4(session) == delivery.directory().fabric().service().ipv4()) {
      counters.count(Reason.REFUSED_TICK);
      return;
    }
    if (message instanceof Message.Refusal refusal) {
      counters.count(
          switch (refusal.reason()) {
            case NOT_LEADER -> Reason.REFUSED_NOT_LEADER;
            case BUSY -> Reason.REFUSED_BUSY;
            case STALE -> Reason.REFUSED_STALE;
            case TOO_LARGE -> Reason.REFUSED_TOO_LARGE;
            case EXPIRED -> Reason.REFUSED_EXPIRED;
            case READ_ABANDONED -> Reason.REFUSED_READ_ABANDONED;
            case CHANGING -> Reason.REFUSED_CHANGING;
            case UNFIT -> Reason.REFUSED_UNFIT;
          });
    }
    if (session == SessionId.OPERATOR) {
      host.operatorAnswered(message);
      return;
    }
    boolean forwarded = delivery == null || isExpired(message);
    if (forwarded) {
      host.sent(0, message);
      long clientMac =
          delivery == null
              ? SessionId.mac(session)
              : delivery.directory().mac(SessionId.ipv4(session));
      host.emit(PaxosFrame.of(clientMac, ownMac, replica.envelope(message)));
    }
  }

  private static boolean isExpired(Message message) {
    return message instanceof Message.Refusal refusal
        && refusal.reason() == Message.Refusal.Reason.EXPIRED;
  }
}
