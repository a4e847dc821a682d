package io.quorate.hosts.process;

import io.quorate.fabric.packet.Ipv4Address;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How to start a {@link ServerProcess}.
 *
 * @param command for {@code sh}; gets the variables that a live fabric sets
 * @param files a folder that is copied to {@code $SERVER_DIR}; null for none
 * @param hangLimit the processor time after which a step counts as a hang
 * @param library null for Quorate's own preloaded library
 * @param usesNamespaces false to do without namespaces even where Linux allows them
 */
public record ServerCommand(
    String command,
    int port,
    int serviceAddress,
    String hostName,
    int hostAddress,
    @Nullable Path files,
    Duration hangLimit,
    @Nullable Path library,
    boolean usesNamespaces,
    StartOptions start) {

  public ServerCommand {
    if (port < 1 || port > 0xffff) {
      throw new IllegalArgumentException("a server's port is from 1 to 65535, not " + port);
    }
  }

  public static ServerCommand of(String command, int port) {
    return new ServerCommand(
        command,
        port,
        Ipv4Address.parse("10.0.0.100"),
        "h1",
        Ipv4Address.parse("10.0.0.11"),
        null,
        Duration.ofSeconds(5),
        null,
        !"no".equals(System.getenv("QUORATE_NAMESPACES")),
        StartOptions.DEFAULT);
  }

  public ServerCommand withService(int address) {
    return new ServerCommand(
        command,
        port,
        address,
        hostName,
        hostAddress,
        files,
        hangLimit,
        library,
        usesNamespaces,
        start);
  }

  public ServerCommand onHost(String name, int address) {
    return new ServerCommand(
        command,
        port,
        serviceAddress,
        name,
        address,
        files,
        hangLimit,
        library,
        usesNamespaces,
        start);
  }

  public ServerCommand withFiles(@Nullable Path folder) {
    return new ServerCommand(
        command,
        port,
        serviceAddress,
        hostName,
        hostAddress,
        folder,
        hangLimit,
        library,
        usesNamespaces,
        start);
  }

  public ServerCommand withHangLimit(Duration limit) {
    return new ServerCommand(
        command,
        port,
        serviceAddress,
        hostName,
        hostAddress,
        files,
        limit,
        library,
        usesNamespaces,
        start);
  }

  public ServerCommand withLibrary(Path other) {
    return new ServerCommand(
        command,
        port,
        serviceAddress,
        hostName,
        hostAddress,
        files,
        hangLimit,
        other,
        usesNamespaces,
        start);
  }

  public ServerCommand withoutNamespaces() {
    return new ServerCommand(
        command,
        port,
        serviceAddress,
        hostName,
        hostAddress,
        files,
        hangLimit,
        library,
        false,
        start);
  }

  public ServerCommand withStart(StartOptions options) {
    return new ServerCommand(
        command,
        port,
        serviceAddress,
        hostName,
        hostAddress,
        files,
        hangLimit,
        library,
        usesNamespaces,
        options);
  }
}
