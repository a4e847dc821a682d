package io.quorate.bench.node;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Iterator;
import com.alipay.sofa.jraft.Node;
import com.alipay.sofa.jraft.RaftGroupService;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.StateMachineAdapter;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.rpc.RaftRpcServerFactory;
import com.alipay.sofa.jraft.rpc.RpcServer;
import com.alipay.sofa.jraft.rpc.impl.BoltRpcServer;
import com.alipay.sofa.jraft.util.RpcFactoryHelper;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** SOFAJRaft over Bolt, with its log in RocksDB. */
final class JRaftMember implements Member {

  private final List<PeerId> peers;
  private final Node node;

  JRaftMember(Setup setup, boolean tuned) {
    System.setProperty("logging.path", setup.folder().toString());
    // Our protobuf is newer than its generated code, and would format a warning for each message.
    System.setProperty("com.google.protobuf.use_unsafe_pre22_gencode", "true");
    peers =
        IntStream.rangeClosed(1, 3).mapToObj(id -> PeerId.parsePeer(setup.address(id))).toList();
    NodeOptions options = new NodeOptions();
    options.setFsm(new Counter());
    options.setInitialConf(new Configuration(peers));
    options.setLogUri(setup.folder().resolve("log").toString());
    options.setRaftMetaUri(setup.folder().resolve("meta").toString());
    options.getRaftOptions().setSync(true);
    if (tuned) {
      tune(options.getRaftOptions());
    }
    PeerId self = peers.get(setup.id() - 1);
    node = new RaftGroupService("bench", self, options, loopbackServer(self)).start();
  }

  /** The server of {@link RaftRpcServerFactory} would listen on all interfaces. */
  private static RpcServer loopbackServer(PeerId self) {
    RpcFactoryHelper.rpcFactory().ensurePipeline();
    RpcServer server =
        new BoltRpcServer(
            new com.alipay.remoting.rpc.RpcServer(self.getIp(), self.getPort(), true));
    RaftRpcServerFactory.addRaftRequestProcessors(server);
    return server;
  }

  /** Larger batches, and no statistics in RocksDB. */
  private static void tune(RaftOptions options) {
    options.setApplyBatch(1024);
    options.setMaxEntriesSize(4096);
    options.setMaxAppendBufferSize(1 << 20);
    options.setOpenStatistics(false);
  }

  @Override
  public CompletableFuture<?> submit(byte[] command) {
    Reply reply = new Reply(new CompletableFuture<>());
    node.apply(new Task(ByteBuffer.wrap(command), reply));
    return reply.result();
  }

  @Override
  public boolean isLeader() {
    return node.isLeader();
  }

  @Override
  public void handOver() {
    node.transferLeadershipTo(peers.getFirst());
  }

  private record Reply(CompletableFuture<Long> result) implements Closure {
    @Override
    public void run(Status failure) {
      result.completeExceptionally(new IllegalStateException(failure.toString()));
    }
  }

  private static final class Counter extends StateMachineAdapter {
    private long count;

    @Override
    public void onApply(Iterator entries) {
      for (; entries.hasNext(); entries.next()) {
        count++;
        if (entries.done() instanceof Reply reply) {
          reply.result().complete(count);
        }
      }
    }
  }
}
