package io.quorate.operations.server;

import io.quorate.hosts.process.PreloadedLibrary;
import io.quorate.hosts.process.ServerFailure;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.ServerFolder;
import io.quorate.operations.plan.FolderMark;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.OwnFiles;
import io.quorate.ovs.server.Server;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Starts the user's server on one host, and manages the server's data folder: fills the folder
 * before a start, has the server flush to it, and deletes old files. Thread-safe.
 */
final class UserServer {
  private final Deployment live;
  private final ServicePort port;
  private final String command;
  private final HostOptions options;
  private final Runnable beforeStart;
  private final ServerFolder folder;
  private final OutsideFiles outside;

  /**
   * The position in the packet log at which the files that the running server started from were
   * saved; 0 if the server started from its initial files.
   */
  private volatile long point;

  /** When the current server's folder was filled with its starting files. */
  private volatile Instant startedAt = Instant.MIN;

  /** The latest server; null before the first. */
  private volatile @Nullable HostCommand server;

  UserServer(
      Deployment live,
      ServicePort port,
      String command,
      HostOptions options,
      Runnable beforeStart) {
    this.beforeStart = beforeStart;
    this.live = live;
    this.port = port;
    this.command = command;
    this.options = options;
    this.folder = new ServerFolder(live.runDirectory(), port.host().name());
    this.outside = new OutsideFiles(live.runDirectory());
  }

  /** Starts the user's server with its initial files, as they were before the first request. */
  Server start() {
    return start(0, new FirstFiles(live.runDirectory(), options.files())::copyTo);
  }

  /**
   * Starts a server with the files saved at this log offset, which {@code filler} puts into an
   * empty folder.
   */
  Server start(long filesPoint, Consumer<Path> filler) {
    beforeStart.run();
    point = filesPoint;
    try {
      folder.renew(
          filesPoint,
          options.upkeep().isOnDisk() || options.ownFiles().holdData() || !live.part().isWhole(),
          filler);
      startedAt = Instant.now();
      HostCommand started =
          options.isDeterministic()
              ? new HostCommand(live, port, command, preloading())
              : new HostCommand(
                  live, port, Confinement.wordsFor(live.runDirectory()), command, Map.of());
      server = started;
      return started;
    } catch (IOException e) {
      throw new OperationFailure("cannot prepare " + folder.path() + ": " + e.getMessage(), e);
    } catch (ServerFailure e) {
      throw new OperationFailure(String.valueOf(e.getMessage()), e);
    }
  }

  ServerFolder folder() {
    return folder;
  }

  private Map<String, String> preloading() throws IOException {
    Map<String, String> variables = options.start().variables();
    variables.put(HostCommand.PRELOAD, PreloadedLibrary.installed().toString());
    if (options.save() != null) {
      variables.put("QUORATE_SHARED_TMP", "yes");
    }
    if (options.upkeep().isOnDisk()) {
      variables.put("QUORATE_OUTSIDE", outside.open(point).toString());
    }
    variables.put("QUORATE_WRITTEN", outside.listOfWritten(point).toString());
    return variables;
  }

  void caughtUp(boolean isProved) throws IOException {
    folder.caughtUp(point, isProved);
  }

  void dropLastFiles() throws IOException {
    folder.dropLast(point);
  }

  private void requireAllInFolder() {
    Optional<String> elsewhere = outside.describeWritten();
    if (elsewhere.isPresent()) {
      throw new OperationFailure(elsewhere.orElseThrow());
    }
  }

  /**
   * Flushes and ends the server, so that new servers can start from its files. Returns the folder
   * of those files. Throws if the files may lack data.
   */
  Path finish() throws IOException {
    OwnFiles own = options.ownFiles();
    HostCommand ending = Objects.requireNonNull(server);
    requireAllInFolder();
    boolean hasCommand = own.flush() != null || own.shutDown() != null;
    boolean isVouchedFor = hasCommand || own.holdData();
    Map<Path, BasicFileAttributes> before = isVouchedFor ? Map.of() : regularFiles();
    boolean hasSaved;
    boolean hasData;
    try (TemporaryFiles temporary = new TemporaryFiles(ending.initId(), folder.path())) {
      ending.withRunningClock(() -> end(ending, own));
      hasSaved = isVouchedFor || hasSavedSince(before);
      hasData = hasCommand || hasWrittenFile();
      temporary.store();
    } catch (TopologyException e) {
      if (!ending.isAlive()) {
        folder.mark(FolderMark::doubted); // The save may have left half a file.
      }
      throw e;
    }
    requireAllInFolder();
    if (!hasSaved) {
      throw new OperationFailure(
          "the server has saved nothing as it ended, so its data may be only in memory; if $SERVER_DIR has all data, start the fabric with --data-in-files");
    }
    if (!hasData) {
      throw new OperationFailure(
          "the server has written no file since its start, so its data may be only in memory; give --flush a command, or `true` if nothing must be written");
    }
    return folder.path();
  }

  private void end(HostCommand ending, OwnFiles own) {
    run("--flush", own.flush());
    requireAllInFolder();
    run("--shut-down", own.shutDown());
    ending.terminate(options.start().timeout(), own.shutDown());
  }

  /** A restart packs the files, and unpacks them again. */
  void requireRoomForRestart() {
    String usage =
        new Shell(live.runDirectory()).attempt("", "du", "-sk", folder.path().toString()).output();
    requireRoomForTwoCopies(usage, folder.path().toFile().getUsableSpace());
  }

  /** {@code usage} is the output of {@code du -sk}, which may warn of files that have vanished. */
  static void requireRoomForTwoCopies(String usage, long freeBytes) {
    String kib = usage.replaceFirst("(?sm).*^(\\d+)\t.*", "$1");
    if (freeBytes < 2 * 1024 * Long.parseLong(kib)) {
      throw new OperationFailure("the disk has no room for two more copies of the files");
    }
  }

  /** A file that has only grown may be a mere log, and so may a new one of such a name. */
  private boolean hasSavedSince(Map<Path, BasicFileAttributes> before) throws IOException {
    return regularFiles().entrySet().stream()
        .filter(each -> each.getValue().size() > 0 && !each.getKey().toString().endsWith(".log"))
        .anyMatch(each -> isRewritten(before.get(each.getKey()), each.getValue()));
  }

  private static boolean isRewritten(@Nullable BasicFileAttributes was, BasicFileAttributes is) {
    return was == null
        || !was.fileKey().equals(is.fileKey())
        || (!was.lastModifiedTime().equals(is.lastModifiedTime()) && is.size() <= was.size());
  }

  private boolean hasWrittenFile() throws IOException {
    return regularFiles().values().stream()
        .anyMatch(each -> each.lastModifiedTime().toInstant().isAfter(startedAt));
  }

  private Map<Path, BasicFileAttributes> regularFiles() throws IOException {
    Map<Path, BasicFileAttributes> files = new HashMap<>();
    Files.walkFileTree(
        folder.path(),
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes facts) {
            // The files beside the layers of working folders are the library's, and no data.
            if (facts.isRegularFile() && !file.resolveSibling("").endsWith(".working-folders")) {
              files.put(file, facts);
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) {
            return FileVisitResult.CONTINUE; // A running server may delete files.
          }
        });
    return files;
  }

  private void run(String option, @Nullable String script) {
    if (script != null) {
      new HostCommand(live, port, script, Map.of()).await(option, options.start().timeout());
    }
  }
}
