package io.quorate.host;

import io.quorate.paxos.Effect;
import io.quorate.paxos.Effects;
import io.quorate.paxos.Event;
import io.quorate.paxos.Replica;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.store.Recovered;
import java.io.IOException;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Steps one replica with what happens, and carries out what it asks for. */
final class ReplicaHost {

  /** Takes a message to another member. It may be lost, repeated, or overtaken by others. */
  interface Transport {
    void send(int to, Envelope message);
  }

  private static final long TICK_NS = 5_000_000;
  private static final int EFFECTS_MAX = 1_000;
  private static final int FAILURES_MAX = 3;

  private final ReplicaConfig config;
  private final Supplier<StateMachine> machines;
  private final RecordFile store;
  private final Transport transport;
  private final Consumer<Message> answers;
  private final BlockingQueue<Event> inbox = new LinkedBlockingQueue<>();
  private volatile boolean stopped;

  ReplicaHost(
      ReplicaConfig config,
      Supplier<StateMachine> machines,
      RecordFile store,
      Transport transport,
      Consumer<Message> answers) {
    this.config = config;
    this.machines = machines;
    this.store = store;
    this.transport = transport;
    this.answers = answers;
  }

  /** A message from another member, or a client's request; from any thread. */
  void take(Event event) {
    inbox.add(event);
  }

  void stop() {
    stopped = true;
  }

  /** Returns when it is stopped. */
  void run() throws IOException, InterruptedException {
    for (int failures = 1; !stopped; failures++) {
      try {
        live(store.read());
      } catch (RuntimeException e) {
        // apply has thrown, say. That replica is done for, and nothing of its last step was carried
        // out; the next one begins with what is stored. What fails every time is a bug.
        if (failures == FAILURES_MAX) {
          throw e;
        }
      }
    }
  }

  private void live(Recovered recovered) throws IOException, InterruptedException {
    int starts = recovered.incarnation() + 1;
    Replica replica =
        new Replica(config, starts, machines.get(), new SplittableRandom(), recovered);
    Effects effects = new Effects();
    replica.step(new Event.Booted(), effects);
    long nextTick = System.nanoTime();
    while (!stopped) {
      if (inbox.isEmpty() || effects.size() > EFFECTS_MAX) {
        store.write(effects); // First, and with one sync for all steps since the last.
        effects.forEach(effect -> carryOut(replica, effect));
        effects.clear();
      }
      Event event = inbox.poll(nextTick - System.nanoTime(), TimeUnit.NANOSECONDS);
      // After a pause the missed ticks come first, so that no lease looks younger than it is.
      for (long now = System.nanoTime(); now - nextTick >= 0; nextTick += TICK_NS) {
        replica.step(new Event.Ticked(), effects);
      }
      if (event != null) {
        replica.step(event, effects);
      }
    }
  }

  private void carryOut(Replica replica, Effect effect) {
    switch (effect) {
      case Effect.Send(int to, Message message) -> transport.send(to, replica.envelope(message));
      case Effect.Broadcast(Message message) ->
          replica.audience().forEach(to -> transport.send(to, replica.envelope(message)));
      case Effect.Answer(long _, Message message) -> answers.accept(message);
      case Effect.Store _ -> {} // Durable by now.
      case Effect.LeaderChanged _, Effect.Reconfigured _, Effect.MemoryLost _ -> {} // To be told.
      case Effect.Deliver _, Effect.Installed _, Effect.Restored _, Effect.Redelivered _ -> {
        // The state machine has had it. Whoever acts on deliveries by himself does so here.
      }
    }
  }
}
