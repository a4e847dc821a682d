package io.quorate.node;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/** The files of nodes that list each other as peers, on free loopback ports. */
final class NodeFiles {

  private NodeFiles() {}

  /** Writes {@code ID.yaml} for each node, with {@code data-ID} and one more line of settings. */
  static List<Path> write(Path folder, String setting, int... ids) throws IOException {
    // Below the ephemeral range, so that no connection takes the port of a node that is down.
    int[] ports =
        new Random()
            .ints(10_000, 32_000)
            .distinct()
            .filter(NodeFiles::isFree)
            .limit(ids.length)
            .toArray();
    String peers =
        IntStream.range(0, ids.length)
            .mapToObj(i -> "  - {id: %d, address: \"127.0.0.1:%d\"}\n".formatted(ids[i], ports[i]))
            .collect(joining());
    List<Path> files = new ArrayList<>();
    for (int i = 0; i < ids.length; i++) {
      String yaml =
          """
          id: %d
          listen: 127.0.0.1:%d
          data: data-%d
          election-timeout: 250ms
          %s
          peers:
          %s"""
              .formatted(ids[i], ports[i], ids[i], setting, peers);
      files.add(Files.writeString(folder.resolve(ids[i] + ".yaml"), yaml));
    }
    return files;
  }

  private static boolean isFree(int port) {
    try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return socket.isBound();
    } catch (IOException _) {
      return false;
    }
  }
}
