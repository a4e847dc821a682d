package io.quorate.cli;

import io.quorate.base.file.BadFile;
import picocli.CommandLine.Option;

/** The port of a server that runs without a fabric file. */
final class ServicePortOption {

  @Option(
      names = "--port",
      required = true,
      paramLabel = "PORT",
      description = "The service's port, which commands find in $SERVICE_PORT.")
  private int port;

  int read() {
    if (port < 1 || port > 0xffff) {
      throw BadFile.whole("--port " + port, "is out of range", "write a port from 1 to 65535");
    }
    return port;
  }
}
