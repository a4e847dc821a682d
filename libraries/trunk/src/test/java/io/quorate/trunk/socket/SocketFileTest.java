package io.quorate.trunk.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
final class SocketFileTest {

  @TempDir private Path folder;

  private static ServerSocketChannel server() throws IOException {
    return ServerSocketChannel.open(StandardProtocolFamily.UNIX);
  }

  @Test
  void aPathLongerThanAnAddressWorksAndOnlyItsOwnerMayConnect() throws IOException {
    Path path = Files.createDirectory(folder.resolve("d".repeat(200))).resolve("control");
    try (ServerSocketChannel server = server();
        SocketChannel client = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      new SocketFile(path).bind(server);
      new SocketFile(path).connect(client);

      assertThat(client.isConnected()).isTrue();
      assertThat(Files.getPosixFilePermissions(path))
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  @Test
  void aProcessThatEndsLateLeavesTheSocketOfItsSuccessor() throws IOException {
    SocketFile former = new SocketFile(folder.resolve("control"));
    SocketFile next = new SocketFile(folder.resolve("control"));
    try (ServerSocketChannel one = server();
        ServerSocketChannel other = server()) {
      former.bind(one);
      next.bind(other);

      former.unbind();
      assertThat(next.exists()).isTrue();
      next.unbind();
      assertThat(folder).isEmptyDirectory();
    }
  }

  @Test
  void anOrdinaryFileIsNotReplaced() throws IOException {
    Path path = Files.writeString(folder.resolve("control"), "mine");
    try (ServerSocketChannel server = server()) {
      assertThatThrownBy(() -> new SocketFile(path).bind(server))
          .hasMessageContaining("it is not a socket");
      assertThat(path).hasContent("mine");
    }
  }
}
