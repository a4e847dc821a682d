package io.quorate.node;

import io.quorate.node.backups.BackupJob;
import io.quorate.node.commands.Command;
import io.quorate.node.commands.GroupOperation;
import io.quorate.node.commands.Request;
import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.Formats;
import io.quorate.node.engine.GroupHost;
import io.quorate.node.engine.NodeEngine;
import io.quorate.node.membership.Roster;
import io.quorate.node.peers.PeerAddress;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A replicated state machine, as one of its members sees it. Thread-safe; no method blocks.
 *
 * <p>Every request works at any member, and its future ends by a deadline in one of three ways:
 * with the answer, with a {@link RefusedException} or with an {@link UnknownOutcomeException}.
 * Futures complete on the node's event loop, so attach slow work with the {@code ...Async} methods.
 * Arrays are copied in both directions.
 */
public final class Group {

  /** The longest command or question: 2 MiB. */
  public static final int COMMAND_BYTES_MAX = Formats.COMMAND_BYTES_MAX;

  private final NodeEngine engine;
  private final GroupHost host;
  private final NodeConfig config;

  Group(NodeEngine engine, GroupHost host) {
    this.engine = engine;
    this.host = host;
    this.config = engine.context().config();
  }

  public String name() {
    return host.name().text();
  }

  /**
   * Declares that the group is new, and completes when it exists at this node. Each founder with
   * {@linkplain NodeConfig#autoCreate auto-create} off needs this once. Call it when an operator
   * asks, and not at every start: founders that have lost their disks would create a second group.
   */
  public CompletableFuture<Void> create() {
    return change(new GroupOperation.Create(), config.changeTimeout());
  }

  /**
   * Has every member apply a command once, and returns the result when a majority has the command
   * on disk. Commands that one thread proposes at one node are applied in that order.
   */
  public CompletableFuture<byte[]> propose(byte[] command) {
    return propose(command, config.requestTimeout());
  }

  /** As {@link #propose(byte[])}, with its own deadline. */
  public CompletableFuture<byte[]> propose(byte[] command, Duration timeout) {
    return submit(new Command.Apply(copy(command)), command.length, timeout);
  }

  /**
   * Asks again, at any member, for a command whose outcome was unknown. The group returns the
   * result if it has executed the command, and otherwise executes it now. A retry is never refused:
   * if it fails, the outcome is still unknown.
   *
   * @param id from {@link UnknownOutcomeException#requestId}
   * @param command the same bytes as the first time
   */
  public CompletableFuture<byte[]> retry(RequestId id, byte[] command) {
    return submit(
        new Command.Retry(Objects.requireNonNull(id), copy(command)),
        command.length,
        config.requestTimeout());
  }

  /**
   * At the leader, returns its term for {@link #proposeInTerm}, once its machine has every command
   * of earlier terms. Elsewhere it is refused with {@code NOT_LEADER}. A term ends when another
   * leader writes to the log, if only by this call, and later terms have higher numbers. Needs
   * format 3.
   */
  public CompletableFuture<Long> claimTerm() {
    return submit(new Command.Claim(0), 0, config.requestTimeout())
        .thenApply(term -> new ByteReader(term).getLong());
  }

  /**
   * As {@link #propose(byte[])}, but the command is applied only if the term has not ended by its
   * place in the log; otherwise it is refused with {@code NOT_LEADER}. Use it for what a leader has
   * decided from its own memory or timers. An unknown outcome has no request id.
   *
   * @param term from {@link #claimTerm}
   */
  public CompletableFuture<byte[]> proposeInTerm(long term, byte[] command) {
    return submit(
            new Command.ApplyInTerm(term, copy(command)), command.length, config.requestTimeout())
        .thenApply(result -> Arrays.copyOfRange(result, 1, result.length));
  }

  /**
   * Completes when this member's machine has every command that was answered anywhere before this
   * call. It costs as much as a {@link #read}, and writes nothing.
   */
  public CompletableFuture<Void> barrier() {
    return change(new GroupOperation.Barrier(), config.requestTimeout());
  }

  /** A linearizable query: it sees every command that was answered anywhere before this call. */
  public CompletableFuture<byte[]> read(byte[] question) {
    return read(question, config.requestTimeout());
  }

  /** As {@link #read(byte[])}, with its own deadline. */
  public CompletableFuture<byte[]> read(byte[] question, Duration timeout) {
    return submit(new GroupOperation.Read(copy(question), false), question.length, timeout);
  }

  /** Queries this member's state, which may be old. It needs neither a leader nor a majority. */
  public CompletableFuture<byte[]> readLocal(byte[] question) {
    return submit(
        new GroupOperation.Read(copy(question), true), question.length, config.requestTimeout());
  }

  /**
   * Adds a voter, gives a voter a new address, or promotes a learner. Completes when that node has
   * joined the group, has caught up and votes. After an unknown outcome the group keeps waiting for
   * the node, until it is {@linkplain #remove removed}.
   *
   * <p>A group's sole founder refuses this if, after losing its disk, it would not find the group
   * again: it and its peers must be a majority of the voters, or it must have {@linkplain
   * NodeConfig#autoCreate auto-create} off.
   *
   * @param address {@code host:port}
   * @throws IllegalArgumentException if the id is not 1 to 65535, or the address is malformed
   */
  public CompletableFuture<Void> add(int id, String address) {
    return add(id, address, false);
  }

