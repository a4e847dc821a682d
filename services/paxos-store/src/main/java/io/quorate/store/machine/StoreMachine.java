package io.quorate.store.machine;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.quorate.node.Stamp;
import io.quorate.node.StampedStateMachine;
import io.quorate.node.StreamingStateMachine;
import io.quorate.store.access.Access;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.KeyVersion;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.machine.Leases.Lease;
import io.quorate.store.proto.AlarmMember;
import io.quorate.store.proto.AlarmRequest;
import io.quorate.store.proto.AlarmResponse;
import io.quorate.store.proto.AlarmType;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.LeaseGrantRequest;
import io.quorate.store.proto.LeaseId;
import io.quorate.store.proto.LeaseLeasesResponse;
import io.quorate.store.proto.LeaseResponse;
import io.quorate.store.proto.LeaseTimeToLiveRequest;
import io.quorate.store.proto.Member;
import io.quorate.store.proto.MemberAddResponse;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import io.quorate.store.status.StatusException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/**
 * Keys, leases and users, changed by {@code StoreCommand}s and answering with {@link Results}.
 *
 * <p>Leases are renewed through the log and end by its time. So they end alike on all members, a
 * deposed leader can neither renew nor revoke one, and a new leader does not start them afresh.
 */
public final class StoreMachine implements StreamingStateMachine, StampedStateMachine {

  static final long TTL_SECONDS_MIN = 2;
  static final long TTL_SECONDS_MAX = 9_000_000_000L;

  /** So that the end of a lease cannot overflow, whatever time a command brings. */
  private static final long TIME_MS_MAX = Long.MAX_VALUE / 2;

  /** The rest wait for the next command, so that many leases ending together stall nobody. */
  private static final int EXPIRIES_PER_COMMAND = 2_000;

  /** Thousands of commands may share a slot, whose results are all in memory at once. */
  private static final int RESULT_BYTES_MAX = 4 << 10;

  private final CompactedHistory compactedHistory = new CompactedHistory(this::storedBytes);
  private volatile ObjLongConsumer<Message> largeAnswers = (_, _) -> {};
  private volatile Consumer<Keyspace> beforeCompaction = _ -> {};
  private Leases leases = new Leases();
  private CommandParts parts = new CommandParts(List.of());
  private long timeMs;
  private volatile Keyspace keys = Keyspace.EMPTY;
  private volatile Access access = Access.DISABLED;
  private volatile Cluster cluster = Cluster.NEW;
  private volatile long untilNextExpiryMs = Long.MAX_VALUE;

  /**
   * Names who is given each keyspace that is about to be compacted, so that watches which are only
   * a moment behind can still read it. It must not block. Any thread may call this.
   */
  public void beforeCompaction(Consumer<Keyspace> listener) {
    beforeCompaction = listener;
  }

  /**
   * Names who is given the large answers to commands that have a ticket. The result of such a
   * command only says that its answer is elsewhere. It must not block. Any thread may call this.
   */
  public void onLargeAnswer(ObjLongConsumer<Message> receiver) {
    largeAnswers = receiver;
  }

  public CompactedHistory compactedHistory() {
    return compactedHistory;
  }

  /** The keys after the last command. Any thread may call this. */
  public Keyspace keys() {
    return keys;
  }

  /** As {@link #keys}. Read it after them, so that it is no older. */
  public Access access() {
    return access;
  }

  /** As {@link #keys}. */
  public Cluster cluster() {
    return cluster;
  }

  /**
   * How long after the last command a lease ends; {@link Long#MAX_VALUE} if there is none. Any
   * thread may call this.
   */
  public long untilNextExpiryMs() {
    return untilNextExpiryMs;
  }

  /** For a host whose log has no time: each command brings its own. */
  @Override
  public byte[] apply(byte[] command) {
    return applyWhole(command, timeMs, parsed -> execute(parsed, parsed.getTimeMs()));
  }

  @Override
  public byte[] apply(byte[] command, Stamp stamp) {
    return applyWhole(command, stamp.timeMs(), parsed -> execute(parsed, stamp.timeMs()));
  }

  private byte[] applyWhole(byte[] entry, long nowMs, Function<StoreCommand, Message> action) {
    try {
      byte[] command = CommandParts.isPart(entry) ? parts.add(entry, nowMs) : entry;
      return command == null ? Results.of(done()) : answer(command, action);
    } catch (StatusException e) {
      return Results.of(e);
    }
  }

  @Override
  public byte[] query(byte[] question) {
    return answer(question, parsed -> read(authorized(parsed)));
  }

  private byte[] answer(byte[] bytes, Function<StoreCommand, Message> action) {
    try {
      StoreCommand command = Nesting.decode(bytes);
      Message answer = action.apply(command);
      if (command.getTicket() == 0 || answer.getSerializedSize() <= RESULT_BYTES_MAX) {
        return Results.of(answer);
      }
      largeAnswers.accept(answer, command.getTicket());
      return Results.of(EtcdError.ANSWER_LOST.exception());
    } catch (InvalidProtocolBufferException _) {
      return Results.of(
          Code.INVALID_ARGUMENT.with("the command is malformed or nested too deeply"));
    } catch (StatusException e) {
      return Results.of(e);
    }
  }

