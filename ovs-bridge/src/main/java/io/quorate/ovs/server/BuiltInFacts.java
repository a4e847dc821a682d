package io.quorate.ovs.server;

import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Names the thread of a built-in server as the holder of its socket, for the {@link QuickCheck}.
 * The fast path needs that, and so do switches in a shared network, which cannot ask a host's
 * kernel for the socket.
 */
record BuiltInFacts(Deployment live, ServicePort port) {

  /** Call before a new server binds its socket. */
  void withdraw() {
    var _ = ServerFacts.file(live.runDirectory(), port).toFile().delete();
  }

  /** Call on the new server's thread. */
  void publish() {
    Path file = ServerFacts.file(live.runDirectory(), port);
    try (PortSockets sockets = PortSockets.open(live, port)) {
      String id =
          String.valueOf(Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName());
      List<RunningProcess> thread = List.of(RunningProcess.of("", Long.parseLong(id)));
      new ServerFacts(0, List.copyOf(sockets.listeningInodes()), thread, List.of(), List.of(), "")
          .write(file);
    } catch (IOException e) {
      System.err.println(
          LogLine.of(
              "replies are slower, because " + file + " cannot be written: " + e.getMessage()));
    }
  }
}
