package io.quorate.store.service;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.quorate.node.Group;
import io.quorate.node.GroupReport;
import io.quorate.node.Node;
import io.quorate.node.RefusedException;
import io.quorate.store.access.Access;
import io.quorate.store.access.Rights;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.machine.Nesting;
import io.quorate.store.machine.Results;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.proto.EmptyRequest;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import io.quorate.store.status.StatusException;
import io.quorate.store.transfer.StoreContents;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * This node's member of the store's group, in the terms of the services. Thread-safe. Its futures
 * fail with etcd's errors, and complete on the executor that is given, never on the node's loop.
 */
public final class Backend {

  /** The group's name in its nodes. */
  public static final String GROUP = StoreContents.GROUP;

  private static final CompletableFuture<?> READY = CompletableFuture.completedFuture(null);

  private final StoreLimits limits;
  private final StoreMachine machine;
  private final Group group;
  private final StopGuard stopGuard;
  private final LargeAnswers largeAnswers;
  private final LongCommands longCommands;
  private final List<Consumer<Keyspace>> compactionListeners = new CopyOnWriteArrayList<>();
  private final LongAdder failedCommands = new LongAdder();
  private final CompletableFuture<String> failure = new CompletableFuture<>();

  private volatile boolean isWaiting;

  /** The header without its revision. */
  private volatile ResponseHeader identity;

  /** Joins the group, and returns when the machine has what is on this node's disk. */
  public Backend(Node node, StoreLimits limits) {
    this(node, new StoreMachine(), limits);
  }

  private Backend(Node node, StoreMachine machine, StoreLimits limits) {
    this(
        node.id(),
        machine,
        node.join(GROUP, machine),
        limits,
        new LargeAnswers(
            ThreadLocalRandom.current().nextLong(), Runtime.getRuntime().maxMemory() / 32));
  }

  /** For a member that has joined already. All its answers are results of the log. */
  public Backend(int id, StoreMachine machine, Group group, StoreLimits limits) {
    this(id, machine, group, limits, new LargeAnswers(0, 0));
  }

  private Backend(
      int id, StoreMachine machine, Group group, StoreLimits limits, LargeAnswers largeAnswers) {
    this.largeAnswers = largeAnswers;
    machine.onLargeAnswer(largeAnswers::offer);
    this.limits = limits;
    this.identity = ResponseHeader.newBuilder().setMemberId(id).build();
    this.machine = machine;
    this.group = group;
    this.longCommands = new LongCommands(id, group, machine);
    machine.beforeCompaction(keys -> compactionListeners.forEach(each -> each.accept(keys)));
    group.onChange(_ -> refreshIdentity());
    this.stopGuard = new StopGuard(group, failure);
  }

  private void refreshIdentity() {
    var _ = group.report().thenAccept(this::setIdentity).exceptionally(this::noteFailure);
  }

  private @Nullable Void noteFailure(Throwable thrown) {
    if (thrown.getCause() instanceof RefusedException refusal
        && refusal.reason() == RefusedException.Reason.FAILED) {
      failure.complete(refusal.getMessage());
    }
    return null;
  }

  /** Completes with the reason if the disk or the machine fails. */
  public CompletableFuture<String> failure() {
    return failure;
  }

  private void setIdentity(GroupReport report) {
    identity =
        identity.toBuilder()
            .setClusterId(Integer.toUnsignedLong(report.clusterId()))
            .setRaftTerm(report.ballot().round())
            .build();
  }

  public Group group() {
    return group;
  }

  public StoreLimits limits() {
    return limits;
  }

  public StoreMachine machine() {
    return machine;
  }

  /** Those that are told, on the node's loop, of each keyspace that is about to be compacted. */
  List<Consumer<Keyspace>> compactionListeners() {
    return compactionListeners;
  }

  public StopGuard stopGuard() {
    return stopGuard;
  }

  public boolean hasLeader() {
    return !isWaiting && group.status().leader() != 0;
  }

  /** While it waits, the member answers as one without a leader. */
  void setWaiting(boolean isWaiting) {
    this.isWaiting = isWaiting;
  }

  private <T> CompletableFuture<T> unlessWaiting(Supplier<CompletableFuture<T>> request) {
    return isWaiting
        ? CompletableFuture.failedFuture(EtcdError.NO_LEADER.exception())
        : request.get();
  }

  /** For the only member: waits until it has made itself the leader, or has failed to in time. */
  public void awaitLeadership() {
    group
        .barrier()
        .thenCompose(_ -> group.report())
        .thenAccept(this::setIdentity)
        .exceptionally(_ -> null)
        .join();
  }

  public ResponseHeader header(long revision) {
    return identity.toBuilder().setRevision(revision).build();
  }

  /** Completes the header of one of the machine's responses, which has only the revision. */
  @SuppressWarnings("unchecked") // A builder builds the type that made it.
  <R extends Message> R withIdentity(R response) {
    FieldDescriptor field = response.getDescriptorForType().findFieldByNumber(1);
    long revision = ((ResponseHeader) response.getField(field)).getRevision();
    return (R) response.toBuilder().setField(field, header(revision)).build();
  }

  /** With this member's current revision. */
  ResponseHeader header() {
    return header(machine.keys().revision());
  }

  Access access() {
    return machine.access();
  }

  /** By what this member has applied, which may be old. */
  Rights rightsOf(Origin from) {
    return access().rightsOf(from.caller());
  }

  /** The current users and roles, if the caller has the role {@code root} by them. */
  CompletableFuture<Access> asRoot(Origin from) {
    return keys(from, false)
        .thenApply(_ -> {
          Access access = access();
          access.rightsOf(from.caller()).requireRoot();
          return access;
        });
  }