  private Message execute(StoreCommand command, long nowMs) {
    timeMs = Math.clamp(nowMs, Math.min(timeMs, TIME_MS_MAX), TIME_MS_MAX);
    expireLeases();
    parts.dropAbandoned(timeMs);
    try {
      return write(authorized(command));
    } finally {
      noteNextExpiry();
    }
  }

  private StoreCommand authorized(StoreCommand command) {
    access.rightsOf(command.getCaller()).check(command, leases::keysOf);
    return command;
  }

  private Message write(StoreCommand command) {
    long quota = command.getQuotaBytes();
    return switch (command.getKindCase()) {
      case PUT -> commit(quota, txn -> txn.put(command.getPut()));
      case DELETE_RANGE -> commit(quota, txn -> txn.delete(command.getDeleteRange()));
      case TXN -> commit(quota, txn -> txn.txn(command.getTxn()));
      case COMPACT -> compact(command.getCompact().getRevision());
      case LEASE_GRANT -> grant(command.getLeaseGrant(), quota);
      case LEASE_REVOKE -> revoke(command.getLeaseRevoke().getID());
      case LEASE_KEEP_ALIVE -> keepAlive(command.getLeaseKeepAlive().getID());
      case TICK -> done();
      case ACCESS -> change(access.with(command.getAccess()));
      case ALARM -> alarm(command.getAlarm());
      case PUBLISH_MEMBER -> change(cluster.with(command.getPublishMember()));
      case RESERVE_MEMBER_ID -> reserveMemberId(command.getReserveMemberId());
      case RANGE, LEASE_TIME_TO_LIVE, LEASE_LIST, KIND_NOT_SET -> read(command);
    };
  }

  private Message read(StoreCommand command) {
    return switch (command.getKindCase()) {
      case RANGE -> new Transaction(keys, leases::exists).range(command.getRange());
      case TXN -> Transaction.read(keys, command.getTxn());
      case LEASE_TIME_TO_LIVE -> timeToLive(command.getLeaseTimeToLive());
      case LEASE_LIST -> listLeases();
      default -> throw Code.UNIMPLEMENTED.with("the command is unknown, or is not a read");
    };
  }

  private Message done() {
    return EmptyResponse.newBuilder().setHeader(Results.header(keys)).build();
  }

  private Message change(Access next) {
    access = next;
    return done();
  }

  private Message change(Cluster next) {
    cluster = next;
    return done();
  }

  /** Answers with the alarm, if it is active now or was before. */
  private Message alarm(AlarmRequest request) {
    AlarmMember alarm = Cluster.alarmOf(request);
    boolean wasActive = cluster.alarms().contains(alarm);
    cluster = cluster.with(request);
    AlarmResponse.Builder response = AlarmResponse.newBuilder().setHeader(Results.header(keys));
    return (wasActive || cluster.alarms().contains(alarm) ? response.addAlarms(alarm) : response)
        .build();
  }

  private Message reserveMemberId(long above) {
    cluster = cluster.withIdAbove(above);
    return MemberAddResponse.newBuilder()
        .setMember(Member.newBuilder().setID(cluster.state().getHighestMemberId()))
        .build();
  }

  private Message commit(long quota, Function<Transaction, Message> operations) {
    if (cluster.isActivated(AlarmType.CORRUPT)) {
      throw EtcdError.CORRUPT.exception();
    }
    Keyspace before = keys;
    Transaction transaction = new Transaction(before, leases::exists);
    Message response = operations.apply(transaction);
    Keyspace after = transaction.keys();
    if (transaction.hasPut()) {
      requireRoom(after.bytes() + leases.bytes(), quota);
    }
    if (!leases.all().isEmpty()) {
      for (KeyVersion change : after.changes(before.revision() + 1, after.revision())) {
        leases.move(after.replacedBy(change), change);
      }
    }
    keys = after;
    return response;
  }

  /** Deletes and compactions need no room, so they are the way back from a full store. */
  private void requireRoom(long bytes, long quota) {
    boolean isFull = quota > 0 && bytes > quota;
    cluster = cluster.withFull(isFull);
    if (isFull || cluster.isActivated(AlarmType.NOSPACE)) {
      throw EtcdError.NO_SPACE.exception();
    }
  }

  private Message compact(long revision) {
    if (revision <= keys.compacted()) {
      throw EtcdError.COMPACTED.exception();
    }
    if (revision > keys.revision()) {
      throw EtcdError.FUTURE_REVISION.exception();
    }
    beforeCompaction.accept(keys);
    Keyspace before = keys;
    keys = before.compact(revision);
    compactedHistory.drop(before.bytes() + before.wastedBytes() - storedBytes());
    return change(cluster.withFull(false));
  }

