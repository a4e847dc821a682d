package io.quorate.operations.agent;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import io.quorate.fabric.machines.MachineReport;
import io.quorate.fabric.machines.Part;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.machine.AgentRequest;
import io.quorate.operations.machine.MachineKeys;
import io.quorate.operations.machine.MachineRequest;
import io.quorate.ovs.switchprocess.PeerRequest;
import io.quorate.trunk.PeerListener;
import io.quorate.trunk.PeerStats;
import io.quorate.trunk.Receiver;
import io.quorate.trunk.SendResult;
import io.quorate.trunk.Trunk;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerConfig;
import io.quorate.trunk.config.TrunkConfig;
import io.quorate.trunk.socket.ControlSocket;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An agent's connections to those of the other machines. Thread-safe. */
final class Peers implements AutoCloseable {
  /** What arrives. Only {@link #execute} may block, unless its request is a ping. */
  interface Listener {
    void heard(String machine, MachineReport report);

    /** A connection has begun or ended. */
    void changed();

    void apply(PeerRequest request);

    /** The message of an exception is the refusal. */
    Record execute(MachineRequest request);
  }

  private static final int REPORTS = 1;
  private static final int CHANGES = 2;
  private static final int CALLS = 3;
  private static final int RETURNS = 4;

  private record Call(long id, String request) {}

  /** {@code text} is the answer, or the reason for the refusal. */
  private record Return(long id, boolean refused, String text) {}

  private record Pending(
      int peer, long sentNs, CompletableFuture<AgentRequest.Relay.Answer> answer) {}

  private final Machines machines;
  private final Listener listener;
  private final Trunk trunk;
  private final ExecutorService workers =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("request").factory());
  private final Map<Long, Pending> pending = new ConcurrentHashMap<>();

  /** An answer for an earlier life of this agent must match no call. */
  private final AtomicLong ids = new AtomicLong(new SecureRandom().nextLong());

  /**
   * Takes the control port; nothing arrives before {@link #start}. Without keys there is no TLS.
   */
  Peers(
      String fabric,
      Part part,
      @Nullable MachineKeys keys,
      Listener listener,
      Consumer<String> logger) {
    this.machines = part.machines();
    this.listener = listener;
    TrunkConfig config =
        TrunkConfig.of(id(part.name()), address(part.machine()))
            .withPeers(
                machines.all().stream()
                    .map(each -> PeerConfig.of(id(each.name()), address(each)))
                    .toList())
            .withCluster(fabric)
            .withTls(keys == null ? null : keys.tls())
            .withInsecure(keys == null);
    this.trunk =
        Trunk.builder(config)
            .application("machines", 1, 1)
            .warnings(logger)
            .listener(new Connections())
            .bind(
                REPORTS,
                reading(
                    (peer, text) -> listener.heard(name(peer), parse(MachineReport.class, text))))
            .bind(
                CHANGES,
                reading(
                    (_, text) -> listener.apply(ControlSocket.request(PeerRequest.class, text))))
            .bind(CALLS, reading((peer, text) -> called(peer, parse(Call.class, text))))
            .bind(RETURNS, reading((_, text) -> returned(parse(Return.class, text))))
            .build();
  }

  void start() {
    trunk.start();
  }

  private int id(String machine) {
    return MachineKeys.trunkId(machines, machine);
  }

  private String name(int id) {
    return machines.names().get(id - 1);
  }

  private Address address(Machine of) {
    return new Address(of.address(), machines.controlPort());
  }

  private static <T extends Record> T parse(Class<T> type, String text) {
    return JsonRecords.of(type, JsonText.object(text));
  }

  private static Receiver reading(BiConsumer<Integer, String> reader) {
    return message -> {
      try {
        reader.accept(message.peer(), new String(message.toByteArray(), StandardCharsets.UTF_8));
      } catch (IllegalArgumentException | ArithmeticException e) {
        message.refuse("a malformed message: " + e.getMessage());
      }
    };
  }

  private SendResult send(int peer, int endpoint, String text) {
    return trunk.send(peer, endpoint, endpoint, text.getBytes(StandardCharsets.UTF_8));
  }

  /** The machines that are not connected, each with the reason. */
  Map<String, String> silences() {
    Map<String, String> silences = new LinkedHashMap<>();
    trunk.stats().peers().stream()
        .filter(each -> !each.up())
        .forEach(each -> silences.put(name(each.id()), each.downReason()));
    return silences;
  }

  /** Reports are repeated, so one that is lost does not matter. */
  void announce(MachineReport report) {
    String text = JsonText.write(report);
    trunk.stats().peers().stream()
        .filter(PeerStats::up)
        .forEach(each -> send(each.id(), REPORTS, text));
  }

  /** Nor does a lost change. */
  void pass(PeerRequest request) {
    machines
        .running(request.switchName())
        .ifPresent(each -> send(id(each.name()), CHANGES, ControlSocket.text(request)));
  }

  /** Waits for the answer, or for the end of the connection. Throws if the request is refused. */
  AgentRequest.Relay.Answer call(String machine, String request) {
    int peer = id(machines.named(machine).name());
    long id = ids.incrementAndGet();
    Pending call = new Pending(peer, System.nanoTime(), new CompletableFuture<>());
    pending.put(id, call);
    if (peer == trunk.id()) {
      returned(answer(id, ControlSocket.request(MachineRequest.class, request)));
    } else if (send(peer, CALLS, JsonText.write(new Call(id, request))) != SendResult.QUEUED) {
      abandon(id, silences().getOrDefault(machine, "its connection is congested"));
    }
    try {
      return call.answer().join();
    } catch (CompletionException e) {
      throw new OperationFailure(
          machine + ": " + Objects.requireNonNull(e.getCause()).getMessage(), e);
    }
  }

  /** A ping measures the clock, so it waits for no other thread. */
  private void called(int peer, Call call) {
    MachineRequest request;
    try {
      request = ControlSocket.request(MachineRequest.class, call.request());
    } catch (IllegalArgumentException | ArithmeticException e) {
      send(
          peer,
          RETURNS,
          JsonText.write(new Return(call.id(), true, String.valueOf(e.getMessage()))));
      return;
    }
    Executor where = request instanceof MachineRequest.Ping ? Runnable::run : workers;
    where.execute(() -> send(peer, RETURNS, JsonText.write(answer(call.id(), request))));
  }

  private Return answer(long id, MachineRequest request) {
    try {
      return new Return(id, false, JsonText.write(listener.execute(request)));
    } catch (RuntimeException e) {
      return new Return(id, true, String.valueOf(e.getMessage()));
    }
  }

  private void returned(Return result) {
    Pending call = pending.remove(result.id());
    if (call != null && result.refused()) {
      call.answer().completeExceptionally(new OperationFailure(result.text()));
    } else if (call != null) {
      call.answer()
          .complete(
              new AgentRequest.Relay.Answer("", result.text(), call.sentNs(), System.nanoTime()));
    }
  }

  private void abandon(long id, String reason) {
    Pending call = pending.remove(id);
    if (call != null) {
      call.answer()
          .complete(
              new AgentRequest.Relay.Answer(
                  reason.isEmpty() ? "not connected yet" : reason, "", 0, 0));
    }
  }

  private final class Connections implements PeerListener {
    @Override
    public void up(int peer, int applicationVersion) {
      listener.changed();
    }

    @Override
    public void down(int peer, String reason) {
      pending.forEach((id, call) -> {
        if (call.peer() == peer) {
          abandon(id, reason);
        }
      });
      listener.changed();
    }
  }

  /** Answers the requests that have begun. */
  @Override
  public void close() {
    workers.close();
    trunk.close();
  }
}
