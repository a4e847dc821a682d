package io.quorate.bench.node;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.archive.Archive;
import io.aeron.archive.ArchiveThreadingMode;
import io.aeron.cluster.ClusteredMediaDriver;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.logbuffer.Header;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Aeron Cluster as its documentation advises for few cores: the media driver on one thread, and the
 * archive on another. The leader's callers share one client session, over shared memory.
 */
final class AeronMember implements Member {

  private static final String IPC = "aeron:ipc";
  private static final int SYNC_DATA = 1;

  private final Supplier<IdleStrategy> idle;
  private final Queue<Call> submitted = new ConcurrentLinkedQueue<>();
  private final CompletableFuture<Void> elected = new CompletableFuture<>();
  private volatile boolean connected;

  private record Call(DirectBuffer command, CompletableFuture<Long> result) {}

  AeronMember(Setup setup, Supplier<IdleStrategy> idle) {
    this.idle = idle;
    outlastPauses();
    // The others' TCP has segments of 64 KiB on loopback; Aeron's default suits Ethernet.
    System.setProperty("aeron.mtu.length", "8k");
    System.setProperty("agrona.disable.bounds.checks", "true");
    System.setProperty("aeron.dir", setup.sharedMemory().resolve("aeron" + setup.id()).toString());
    System.setProperty("aeron.cluster.dir", setup.folder().resolve("cluster").toString());
    System.setProperty("aeron.archive.control.channel", IPC);
    System.setProperty("aeron.archive.control.response.channel", IPC);
    var _ = ClusteredMediaDriver.launch(driver(), archive(setup), consensus(setup));
    var _ =
        ClusteredServiceContainer.launch(
            new ClusteredServiceContainer.Context()
                .clusteredService(new Counter())
                .idleStrategySupplier(idle));
    var _ = elected.thenRunAsync(this::runClient, work -> Thread.ofPlatform().start(work));
  }

  /** The processes are stopped while another system is measured; that must not end anything. */
  private static void outlastPauses() {
    System.setProperty("aeron.driver.timeout", String.valueOf(TimeUnit.HOURS.toMillis(1)));
    System.setProperty("aeron.publication.unblock.timeout", "7200s");
    Stream.of(
            "client.liveness",
            "image.liveness",
            "publication.connection",
            "flow.control.receiver",
            "archive.connect",
            "cluster.session",
            "cluster.leader.heartbeat")
        .forEach(name -> System.setProperty("aeron." + name + ".timeout", "3600s"));
    System.setProperty("aeron.cluster.startup.canvass.timeout", "7200s");
  }

  private MediaDriver.Context driver() {
    return new MediaDriver.Context()
        .threadingMode(ThreadingMode.SHARED)
        .sharedIdleStrategy(idle.get());
  }

  private Archive.Context archive(Setup setup) {
    return new Archive.Context()
        .archiveDir(setup.folder().resolve("archive").toFile())
        .controlChannel("aeron:udp?endpoint=" + endpoint(setup, setup.id(), 5))
        .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
        .fileSyncLevel(SYNC_DATA)
        .catalogFileSyncLevel(SYNC_DATA)
        .threadingMode(ArchiveThreadingMode.SHARED)
        .idleStrategySupplier(idle);
  }

  private ConsensusModule.Context consensus(Setup setup) {
    return new ConsensusModule.Context()
        .clusterMemberId(setup.id() - 1)
        .appointedLeaderId(0)
        .clusterMembers(
            IntStream.rangeClosed(1, 3)
                .mapToObj(id -> (id - 1) + "," + endpoints(setup, id))
                .collect(Collectors.joining("|")))
        .ingressChannel("aeron:udp")
        .isIpcIngressAllowed(true)
        .replicationChannel("aeron:udp?endpoint=127.0.0.1:0")
        .fileSyncLevel(SYNC_DATA)
        .idleStrategySupplier(idle);
  }

  /** Ingress, consensus, log, catch-up and archive. */
  private static String endpoints(Setup setup, int id) {
    return IntStream.rangeClosed(1, 5)
        .mapToObj(purpose -> endpoint(setup, id, purpose))
        .collect(Collectors.joining(","));
  }

  /** A member has one port, so each purpose gets its own loopback address. */
  private static String endpoint(Setup setup, int id, int purpose) {
    return "127.0.0." + purpose + ":" + setup.ports().get(id - 1);
  }

  /** The client is not thread-safe: one thread sends all commands and takes all results. */
  private void runClient() {
    Queue<Call> sent = new ArrayDeque<>();
    AeronCluster client =
        AeronCluster.connect(
            new AeronCluster.Context()
                .ingressChannel(IPC)
                .egressChannel(IPC)
                .messageTimeoutNs(TimeUnit.MINUTES.toNanos(1))
                .egressListener((_, _, reply, offset, _, _) ->
                    sent.remove().result().complete(reply.getLong(offset))));
    connected = true;
    IdleStrategy waiting = idle.get();
    while (!client.isClosed()) {
      int work = client.pollEgress();
      for (Call next = submitted.peek(); next != null; next = submitted.peek(), work++) {
        if (client.offer(next.command(), 0, next.command().capacity()) < 0) {
          break;
        }
        sent.add(submitted.remove());
      }
      waiting.idle(work);
    }
    throw new IllegalStateException("Aeron closed the client's session");
  }

  @Override
  public CompletableFuture<?> submit(byte[] command) {
    Call call = new Call(new UnsafeBuffer(command), new CompletableFuture<>());
    submitted.add(call);
    return call.result();
  }

  @Override
  public boolean isLeader() {
    return connected;
  }

  @Override
  public void handOver() {
    throw new IllegalStateException("member 1 is the appointed leader");
  }

  private final class Counter implements ClusteredService {
    private final UnsafeBuffer reply = new UnsafeBuffer(new byte[Long.BYTES]);
    private final IdleStrategy waiting = idle.get();
    private long count;

    @Override
    public void onSessionMessage(
        ClientSession session, long time, DirectBuffer command, int at, int bytes, Header header) {
      reply.putLong(0, ++count);
      waiting.reset();
      while (session.offer(reply, 0, Long.BYTES) < 0) {
        waiting.idle();
      }
    }

    @Override
    public void onRoleChange(Cluster.Role role) {
      if (role == Cluster.Role.LEADER) {
        elected.complete(null);
      }
    }

    @Override
    public void onStart(Cluster cluster, @Nullable Image snapshot) {}

    @Override
    public void onSessionOpen(ClientSession session, long time) {}

    @Override
    public void onSessionClose(ClientSession session, long time, CloseReason reason) {}

    @Override
    public void onTimerEvent(long id, long time) {}

    @Override
    public void onTakeSnapshot(ExclusivePublication snapshot) {}

    @Override
    public void onTerminate(Cluster cluster) {}
  }
}
