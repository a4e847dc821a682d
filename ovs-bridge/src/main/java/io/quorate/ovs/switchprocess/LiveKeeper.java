package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Host;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.hosts.driver.HostKeeper;
import io.quorate.ovs.limits.FileLimits;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.PortSockets;
import io.quorate.ovs.server.ServerOutput;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.topology.Wait;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The {@link HostKeeper} of one instance. It looks at the hosts on another thread, and leaves what
 * needs privileges to the servers' process. For the loop's thread only.
 */
final class LiveKeeper implements HostKeeper, AutoCloseable {

  private static final long RETRY_MS = 1_000;

  private final Path runDirectory;
  private final HostOptions options;
  private final boolean isRecorded;
  private final FileLimits limits;
  private final Map<String, PortSockets> sockets;
  private final DiskHostFiles files;
  private final Executor loop;
  private final ExecutorService looks =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().daemon().name("looks").factory());
  private boolean closed;

  /** {@code sockets} are by the name of their host. */
  LiveKeeper(
      Path runDirectory,
      LaunchOptions launch,
      Map<String, PortSockets> sockets,
      DiskHostFiles files,
      Executor loop) {
    this.runDirectory = runDirectory;
    this.options = launch.hosts();
    this.isRecorded = launch.record();
    this.limits = launch.limits();
    this.sockets = sockets;
    this.files = files;
    this.loop = loop;
  }

  @Override
  public void look(Host host, Consumer<Look> seen) {
    PortSockets of = Objects.requireNonNull(sockets.get(host.name()), host.name());
    looks.execute(() -> answer(seen, of.look()));
  }

  @Override
  public boolean stillRuns(Host host, long socket) {
    return Objects.requireNonNull(sockets.get(host.name()), host.name()).stillRuns(socket);
  }

  @Override
  public boolean isOneProcess(Host host, long socket) {
    return Objects.requireNonNull(sockets.get(host.name()), host.name()).isOneProcess(socket);
  }

  @Override
  public boolean canRestart() {
    return !options.ownServers();
  }

  @Override
  public void restart(Host host, Consumer<String> done) {
    send(new ServerRequest.Restart(host.name()), done);
  }

  @Override
  public boolean canSave() {
    return options.save() != null || hasImages();
  }

  @Override
  public boolean hasImages() {
    return options.criu() != null;
  }

  @Override
  public void save(Host host, String file, Consumer<String> done) {
    write(new ServerRequest.Save(host.name(), files.release(file)), file, done);
  }

  @Override
  public void finishSave(Host host, String file, Consumer<String> done) {
    if (hasImages()) {
      write(new ServerRequest.FinishSave(host.name(), files.release(file)), file, done);
    } else {
      done.accept("");
    }
  }

  void write(ServerRequest request, String file, Consumer<String> done) {
    send(
        request,
        failure -> {
          var _ = files.release(file);
          done.accept(failure);
        });
  }

  @Override
  public void checkImage(String file, Consumer<String> done) {
    Path path = files.release(file);
    beside(
        () ->
            sockets.keySet().stream()
                .findFirst()
                .map(host -> new ServerRequest.CheckImage(host, path).send(runDirectory))
                .orElse(""),
        done);
  }

  @Override
  public void load(Host host, String file, Consumer<String> done) {
    send(new ServerRequest.Load(host.name(), files.release(file)), done);
  }

  @Override
  public @Nullable FilesKeeper filesKeeper() {
    return canRestart() ? new LiveFilesKeeper(this, runDirectory, files, sockets.keySet()) : null;
  }

  /** A failure is told late, because the caller repeats the call at once. */
  @Override
  public void caughtUp(Host host, long socket, boolean isProved, Consumer<String> done) {
    if (!canRestart()) {
      done.accept("");
      return;
    }
    beside(
        () -> {
          String failure =
              new ServerRequest.CaughtUp(host.name(), socket, isProved).send(runDirectory);
          Wait.sleep(failure.isEmpty() ? 0 : RETRY_MS);
          return failure;
        },
        done);
  }

  /** The replay of a recording has no hosts, so its replica would keep more than this one. */
  @Override
  public OptionalLong keptValueBytes() {
    return isRecorded ? OptionalLong.empty() : OptionalLong.of(limits.keptValueBytes());
  }

  @Override
  public long memoryLogBytes() {
    return limits.defaultLogBytes();
  }

  @Override
  public String outputOf(Host host) {
    Path file = ServerOutput.fileOf(runDirectory, host.name());
    return canRestart() && Files.exists(file) ? file.toString() : "";
  }

  private void send(ServerRequest request, Consumer<String> done) {
    beside(() -> request.send(runDirectory), done);
  }

  /**
   * Runs slow work on a new thread, so that the switch's event loop is not blocked. The loop's
   * thread then passes the result to {@code done}.
   */
  <T> void beside(Supplier<T> work, Consumer<T> done) {
    Thread.ofPlatform().daemon().name("keeper").start(() -> answer(done, work.get()));
  }

  private <T> void answer(Consumer<T> callback, T result) {
    loop.execute(() -> {
      if (!closed) {
        callback.accept(result);
      }
    });
  }

  /** No callback runs afterwards, and the sockets are free for the next keeper. */
  @Override
  public void close() {
    closed = true;
    looks.close();
    files.close();
  }
}