  private long storedBytes() {
    Keyspace now = keys;
    return now.bytes() + now.wastedBytes();
  }

  private Message grant(LeaseGrantRequest request, long quota) {
    if (request.getID() == 0) {
      throw EtcdError.LEASE_NOT_FOUND.exception();
    }
    if (request.getTTL() > TTL_SECONDS_MAX) {
      throw EtcdError.LEASE_TTL_TOO_LARGE.exception();
    }
    if (leases.exists(request.getID())) {
      throw EtcdError.LEASE_EXISTS.exception();
    }
    requireRoom(keys.bytes() + leases.bytes() + Leases.LEASE_BYTES, quota);
    return start(request.getID(), Math.max(request.getTTL(), TTL_SECONDS_MIN));
  }

  private Message keepAlive(long id) {
    Lease lease = leases.find(id);
    return lease == null ? about(id).build() : start(id, lease.ttlSeconds());
  }

  private Message start(long id, long ttlSeconds) {
    leases.put(new Lease(id, ttlSeconds, timeMs + ttlSeconds * 1000));
    return about(id).setTTL(ttlSeconds).build();
  }

  private LeaseResponse.Builder about(long id) {
    return LeaseResponse.newBuilder().setHeader(Results.header(keys)).setID(id);
  }

  private Message revoke(long id) {
    if (!leases.exists(id)) {
      throw EtcdError.LEASE_NOT_FOUND.exception();
    }
    Keyspace before = keys;
    List<KeyVersion> attached =
        leases.keysOf(id).stream().map(key -> Objects.requireNonNull(before.get(key))).toList();
    leases.remove(id);
    keys = before.delete(attached, before.revision() + 1);
    return done();
  }

  /** Times are whole milliseconds, so a lease lasts one more to be sure of its full time. */
  private void expireLeases() {
    for (int i = 0; i < EXPIRIES_PER_COMMAND; i++) {
      Lease next = leases.next();
      if (next == null || next.endMs() >= timeMs) {
        return;
      }
      revoke(next.id());
    }
  }

  private void noteNextExpiry() {
    Lease next = leases.next();
    untilNextExpiryMs = next == null ? Long.MAX_VALUE : Math.max(0, next.endMs() + 1 - timeMs);
  }

  private Message timeToLive(LeaseTimeToLiveRequest request) {
    LeaseResponse.Builder response = about(request.getID());
    Lease lease = leases.find(request.getID());
    if (lease == null) {
      return response.setTTL(-1).build();
    }
    if (request.getKeys()) {
      leases
          .keysOf(lease.id())
          .forEach(key -> response.addKeys(UnsafeByteOperations.unsafeWrap(key)));
    }
    return response
        .setTTL(Math.max(0, lease.endMs() - timeMs) / 1000)
        .setGrantedTTL(lease.ttlSeconds())
        .build();
  }

  private Message listLeases() {
    LeaseLeasesResponse.Builder response = LeaseLeasesResponse.newBuilder();
    leases.all().forEach(lease -> response.addLeases(LeaseId.newBuilder().setID(lease.id())));
    return response.setHeader(Results.header(keys)).build();
  }

  @Override
  public long digest() {
    Keyspace now = keys;
    long ofKeys =
        KeyVersion.mix(KeyVersion.mix(now.digest(now.revision()), now.revision()), now.compacted());
    int ofRest =
        Arrays.hashCode(
            access.state().toByteString().concat(cluster.state().toByteString()).toByteArray());
    return parts.digest(
        KeyVersion.mix(KeyVersion.mix(KeyVersion.mix(ofKeys, leases.digest()), timeMs), ofRest));
  }

  @Override
  public View freeze() {
    return compactedHistory.guard(image());
  }

  StoreImage image() {
    return new StoreImage(timeMs, access, cluster, List.copyOf(leases.all()), keys, parts.begun());
  }

  @Override
  public void restore(InputStream in) throws IOException {
    if (!compactedHistory.allowsSecondState()) {
      unload();
    }
    restore(StoreImage.read(in));
  }

  private void unload() {
    compactedHistory.drop(storedBytes());
    Keyspace before = keys;
    keys = before.unloaded();
    leases = new Leases();
    beforeCompaction.accept(before);
  }

  void restore(StoreImage image) {
    leases = new Leases();
    image.leases().forEach(leases::put);
    if (!image.leases().isEmpty()) {
      for (KeyVersion version : image.keys().range(KeyRange.ALL, image.keys().revision())) {
        leases.move(null, version);
      }
    }
    compactedHistory.drop(storedBytes());
    parts = new CommandParts(image.parts());
    timeMs = image.timeMs();
    access = image.access();
    cluster = image.cluster();
    keys = image.keys();
    noteNextExpiry();
  }
}
