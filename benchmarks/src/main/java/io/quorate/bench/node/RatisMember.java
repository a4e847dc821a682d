package io.quorate.bench.node;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;

/** Apache Ratis over gRPC. Commands enter the server directly, without a client connection. */
final class RatisMember implements Member {

  private static final RaftGroupId GROUP = RaftGroupId.valueOf(new UUID(0, 1));

  private final ClientId client = ClientId.randomId();
  private final AtomicLong calls = new AtomicLong();
  private final RaftServer server;
  private final RaftServer.Division division;

  RatisMember(Setup setup, boolean tuned) throws IOException {
    RaftProperties properties = properties(setup);
    if (tuned) {
      tune(properties);
    }
    List<RaftPeer> peers =
        IntStream.rangeClosed(1, 3)
            .mapToObj(
                id -> RaftPeer.newBuilder().setId(peer(id)).setAddress(setup.address(id)).build())
            .toList();
    server =
        RaftServer.newBuilder()
            .setServerId(peer(setup.id()))
            .setGroup(RaftGroup.valueOf(GROUP, peers))
            .setProperties(properties)
            .setStateMachine(new Counter())
            .setOption(RaftStorage.StartupOption.FORMAT)
            .build();
    server.start();
    division = server.getDivision(GROUP);
  }

  private static RaftProperties properties(Setup setup) {
    RaftProperties properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(setup.folder().toFile()));
    GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
    GrpcConfigKeys.Server.setPort(properties, setup.ports().get(setup.id() - 1));
    // Neither a saturated machine nor the pause between two rounds should count as a failure.
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_SECOND);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_SECOND.multiply(2));
    RaftServerConfigKeys.setCloseThreshold(properties, TimeDuration.ONE_DAY);
    return properties;
  }

  /** Less waiting, locking and bookkeeping; every acknowledged entry is still synced. */
  private static void tune(RaftProperties properties) {
    RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
    RaftServerConfigKeys.Log.setForceSyncNum(properties, 4096);
    RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
    RaftServerConfigKeys.Log.setReadLockEnabled(properties, false);
    RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ONE_SECOND);
    RaftServerConfigKeys.ThreadPool.setClientCached(properties, false);
    RaftServerConfigKeys.ThreadPool.setClientSize(properties, 1);
    GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 2);
  }

  private static RaftPeerId peer(int id) {
    return RaftPeerId.valueOf("n" + id);
  }

  @Override
  public CompletableFuture<?> submit(byte[] command) {
    RaftClientRequest request =
        RaftClientRequest.newBuilder()
            .setClientId(client)
            .setServerId(server.getId())
            .setGroupId(GROUP)
            .setCallId(calls.incrementAndGet())
            .setMessage(Message.valueOf(UnsafeByteOperations.unsafeWrap(command)))
            .setType(RaftClientRequest.writeRequestType())
            .build();
    try {
      return server
          .submitClientRequestAsync(request)
          .thenAccept(reply -> {
            if (!reply.isSuccess()) {
              throw new IllegalStateException(reply.getException());
            }
          });
    } catch (IOException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  @Override
  public boolean isLeader() {
    return division.getInfo().isLeaderReady();
  }

  @Override
  public void handOver() throws IOException {
    var _ =
        server.transferLeadershipAsync(
            new TransferLeadershipRequest(
                client, server.getId(), GROUP, calls.incrementAndGet(), peer(1), 3_000));
  }

  private static final class Counter extends BaseStateMachine {
    private long count;

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
      var entry = transaction.getLogEntry();
      updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
      byte[] result = ByteBuffer.allocate(Long.BYTES).putLong(++count).array();
      return CompletableFuture.completedFuture(
          Message.valueOf(UnsafeByteOperations.unsafeWrap(result)));
    }
  }
}
