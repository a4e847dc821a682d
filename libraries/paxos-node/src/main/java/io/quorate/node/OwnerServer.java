package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.engine.NodeEngine;
import io.quorate.node.engine.WorkerPool;
import io.quorate.node.status.OwnerSocket;
import io.quorate.node.status.StatusCodec;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.StandardProtocolFamily;
import java.nio.channels.Channel;
import java.nio.channels.Channels;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers on a node's {@link OwnerSocket}, with threads of its own and the public calls. */
final class OwnerServer {

  private static final Logger LOG = LoggerFactory.getLogger(OwnerServer.class);
  private static final int THREADS = 8;
  private static final int REQUEST_BYTES_MAX = 256;
  private static final long RETRY_NS = 200_000_000;

  /** A blocked event loop gives no report, but its status says so. */
  private static final long REPORT_WAIT_MS = 3_000;

  private final NodeConfig config;
  private final NodeEngine engine;
  private final OwnerSocket socket;
  private final WorkerPool threads;
  private final Queue<Channel> channels = new ConcurrentLinkedQueue<>();

  OwnerServer(NodeConfig config, NodeEngine engine) {
    this.config = config;
    this.engine = engine;
    this.socket = new OwnerSocket(config.data());
    this.threads = new WorkerPool("quorate-node-" + config.id() + "-control", THREADS);
  }

  /** A node works without the socket, which some file systems cannot hold. */
  void start() {
    try {
      ServerSocketChannel listener = ServerSocketChannel.open(StandardProtocolFamily.UNIX);
      channels.add(listener);
      socket.file.bind(listener);
      threads.execute(() -> accept(listener));
    } catch (IOException | UnsupportedOperationException e) {
      LOG.warn(
          "node {} has no control socket, so `quorate node` sees only its files: {}",
          config.id(),
          e.toString());
    }
  }

  /** Frees threads and connections. It does not touch the disk, which may hang. */
  void stop() {
    channels.forEach(OwnerSocket::close);
    threads.abort();
    channels.forEach(OwnerSocket::close);
  }

  void deleteSocket() {
    socket.file.unbind();
  }

  private void accept(ServerSocketChannel listener) {
    while (listener.isOpen()) {
      try {
        SocketChannel channel = listener.accept();
        channels.add(channel);
        threads.execute(() -> serve(channel));
      } catch (ClosedChannelException _) {
        return;
      } catch (IOException _) {
        LockSupport.parkNanos(RETRY_NS); // The process may be short of file descriptors.
      }
    }
  }

  private void serve(SocketChannel channel) {
    try (channel) {
      byte[] request = Channels.newInputStream(channel).readNBytes(REQUEST_BYTES_MAX);
      answer(new String(request, UTF_8), new Answer(Channels.newOutputStream(channel)));
    } catch (IOException | InterruptedException _) {
      // The caller has left, or the node is closing.
    } finally {
      channels.remove(channel);
    }
  }

  private void answer(String request, Answer answer) throws IOException, InterruptedException {
    try {
      if (request.equals(OwnerSocket.STATUS)) {
        answer.write(StatusCodec.encode(status()));
      } else if (request.startsWith(OwnerSocket.BACKUP)) {
        backup(request.substring(OwnerSocket.BACKUP.length()), answer);
      } else {
        answer.fail("its node does not know this request; it may run another version");
      }
    } catch (ExecutionException e) {
      answer.fail(String.valueOf(Objects.requireNonNullElse(e.getCause(), e).getMessage()));
    }
  }

  private Stream<Group> groups() {
    return engine.hosts().stream().map(host -> new Group(engine, host));
  }

  private List<RunningGroup> status() throws InterruptedException, ExecutionException {
    List<Group> sorted = groups().sorted(Comparator.comparing(Group::name)).toList();
    List<CompletableFuture<Optional<GroupReport>>> reports =
        sorted.stream().map(OwnerServer::report).toList();
    List<RunningGroup> result = new ArrayList<>();
    for (Group group : sorted) {
      Optional<GroupReport> report = reports.get(result.size()).get();
      result.add(new RunningGroup(group.name(), group.status(), report));
    }
    return result;
  }

  /** The status of the group with a name, for {@link Node#ask}. Does not block. */
  CompletableFuture<byte[]> describe(byte[] name) {
    String wanted = new String(name, UTF_8);
    Group group =
        groups()
            .filter(each -> each.name().equals(wanted))
            .findAny()
            .orElseThrow(() -> new IllegalStateException("the node has not joined that group"));
    return report(group)
        .thenApply(report ->
            StatusCodec.encode(List.of(new RunningGroup(wanted, group.status(), report))));
  }

  private static CompletableFuture<Optional<GroupReport>> report(Group group) {
    return group
        .report()
        .handle((report, _) -> Optional.ofNullable(report))
        .completeOnTimeout(Optional.empty(), REPORT_WAIT_MS, TimeUnit.MILLISECONDS);
  }

  private void backup(String name, Answer answer)
      throws IOException, InterruptedException, ExecutionException {
    Optional<Group> group = groups().filter(each -> each.name().equals(name)).findAny();
    if (group.isPresent()) {
      group.get().backup(answer).get();
    } else {
      answer.fail("its node has not joined a group " + name);
    }
  }

  /** Says that a request is done when its result begins. A later failure cuts the result short. */
  private static final class Answer extends FilterOutputStream {
    private volatile boolean hasBegun;

    Answer(OutputStream out) {
      super(out);
    }

    @Override
    public void write(int value) throws IOException {
      write(new byte[] {(byte) value});
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      if (!hasBegun) {
        hasBegun = true;
        out.write(OwnerSocket.DONE);
      }
      out.write(bytes, offset, length);
    }

    void fail(String message) throws IOException {
      if (!hasBegun) {
        out.write(OwnerSocket.FAILED);
        out.write(message.getBytes(UTF_8));
      }
    }
  }
}
