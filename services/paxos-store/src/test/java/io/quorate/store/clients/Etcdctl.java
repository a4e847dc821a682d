package io.quorate.store.clients;

import java.io.IOException;
import java.nio.file.Path;

/** Runs {@code etcdctl} with some options. */
record Etcdctl(Path folder, String options) {
  static Etcdctl of(Path folder, String endpoints) {
    return new Etcdctl(folder, "--dial-timeout=5m --command-timeout=5m --endpoints=" + endpoints);
  }

  Etcdctl with(String more) {
    return new Etcdctl(folder, options + " " + more);
  }

  Program start(String command) throws IOException {
    return Program.start(folder, "etcdctl " + options + " " + command);
  }

  /** The output of a command that must succeed. */
  String run(String command) throws IOException, InterruptedException {
    return start(command).succeeds();
  }

  /** The error output of a command that must fail. */
  String error(String command) throws IOException, InterruptedException {
    return start(command).fails();
  }

  /** The values of a field in the output of a command, separated by spaces. */
  String field(String name, String command) throws IOException, InterruptedException {
    String start = "\"" + name + "\" : ";
    return String.join(
        " ",
        run("--write-out=fields " + command)
            .lines()
            .filter(line -> line.startsWith(start))
            .map(line -> line.substring(start.length()))
            .toList());
  }

  /** Returns the new lease's id. */
  String grant(int seconds) throws IOException, InterruptedException {
    return run("lease grant " + seconds).split(" ", -1)[1];
  }
}