  /** Runs a command through the log, and gives its response, whose type the prototype has. */
  <R extends Message> CompletableFuture<R> propose(
      Origin from, StoreCommand.Builder command, R prototype) {
    long ticket = largeAnswers.ticketFor(command);
    byte[] bytes = encode(from, command.setQuotaBytes(quotaBytes()).setTicket(ticket));
    if (bytes.length > requestBytesMax(from)) {
      throw EtcdError.REQUEST_TOO_LARGE.exception();
    }
    CompletableFuture<?> ready = readyFor(from, command);
    if (ready.isDone() && !ready.isCompletedExceptionally()) {
      return response(from, ticket, () -> log(from, bytes), prototype);
    }
    return ready.thenComposeAsync(
        _ -> from.ifWaiting(() -> response(from, ticket, () -> log(from, bytes), prototype)),
        from.executor());
  }

  /** A low limit for clients must not stop the member's own commands. */
  private int requestBytesMax(Origin from) {
    return from.caller().getIsLocal()
        ? Math.max(limits.requestBytes(), StoreLimits.USUAL_REQUEST_BYTES)
        : limits.requestBytes();
  }

  private CompletableFuture<byte[]> log(Origin from, byte[] command) {
    CompletableFuture<byte[]> result =
        command.length <= Group.COMMAND_BYTES_MAX
            ? group.propose(command)
            : longCommands.propose(from, command);
    var _ =
        result.whenComplete((_, thrown) -> {
          if (thrown != null) {
            failedCommands.increment();
          }
        });
    return result;
  }

  long failedCommands() {
    return failedCommands.sum();
  }

  /** How versions are counted must not change, so what long keys waste comes off the limit. */
  private long quotaBytes() {
    long limit = limits.memoryBytes();
    return limit == 0 ? 0 : Math.max(1, limit - machine.keys().wastedBytes());
  }

  private CompletableFuture<?> readyFor(Origin from, StoreCommand.Builder command) {
    if (!isIdentified(from)) {
      // A stranger's command is kept off the disks, unless this member has only been behind.
      return keys(from, false).thenApply(_ -> rightsOf(from));
    }
    return command.hasPut() || command.hasTxn() ? machine.compactedHistory().roomToGrow() : READY;
  }

  private boolean isIdentified(Origin from) {
    try {
      var _ = rightsOf(from);
      return true;
    } catch (StatusException _) {
      return false;
    }
  }

  /** Logs the time, after all that this thread has proposed. */
  CompletableFuture<EmptyResponse> tick(Executor executor) {
    StoreCommand.Builder tick =
        StoreCommand.newBuilder().setTick(EmptyRequest.getDefaultInstance());
    return propose(Origin.local(executor), tick, EmptyResponse.getDefaultInstance());
  }

  /** Asks the machine a linearizable question, for what is not in its keyspace. */
  <R extends Message> CompletableFuture<R> query(
      Origin from, StoreCommand.Builder question, R prototype) {
    long ticket = largeAnswers.ticketFor(question);
    byte[] bytes = encode(from, question.setTicket(ticket));
    return response(from, ticket, () -> group.read(bytes), prototype);
  }

  private static byte[] encode(Origin from, StoreCommand.Builder command) {
    return Nesting.encode(command.setCaller(from.caller()).build());
  }

  private <R extends Message> CompletableFuture<R> response(
      Origin from, long ticket, Supplier<CompletableFuture<byte[]>> request, R prototype) {
    largeAnswers.expect(ticket);
    return unlessWaiting(request)
        .handleAsync(
            (result, failure) -> {
              R large = largeAnswers.take(ticket, prototype);
              if (failure != null) {
                throw status(failure);
              }
              return withIdentity(large != null ? large : Results.read(result, prototype));
            },
            from.executor());
  }

  /**
   * The keys, with every write that was answered anywhere before this call; or, if an old state
   * will do, at once. The caller's rights are not checked.
   */
  CompletableFuture<Keyspace> keys(Origin from, boolean mayBeOld) {
    if (mayBeOld) {
      stopGuard.requireRunning();
      return CompletableFuture.completedFuture(machine.keys());
    }
    return await(from, unlessWaiting(group::barrier)).thenApply(_ -> machine.keys());
  }

  /** Moves a request of the group to the caller's executor, and gives it etcd's errors. */
  <T> CompletableFuture<T> await(Origin from, CompletableFuture<T> request) {
    return request.handleAsync(
        (result, failure) -> {
          if (failure != null) {
            throw status(failure);
          }
          return result;
        },
        from.executor());
  }

  /** etcd's error for a request that the group has failed. */
  StatusException status(Throwable failure) {
    if (failure instanceof CompletionException && failure.getCause() != null) {
      return status(failure.getCause());
    }
    if (failure instanceof StatusException status) {
      return status;
    }
    if (!(failure instanceof RefusedException refusal)) {
      return EtcdError.TIMED_OUT.exception();
    }
    return switch (refusal.reason()) {
      case TOO_LARGE -> EtcdError.REQUEST_TOO_LARGE.exception();
      case QUEUE_FULL -> EtcdError.TOO_MANY_REQUESTS.exception();
      case TIMED_OUT -> (hasLeader() ? EtcdError.TIMED_OUT : EtcdError.NO_LEADER).exception();
      case NOT_A_MEMBER, CLOSED, FAILED -> EtcdError.STOPPED.exception();
      default -> Code.FAILED_PRECONDITION.with(String.valueOf(refusal.getMessage()));
    };
  }
}
