package io.quorate.ovs.server;

import io.quorate.hosts.step.Revision;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Runs commands under the library that end without binding a port, and returns their output. */
record PreloadedCommands(Path folder) {

  /** Compiles a program of {@link PreloadedServer#SOURCES}. */
  Path compile(String name, String options) throws IOException {
    Path program = folder.resolve(name);
    var _ =
        PreloadedServer.shell(
            "cc -D_GNU_SOURCE -Wall -Wextra -Werror %s -o %s %s/%s.c"
                .formatted(options, program, PreloadedServer.SOURCES, name));
    return program;
  }

  String run(String command, boolean hasNamespaces) throws IOException {
    return run(command, hasNamespaces, Revision.NEWEST);
  }

  String run(String command, boolean hasNamespaces, int revision) throws IOException {
    return hasNamespaces ? run("exec", command, revision) : PipedServer.outputOf(command, revision);
  }

  /** {@code caller} is shell text that runs without the library, and ends with {@code exec}. */
  String run(String caller, String command, int revision) throws IOException {
    Path output = Files.createTempFile(folder, "output", "");
    try (PreloadedServer server = new PreloadedServer(caller, command, output)) {
      var _ = server.revision(revision).runToEnd();
    }
    return Files.readString(output);
  }
}
