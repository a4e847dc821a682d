package io.quorate.node;

import static java.util.stream.Collectors.joining;

import io.quorate.fixture.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** The files of nodes that list each other as peers, on reserved loopback ports. */
final class NodeFiles {

  private NodeFiles() {}

  /** Writes {@code ID.yaml} for each node, with {@code data-ID} and one more line of settings. */
  static List<Path> write(Path folder, String setting, int... ids) throws IOException {
    int[] ports = IntStream.generate(ReservedPorts::take).limit(ids.length).toArray();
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
          %s\
          """
              .formatted(ids[i], ports[i], ids[i], setting, peers);
      files.add(Files.writeString(folder.resolve(ids[i] + ".yaml"), yaml));
    }
    return files;
  }
}
