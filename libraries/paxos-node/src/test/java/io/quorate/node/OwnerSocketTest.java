package io.quorate.node;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.quorate.node.status.OwnerSocket;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
final class OwnerSocketTest {

  /** A node goes on without its socket after an IOException, but not after any other. */
  @Test
  void aDirectoryOnAnotherFileSystemHasNoSocket(@TempDir Path folder) throws IOException {
    try (FileSystem other =
            FileSystems.newFileSystem(folder.resolve("data.zip"), Map.of("create", true));
        ServerSocketChannel channel = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      assertThatIOException()
          .isThrownBy(() -> new OwnerSocket(other.getPath("/")).file.bind(channel))
          .withMessageContaining("default file system");
    }
  }
}
