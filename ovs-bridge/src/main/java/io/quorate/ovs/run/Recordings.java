package io.quorate.ovs.run;

import io.quorate.base.disk.FileTrees;
import io.quorate.fabric.ClassCopies;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Wait;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Copies what a running fabric has recorded into the directory of a run. */
public final class Recordings {
  /** Time for the recorders to flush. */
  private static final long RECORDED_MS = 400;

  private static final long QUIET_MS = 50;

  /** The user's own clients may never stop. */
  private static final int ROUNDS_MAX = 40;

  private Recordings() {}

  /** Waits for the recorders, and for the hosts' logs to stop growing. */
  public static void awaitFlushed(Deployment live) {
    Wait.sleep(RECORDED_MS);
    File logs = RunFile.HOSTS.in(live.runDirectory()).toFile();
    long before = -1;
    for (int round = 0; round < ROUNDS_MAX && before != bytes(logs); round++) {
      before = bytes(logs);
      Wait.sleep(QUIET_MS);
      flushHostLogs(live);
    }
  }

  /** If the servers' process does not answer, it has nothing more to write. */
  private static void flushHostLogs(Deployment live) {
    for (ServicePort each : ServicePort.here(live)) {
      var _ = new ServerRequest.Flush(each.host().name()).send(live.runDirectory());
    }
  }

  private static long bytes(File folder) {
    return Stream.ofNullable(folder.listFiles()).flatMap(Stream::of).mapToLong(File::length).sum();
  }

  static void copy(Deployment live, Path directory) throws IOException {
    copy(live, RunFile.INPUTS, directory);
    copy(live, RunFile.HOSTS, directory);
    Files.copy(
        RunFile.DESCRIPTION.in(live.runDirectory()), directory.resolve(LiveRunDirectory.FABRIC));
    Fabric described = FabricFile.read(RunFile.DESCRIPTION.in(live.runDirectory()));
    var _ = ClassCopies.into(directory, described, ClassCopies.SAVED_BYTES_MAX);
  }

  /** Copies a directory of the live fabric's, whose files may go on growing. */
  static void copy(Deployment live, RunFile kept, Path directory) throws IOException {
    Path to = Files.createDirectories(kept.in(directory));
    Path from = kept.in(live.runDirectory());
    if (Files.isDirectory(from)) {
      for (Path each : FileTrees.list(from)) {
        Files.copy(each, to.resolve(each.getFileName()));
      }
    }
  }
}