  /**
   * Adds a member that does not vote until it is {@linkplain #promote promoted}, or gives such a
   * learner a new address. A learner applies every command and takes requests, but counts in no
   * majority. Completes when the group has accepted it, even if its node is not running yet.
   *
   * <p>Refused for a node that votes, and while a member does not support format 3.
   *
   * @param address {@code host:port}
   * @throws IllegalArgumentException if the id is not 1 to 65535, or the address is malformed
   */
  public CompletableFuture<Void> addLearner(int id, String address) {
    return add(id, address, true);
  }

  private CompletableFuture<Void> add(int id, String address, boolean asLearner) {
    PeerAddress parsed = PeerAddress.parse(address, 0);
    return change(new Command.Add(Roster.requireId(id), parsed, asLearner), config.changeTimeout());
  }

  /**
   * Makes a learner a voter, and completes when it has caught up and votes. After an unknown
   * outcome the group keeps waiting for it. A sole founder may refuse this, as it does {@link
   * #add}.
   */
  public CompletableFuture<Void> promote(int id) {
    return change(new Command.Promote(Roster.requireId(id)), config.changeTimeout());
  }

  /**
   * Removes a member, and completes when its node may be switched off. The group delays a removal
   * that would leave it without a running majority; {@link #add} withdraws it.
   */
  public CompletableFuture<Void> remove(int id) {
    return change(new Command.Remove(Roster.requireId(id)), config.changeTimeout());
  }

  /**
   * Adds a member and then removes another, running or not. A failure leaves the first step done.
   */
  public CompletableFuture<Void> replace(int oldId, int newId, String address) {
    return Roster.requireId(oldId) == newId
        ? add(newId, address)
        : add(newId, address).thenCompose(_ -> remove(oldId));
  }

  /** Makes a voter the leader. Requests wait for the hand-over, and none fails because of it. */
  public CompletableFuture<Void> transferLeadership(int id) {
    return change(
        new GroupOperation.TransferLeadership(Roster.requireId(id)), config.requestTimeout());
  }

  /** Writes a snapshot of this member now. The node also does that by itself as the log grows. */
  public CompletableFuture<Void> snapshot() {
    return change(new GroupOperation.Snapshot(), config.changeTimeout());
  }

  /**
   * Writes a {@link Backup} that has every command answered anywhere before this call. It needs a
   * majority, and takes a {@link #snapshot}; commands go on meanwhile. Another thread then writes
   * and flushes the stream, without a deadline, and leaves it open. After a failure, discard what
   * was written.
   */
  public CompletableFuture<Backup> backup(OutputStream out) {
    BackupJob job = new BackupJob(Objects.requireNonNull(out));
    return barrier()
        .thenCompose(_ -> snapshot())
        .thenCompose(_ -> change(new GroupOperation.WriteBackup(job), NodeConfig.TIMEOUT_MAX))
        .thenApply(_ -> job.result());
  }

  public GroupStatus status() {
    return host.status().current();
  }

  /**
   * Calls the listener with the current status and with each later one. All listeners of a node
   * share one thread, which is not the event loop, so they may wait for requests.
   */
  public void onChange(Consumer<GroupStatus> listener) {
    var _ = listen(listener);
  }

  /** As {@link #onChange}, for a listener that can be removed. */
  public Registration listen(Consumer<GroupStatus> listener) {
    return host.status().addListener(Objects.requireNonNull(listener));
  }

  /**
   * Calls the listener with the slot below which this member has applied everything: at once, and
   * whenever commands or an installed snapshot have raised it. A slow listener skips to the latest
   * slot. It runs on the thread of {@link #onChange}, while the machine goes on.
   */
  public Registration onApplied(LongConsumer listener) {
    return host.status().addAppliedListener(Objects.requireNonNull(listener));
  }

  /** This member's view in detail. It needs no majority, but the group must exist at this node. */
  public CompletableFuture<GroupReport> report() {
    AtomicReference<GroupReport> result = new AtomicReference<>();
    return submit(new GroupOperation.Report(result), 0, config.requestTimeout())
        .thenApply(_ -> Objects.requireNonNull(result.get()));
  }

  /** An array that is too long will be refused, and is not worth a copy. */
  private static byte[] copy(byte[] bytes) {
    return bytes.length > COMMAND_BYTES_MAX ? bytes : bytes.clone();
  }

  private CompletableFuture<Void> change(GroupOperation operation, Duration timeout) {
    return submit(operation, 0, timeout).thenAccept(_ -> {});
  }

  private CompletableFuture<byte[]> submit(GroupOperation operation, int bytes, Duration timeout) {
    long timeoutNs = NodeConfig.requireTimeout("the timeout", timeout, 0).toNanos();
    Request request = host.requests().create(operation, bytes, timeoutNs);
    if (!request.isDone()) {
      engine.submit(host, request);
    }
    return request.future();
  }
}
