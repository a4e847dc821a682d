package io.quorate.simulations.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.Message;
import io.netty.util.concurrent.EventExecutor;
import io.quorate.node.Group;
import io.quorate.sim.nodes.NodeProgram;
import io.quorate.sim.nodes.SimulatedLoop;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.Member;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.rpc.Reply;
import io.quorate.store.service.Backend;
import io.quorate.store.service.Origin;
import io.quorate.store.service.Services;
import io.quorate.store.service.StoreLimits;
import io.quorate.store.status.EtcdError;
import io.quorate.store.status.StatusException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The services of one member, as they ship, on the loop of a simulated process. */
final class StoreProcess implements NodeProgram.Server {
  private static final StoreLimits LIMITS = new StoreLimits(0, 128, 100);

  /** Other errors leave the outcome unknown. */
  private static final List<String> DEFINITE_ERRORS =
      Stream.of(
              EtcdError.COMPACTED,
              EtcdError.FUTURE_REVISION,
              EtcdError.LEASE_NOT_FOUND,
              EtcdError.LEASE_EXISTS)
          .map(EtcdError::message)
          .toList();

  final SimulatedLoop loop;
  final Services services;

  /** The loop as Netty's, with timers as fast as the store's clock. */
  final EventExecutor executor;

  private final SpecifiedLog log;

  StoreProcess(int id, StoreMachine machine, Group group, SimulatedLoop loop, SpecifiedLog log) {
    this.loop = loop;
    this.log = log;
    this.executor =
        (EventExecutor)
            Proxy.newProxyInstance(
                StoreProcess.class.getClassLoader(),
                new Class<?>[] {EventExecutor.class},
                this::callExecutor);
    this.services = Services.of(new Backend(id, machine, group, LIMITS), loop, Duration.ofHours(1));
    services.start(Member.newBuilder().setID(id).build(), executor);
  }

  @SuppressWarnings("ReferenceEquality") // An executor is a key by its identity.
  private @Nullable Object callExecutor(Object self, Method method, Object[] arguments) {
    return switch (method.getName()) {
      case "inEventLoop" -> true;
      case "hashCode" -> 0;
      case "equals" -> self == arguments[0];
      default -> {
        schedule(method.getName(), (Runnable) arguments[0], arguments);
        yield null;
      }
    };
  }

  private void schedule(String method, Runnable task, Object[] arguments) {
    switch (method) {
      case "execute" -> loop.execute(task);
      case "schedule" -> loop.schedule(task, delayNs(arguments));
      case "scheduleWithFixedDelay" -> repeat(task, delayNs(arguments));
      default -> throw new UnsupportedOperationException(method);
    }
  }

  private static long delayNs(Object[] arguments) {
    TimeUnit unit = (TimeUnit) arguments[arguments.length - 1];
    return unit.toNanos((Long) arguments[arguments.length - 2]) / StoreClient.CLOCK_SPEED;
  }

  private void repeat(Runnable task, long delayNs) {
    loop.schedule(
        () -> {
          task.run();
          repeat(task, delayNs);
        },
        delayNs);
  }

  @Override
  public CompletableFuture<byte[]> serve(byte[] request, long deadlineNs) {
    StoreCommand command = StoreRequest.parse(new String(request, UTF_8)).command();
    CompletableFuture<byte[]> answer =
        call(new Origin(log.caller(), loop), command)
            .thenApply(AnswerText::of)
            .exceptionally(StoreProcess::definiteError)
            .thenApply(text -> text.getBytes(UTF_8));
    loop.after(deadlineNs, () -> answer.completeExceptionally(new TimeoutException("timed out")));
    return answer;
  }

  private CompletableFuture<? extends Message> call(Origin from, StoreCommand command) {
    return switch (command.getKindCase()) {
      case RANGE -> services.kv().range(from, command.getRange()).thenApply(StoreProcess::whole);
      case PUT -> services.kv().put(from, command.getPut());
      case DELETE_RANGE -> services.kv().delete(from, command.getDeleteRange());
      case TXN -> services.kv().txn(from, command.getTxn());
      case COMPACT -> services.kv().compact(from, command.getCompact());
      case LEASE_GRANT -> services.leases().grant(from, command.getLeaseGrant());
      case LEASE_KEEP_ALIVE -> services.leases().keepAlive(from, command.getLeaseKeepAlive());
      case LEASE_REVOKE -> services.leases().revoke(from, command.getLeaseRevoke());
      default -> throw new IllegalArgumentException("no client sends " + command.getKindCase());
    };
  }

  private static Message whole(Reply reply) {
    RangeResponse.Builder response = ((RangeResponse) reply.head()).toBuilder();
    reply.items().forEach(each -> response.addKvs((KeyValue) each));
    return response.build();
  }

  /** A failure that is no status is a bug, and becomes an answer that no model accepts. */
  private static String definiteError(Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    if (!(cause instanceof StatusException status)) {
      return AnswerText.error(String.valueOf(cause));
    }
    if (DEFINITE_ERRORS.contains(status.getMessage())) {
      return AnswerText.error(status.getMessage());
    }
    throw status;
  }
}
