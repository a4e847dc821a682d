package io.quorate.control.store;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A server that a test starts on loopback, kills and starts again. */
public final class ServerProcess implements AutoCloseable {

  private final List<String> command;
  private final Path log;
  private Process process;

  public ServerProcess(Path folder, List<String> command) {
    this.command = command;
    this.log = folder.resolve("server.log");
    this.process = launch();
  }

  /** Skips the test unless a file exists. */
  public static String require(String file, String debianPackage) {
    assumeTrue(Files.exists(Path.of(file)), "needs " + file + ", from " + debianPackage);
    return file;
  }

  private Process launch() {
    try {
      return new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
          .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public void killAndRestart() {
    close();
    process = launch();
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
