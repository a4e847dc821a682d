package io.quorate.operations.server;

import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.ServerFolder;
import io.quorate.operations.plan.FolderMark;
import io.quorate.operations.plan.Holdings;
import io.quorate.operations.plan.Rescue;
import io.quorate.ovs.server.ServedHost;
import io.quorate.ovs.server.ServerRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * One machine's part in choosing the files for a restart. If no server works, all are held while
 * the operator's command compares their files, so that none finishes a step that the chosen files
 * would lack. Thread-safe.
 */
public final class HeldServers {
  /**
   * The answer to a {@link ServerRequest.ForRestart}.
   *
   * @param best null if the host has no files
   * @param page null unless a page was asked for, and the list is complete
   */
  public record Answer(Rescue.@Nullable Folder best, FolderListing.@Nullable Page page) {}

  private final Map<String, FolderListing> listings = new ConcurrentHashMap<>();

  /** For each held host, the log offset of the last restart before the hold. */
  private final Map<String, Long> bases = new ConcurrentHashMap<>();

  private final @Nullable Ballast ballast;
  private volatile @Nullable ServedHost chosen;

  HeldServers(@Nullable Ballast ballast) {
    this.ballast = ballast;
  }

  /** Sends a request to this machine's process of the servers. Throws if that fails. */
  public static Answer ask(Path runDirectory, ServerRequest.ForRestart request) {
    return request.exchange(
        runDirectory,
        Answer.class,
        answer -> answer,
        why -> {
          throw new OperationFailure(why);
        });
  }

  Answer execute(ServerRequest.ForRestart request, ServedHost host, UserServer user)
      throws IOException {
    switch (request.step()) {
      case FREE_ROOM, KEEP_ROOM -> {
        if (ballast != null) {
          ballast.setFree(request.step() == ServerRequest.ForRestart.Step.FREE_ROOM);
        }
        return new Answer(null, null);
      }
      case LIST_PRESENT -> {
        listings.put(request.host(), new FolderListing(user.folder().path(), host.kept().pid()));
        return new Answer(null, null);
      }
      case LIST_BEST ->
          listings.put(request.host(), new FolderListing(user.folder().bestPath(), 0));
      case PAGE -> {
        return new Answer(null, page(request));
      }
      case HOLD -> {
        bases.put(request.host(), request.number());
        host.kept().setFaults(false, true);
      }
      case RELEASE -> started(host, Long.MAX_VALUE);
      case FINISH -> host.inTurn(() -> finish(host, user));
      case CHOOSE -> chosen = host;
    }
    AtomicReference<Answer> answer = new AtomicReference<>();
    host.inTurn(() -> answer.set(describe(host, user.folder())));
    return Objects.requireNonNull(answer.get());
  }

  private static Answer describe(ServedHost host, ServerFolder folder) throws IOException {
    boolean isAlive = host.kept().isAlive();
    return new Answer(
        folder
            .best()
            .map(best ->
                new Rescue.Folder(
                    folder.host(),
                    best.mark(),
                    isAlive && best.folder().equals(Holdings.present(folder.host()))))
            .orElse(null),
        null);
  }

  private FolderListing.@Nullable Page page(ServerRequest.ForRestart request) {
    FolderListing listing = listings.get(request.host());
    if (listing == null) {
      throw new OperationFailure("its files are not being listed");
    }
    FolderListing.Page page = listing.page(Math.toIntExact(request.number()));
    if (page != null && page.isLast()) {
      listings.remove(request.host(), listing);
    }
    return page;
  }

  /** A new server, which has finished no step yet, may have replaced the one that was meant. */
  private static void finish(ServedHost host, UserServer user) throws IOException {
    long bestStep = user.folder().best().map(each -> each.mark().step()).orElse(0L);
    if (!host.kept().isAlive() || user.folder().mark().step() < bestStep) {
      throw new OperationFailure("its server has ended");
    }
    user.requireRoomForRestart();
    host.kept().setFaults(false, false);
    try {
      var _ = user.finish();
    } finally {
      host.kept().setFaults(false, true);
    }
    user.folder().mark(FolderMark::saved);
    user.folder().prefer();
  }

  /** Call when a host's server has started from the files of this log offset. */
  void started(ServedHost host, long point) {
    String name = host.port().host().name();
    if (point > bases.getOrDefault(name, Long.MAX_VALUE)) {
      bases.remove(name);
      host.kept().setFaults(false, false);
    }
  }

  ServedHost chosen() {
    ServedHost host = chosen;
    if (host == null) {
      throw new OperationFailure("no files are chosen");
    }
    return host;
  }
}
