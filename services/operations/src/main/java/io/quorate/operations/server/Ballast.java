package io.quorate.operations.server;

import io.quorate.operations.data.DataFiles;
import io.quorate.operations.data.ServerFolder;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.plan.FileStep;
import io.quorate.operations.plan.Holdings;
import io.quorate.operations.plan.RestartRoom;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Keeps the file that sets room aside for a restart, as {@link RestartRoom} says. Thread-safe. */
final class Ballast {
  /** After a restart, the ballast must be back before the log has taken its room. */
  private static final long PAUSE_MS = 500;

  /** Measuring the servers' folders takes at most one in so many parts of the time. */
  private static final int MEASURING_PARTS = 100;

  /** Each growth starts a process. */
  private static final long GROWTH_BYTES_MIN = 1 << 20;

  /** The command that has freed the room may have been killed. */
  private static final Duration FREE_MAX = Duration.ofHours(1);

  private final Deployment live;
  private final Path file;
  private long freeUntilNs = System.nanoTime();
  private String failure = "";
  private boolean canReserve = true;

  private Ballast(Deployment live) {
    this.live = live;
    this.file = new DataFiles(live.runDirectory()).path(Holdings.BALLAST);
  }

  static Ballast start(Deployment live) {
    Ballast ballast = new Ballast(live);
    Thread.ofPlatform().daemon().name("ballast").start(ballast::keep);
    return ballast;
  }

  /** Empty until the servers' process has looked at the disk, and while a restart has the room. */
  static Optional<String> warning(Deployment live) {
    File file = new DataFiles(live.runDirectory()).path(Holdings.BALLAST).toFile();
    if (!file.exists() || file.length() > 0) {
      return Optional.empty();
    }
    boolean fits = room(live, logBytes(live), largestFolderBytes(live)).ballastBytes() > 0;
    return Optional.of(
        "warning: no room is set aside for a restart, which needs a copy of the files for each member and host; "
            + (fits
                ? "this file system does not reserve room, so watch its free space"
                : "enlarge the disk"));
  }

  /**
   * Lengthens the file to so many bytes of real blocks. If the file system makes a sparse file
   * instead, as ZFS does, the file is left empty, and the result is false.
   */
  static boolean reserve(Shell shell, Path file, long bytes) throws IOException {
    shell.run("fallocate", "-l", Long.toString(bytes), file.toString());
    String usage = shell.run("du", "--block-size=1", file.toString());
    boolean isReserved = Long.parseLong(usage.substring(0, usage.indexOf('\t'))) >= bytes;
    if (!isReserved) {
      Files.write(file, new byte[0]);
    }
    return isReserved;
  }

  private static long logBytes(Deployment live) {
    return DataFiles.bytes(RunFile.SWITCHES.in(live.runDirectory()));
  }

  synchronized void setFree(boolean isFree) throws IOException {
    freeUntilNs = System.nanoTime() + (isFree ? FREE_MAX.toNanos() : 0);
    if (isFree) {
      Files.deleteIfExists(file);
    }
  }

  private void keep() {
    long filesBytes = 0;
    for (long dueNs = System.nanoTime(); ; Wait.sleep(PAUSE_MS)) {
      long begunNs = System.nanoTime();
      if (begunNs - dueNs >= 0) {
        filesBytes = largestFolderBytes(live);
        dueNs = begunNs + MEASURING_PARTS * (System.nanoTime() - begunNs);
      }
      try {
        adjust(logBytes(live), filesBytes);
        failure = "";
      } catch (IOException | TopologyException e) {
        if (!failure.equals(e.getMessage())) {
          System.err.println(LogLine.of("cannot set room aside for a restart: " + e.getMessage()));
        }
        failure = String.valueOf(e.getMessage());
      }
    }
  }

  static long largestFolderBytes(Deployment live) {
    return ServicePort.here(live).stream()
        .map(each -> new ServerFolder(live.runDirectory(), each.host().name()))
        .flatMap(each -> Stream.of(each.path(), each.last()))
        .mapToLong(DataFiles::bytes)
        .max()
        .orElse(0);
  }

  static RestartRoom room(Deployment live, long logBytes, long filesBytes) {
    File disk = RunFile.SERVERS.in(live.runDirectory()).toFile();
    long members = live.fabric().group().members().stream().filter(live.part()::has).count();
    return new RestartRoom(
        filesBytes,
        (int) members,
        ServicePort.here(live).size(),
        logBytes,
        new DataFiles(live.runDirectory()).path(Holdings.BALLAST).toFile().length(),
        disk.getUsableSpace(),
        disk.getTotalSpace());
  }

  private void dropFormer() throws IOException {
    DataFiles files = new DataFiles(live.runDirectory());
    List<FileStep> steps = DataPlan.dropFormer(files.read());
    if (!steps.isEmpty()) {
      System.err.println(
          LogLine.of("the disk is nearly full, so the former files and log are deleted"));
      files.apply(steps);
    }
  }

  private synchronized void adjust(long logBytes, long filesBytes) throws IOException {
    if (System.nanoTime() - freeUntilNs < 0) {
      return;
    }
    RestartRoom room = room(live, logBytes, filesBytes);
    if (!room.canSpare(0)) {
      dropFormer();
    }
    long held = room.heldBytes();
    long wanted = room.ballastBytes();
    try (FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      channel.truncate(wanted);
    }
    if (canReserve && wanted - held >= GROWTH_BYTES_MIN) {
      canReserve = reserve(new Shell(live.runDirectory()), file, wanted);
    }
  }
}
