package io.quorate.host;

import io.quorate.paxos.Bootstrap;
import io.quorate.paxos.Event;
import io.quorate.paxos.ReplicaConfig;
import io.quorate.paxos.Value;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.paxos.message.Envelope;
import io.quorate.paxos.message.Message;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A group of three in one program, and a client. */
class ThreeReplicas {

  private static final int MEMBERS = 3;

  private final Path folder;
  private final Supplier<StateMachine> machines;
  private final Map<Integer, ReplicaHost> hosts = new ConcurrentHashMap<>();
  private final BlockingQueue<Message> answers = new LinkedBlockingQueue<>();
  private final long session = new SplittableRandom().nextLong();
  private long sequence;
  private int leader = 1;

  /** Prints three numbers, at first 1, 2 and 3; the leader stops after the first. */
  public static void main(String... arguments) throws IOException, InterruptedException {
    Path folder = Path.of(arguments[0]);
    ThreeReplicas group = new ThreeReplicas(folder, Tickets::new);
    if (Files.notExists(folder)) {
      group.create();
    }
    for (int node = 1; node <= MEMBERS; node++) {
      group.start(node);
    }
    System.out.println(group.ask("next"));
    group.stop(group.leader);
    System.out.println(group.ask("next"));
    System.out.println(group.ask("next"));
    group.hosts.values().forEach(ReplicaHost::stop);
  }

  ThreeReplicas(Path folder, Supplier<StateMachine> machines) {
    this.folder = folder;
    this.machines = machines;
  }

  /** Once, when there is to be a group; not when a program finds its files gone. */
  void create() throws IOException {
    Files.createDirectories(folder);
    int clusterId = Bootstrap.newClusterId(new SecureRandom());
    for (int node = 1; node <= MEMBERS; node++) {
      new RecordFile(file(node), Bootstrap.newGroup(config(node), clusterId)).close();
    }
  }

  /** The same for all members, but for their own number. */
  ReplicaConfig config(int node) {
    return ReplicaConfig.durable(node, MEMBERS);
  }

  private Path file(int node) {
    return folder.resolve("replica-" + node);
  }

  /** Starts a member, with what its file has; a thread runs it until it is stopped. */
  Thread start(int node) throws IOException {
    ReplicaConfig config = config(node);
    RecordFile store = new RecordFile(file(node), Bootstrap.existingGroup(config));
    ReplicaHost host = new ReplicaHost(config, machines, store, this::send, answers::add);
    hosts.put(node, host);
    return Thread.ofPlatform()
        .name("replica-" + node)
        .start(() -> {
          try (store) {
            host.run();
          } catch (IOException | InterruptedException | RuntimeException e) {
            System.err.println("replica " + node + " has stopped: " + e);
          }
        });
  }

  /** The transport: all are in one program. */
  void send(int to, Envelope message) {
    give(to, new Event.Received(message));
  }

  final void give(int node, Event event) {
    ReplicaHost host = hosts.get(node);
    if (host != null) {
      host.take(event);
    }
  }

  void stop(int node) {
    ReplicaHost host = hosts.remove(node);
    if (host != null) {
      host.stop();
    }
  }

  /** Has a command executed, once, however often it must be asked for. */
  String ask(String command) throws InterruptedException {
    Value value = Value.of(session, ++sequence, command.getBytes(StandardCharsets.UTF_8));
    while (true) {
      give(leader, new Event.Proposed(value));
      switch (answers.poll(200, TimeUnit.MILLISECONDS)) {
        case Message.Reply(Value result) when result.sequence() == sequence -> {
          return new String(result.bytes(), StandardCharsets.UTF_8);
        }
        case Message.Refusal refusal when isFinal(refusal) -> {
          sequence = Math.max(sequence, refusal.horizon());
          throw new IllegalStateException(refusal.reason() + "; it may have been executed");
        }
        case Message.Refusal refusal when refusal.leader() != 0 -> leader = refusal.leader();
        case null, default -> leader = leader % MEMBERS + 1;
      }
      Thread.sleep(5); // Whoever was refused asks again a little later.
    }
  }

  /** True if asking again would not help. After EXPIRED, the session goes on above the horizon. */
  private boolean isFinal(Message.Refusal refusal) {
    return refusal.sequence() == sequence
        && switch (refusal.reason()) {
          case EXPIRED, STALE, TOO_LARGE -> true;
          default -> false;
        };
  }
}
