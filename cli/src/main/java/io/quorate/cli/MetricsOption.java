package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.trunk.config.Address;
import java.net.InetSocketAddress;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where a live fabric serves its metrics and its health. */
final class MetricsOption {
  @Option(
      names = "--metrics",
      paramLabel = "HOST:PORT",
      description = "Serve /metrics, /health, /readyz and /livez at this address, over plain HTTP.")
  private @Nullable String text;

  @Nullable InetSocketAddress address() {
    try {
      return text == null ? null : Address.parseUrl(text, false).resolve();
    } catch (IllegalArgumentException e) {
      throw BadFile.whole(
          "--metrics", String.valueOf(e.getMessage()), "write it like 127.0.0.1:9740");
    }
  }
}
