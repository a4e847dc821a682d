package io.quorate.store.service;

import com.google.protobuf.UnknownFieldSet;
import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import io.quorate.store.machine.Cluster;
import io.quorate.store.machine.CommandParts;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.proto.Member;
import io.quorate.store.status.Code;
import io.quorate.store.status.EtcdError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * Proposes commands as {@link CommandParts}, one command and one part at a time. Thread-safe.
 *
 * <p>An older version would skip such a command, and so get other keys. Members therefore announce
 * that they know parts, in a field of their entry that etcd's message lacks and that older versions
 * store unchanged.
 */
final class LongCommands {

  private static final int KNOWS_PARTS = 1000;

  /** Callers that have given up no longer count against the budget of clients. */
  private static final long WAITING_BYTES_MAX = Runtime.getRuntime().maxMemory() / 16;

  private final int self;
  private final Group group;
  private final StoreMachine machine;
  private CompletableFuture<?> last = CompletableFuture.completedFuture(null);
  private long waitingBytes;

  LongCommands(int self, Group group, StoreMachine machine) {
    this.self = self;
    this.group = group;
    this.machine = machine;
  }

  /** A member's entry as it is published. */
  static Member announcing(Member member) {
    UnknownFieldSet.Field yes = UnknownFieldSet.Field.newBuilder().addVarint(1).build();
    return member.toBuilder()
        .setUnknownFields(UnknownFieldSet.newBuilder().addField(KNOWS_PARTS, yes).build())
        .build();
  }

  /** A member's entry as clients see it. */
  static Member plain(Member published) {
    return published.toBuilder().setUnknownFields(UnknownFieldSet.getDefaultInstance()).build();
  }

  /** A present member that last ran a version without parts. */
  static Optional<Member> outdated(GroupStatus status, Cluster cluster) {
    return Stream.concat(status.voters().stream(), status.learners().stream())
        .flatMap(id -> cluster.member(id).stream())
        .filter(member -> !member.getUnknownFields().hasField(KNOWS_PARTS))
        .findFirst();
  }

  /** Gives the machine's result, or fails with a status or as a proposal does. */
  synchronized CompletableFuture<byte[]> propose(Origin from, byte[] command) {
    if (waitingBytes + command.length > WAITING_BYTES_MAX) {
      return CompletableFuture.failedFuture(EtcdError.TOO_MANY_REQUESTS.exception());
    }
    int length = command.length;
    waitingBytes += length;
    CompletableFuture<byte[]> result = last.thenCompose(_ -> from.ifWaiting(() -> begin(command)));
    last = result.handle((_, _) -> release(length));
    return result;
  }

  private synchronized long release(int length) {
    waitingBytes -= length;
    return waitingBytes;
  }

  private CompletableFuture<byte[]> begin(byte[] command) {
    outdated(group.status(), machine.cluster())
        .ifPresent(member -> {
          throw Code.FAILED_PRECONDITION.with(
              "a write of more than 2 MiB needs a newer version at the member " + member.getName());
        });
    return sendFrom(0, ThreadLocalRandom.current().nextLong(), command);
  }

  private CompletableFuture<byte[]> sendFrom(int offset, long id, byte[] command) {
    int next = offset + CommandParts.PART_BYTES;
    return group
        .propose(CommandParts.encode(self, id, command, offset))
        .thenCompose(result ->
            next < command.length && result[0] == Code.OK.number()
                ? sendFrom(next, id, command)
                : CompletableFuture.completedFuture(result));
  }
}
