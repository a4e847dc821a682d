package io.quorate.ovs.xdp;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.fastpath.FastPath;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.fabric.plan.Addressing;
import io.quorate.fabric.plan.Programs;
import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.fabric.switchprogram.ReplicaFactory;
import io.quorate.fabric.switchprogram.VlanTag;
import io.quorate.paxos.Effect;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import io.quorate.paxos.wire.Decoded;
import io.quorate.paxos.wire.EtherType;
import java.util.ArrayDeque;
import java.util.List;

/** Replicas, each behind a {@link TwinProgram}, and one queue of frames between them. */
final class TwinGroup {

  final ArrayDeque<byte[]> wire = new ArrayDeque<>();
  final List<Member> members;

  TwinGroup(Fabric fabric, KernelProgram kernel) {
    members =
        fabric.group().members().stream().map(name -> new Member(fabric, name, kernel)).toList();
    members.forEach(each -> each.step(new Event.Booted()));
    settle();
  }

  /** The replicas repeat their journals only when no frame is left. */
  void settle() {
    do {
      while (!wire.isEmpty()) {
        deliver(wire.remove());
      }
      members.forEach(each -> each.fast.catchUp());
      members.forEach(each -> each.fast.renew());
    } while (!wire.isEmpty());
  }

  /** True if the program has taken the frame. */
  boolean deliver(byte[] frame) {
    return members.get(Addressing.nodeOf(Ethernet.destination(frame)) - 1).receive(frame);
  }

  final class Member implements FastPath.Driver {
    final Replica replica;
    final TwinProgram program;
    final FastPath fast;

    Member(Fabric fabric, String name, KernelProgram kernel) {
      replica =
          new ReplicaFactory(fabric, 0, new SeededRandom(1)).start(name, 1, Recovered.NOTHING);
      program = new TwinProgram(kernel);
      fast = new FastPath(fabric, replica, program, this);
    }

    private boolean receive(byte[] frame) {
      int tag =
          switch (EtherType.of(Ethernet.type(frame))) {
            case CLIENT -> Programs.ON_CLIENT;
            case ACCEPT -> Programs.ON_ACCEPT;
            case LEARN -> Programs.ON_LEARN;
            case null, default -> Programs.ON_CONTROL;
          };
      byte[] answer = program.run(VlanTag.tagged(frame, tag));
      if (answer == null) {
        fast.beforeFrame(tag, tag, frame);
        repeat(tag, frame);
      } else {
        send(answer);
      }
      return answer != null;
    }

    @Override
    public long nowNs() {
      return 0;
    }

    @Override
    public void repeat(int switchProgram, byte[] frame) {
      if (PaxosFrame.read(frame) instanceof Decoded.Frame read) {
        step(new Event.Received(read.envelope()));
      }
    }

    private void step(Event event) {
      for (Effect effect : replica.step(event)) {
        switch (effect) {
          case Effect.Send send -> emit(send.to(), send.message());
          case Effect.Broadcast all -> replica.audience().forEach(to -> emit(to, all.message()));
          case Effect.Deliver delivery -> fast.delivered(delivery.value());
          default -> {}
        }
      }
    }

    private void emit(int to, Message message) {
      long own = Addressing.ofNode(1, replica.config().self());
      byte[] frame = PaxosFrame.of(Addressing.ofNode(1, to), own, replica.envelope(message));
      if (!fast.takes(frame)) {
        send(frame);
      }
    }

    @Override
    public void send(byte[] frame) {
      wire.add(frame);
    }
  }
}
