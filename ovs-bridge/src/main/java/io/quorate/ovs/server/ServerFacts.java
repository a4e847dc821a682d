package io.quorate.ovs.server;

import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * What only root can find out about a user's server. {@link ServerWatch} writes it to a file, which
 * the host's switch reads with each look.
 *
 * @param restarts how often a process that held the server's socket has ended
 * @param sockets the inodes of those on the service port
 * @param holders the processes that hold them
 * @param survivors those that held them when another one last ended
 * @param dualStack those sockets at {@code [::]} that take IPv4 too
 * @param keptFile see {@link KeptFiles}; empty for none
 */
record ServerFacts(
    int restarts,
    List<Long> sockets,
    List<RunningProcess> holders,
    List<RunningProcess> survivors,
    List<Long> dualStack,
    String keptFile) {

  static final ServerFacts NONE =
      new ServerFacts(0, List.of(), List.of(), List.of(), List.of(), "");

  static Path file(Path runDirectory, ServicePort of) {
    return RunFile.SERVERS.in(runDirectory).resolve(of.host().name() + ".json");
  }

  /** A built-in server may have no such file. */
  static ServerFacts read(Path file) {
    try {
      return file.toFile().exists() ? JsonRecords.of(ServerFacts.class, JsonText.read(file)) : NONE;
    } catch (IOException | IllegalArgumentException erased) {
      return NONE;
    }
  }

  void write(Path file) throws IOException {
    Path draft = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(draft, JsonText.write(this));
    Files.setPosixFilePermissions(draft, PosixFilePermissions.fromString("rw-r--r--"));
    Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
  }

  /** Counts a holder that has just ended, too, so that a look need not wait for the next file. */
  int restartsByNow() {
    return restarts + (holders.stream().allMatch(RunningProcess::isAlive) ? 0 : 1);
  }

  /** The processes that have outlived another holder. */
  List<RunningProcess> survivorsByNow(int restartsByNow) {
    return (restartsByNow == restarts ? survivors : holders)
        .stream().filter(RunningProcess::isAlive).toList();
  }
}
