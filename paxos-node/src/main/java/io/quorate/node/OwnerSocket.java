package io.quorate.node;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.quorate.fabric.file.BadFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.BindException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.Channel;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The Unix socket in a data directory, through which the node's owner reaches a {@link
 * OwnerServer}. A connection carries one request, a line such as {@code 1 backup stock} that begins
 * with the version. The answer is {@link #DONE} and the result, or {@link #FAILED} and a message.
 */
final class OwnerSocket {

  static final String STATUS = "1 status";
  static final String BACKUP = "1 backup ";

  static final int DONE = 0;
  static final int FAILED = 1;

  /** Reads a result. */
  @FunctionalInterface
  interface Reader<T> {
    T read(InputStream in) throws IOException;
  }

  @FunctionalInterface
  private interface AddressUse {
    void at(UnixDomainSocketAddress address) throws IOException;
  }

  /** Below what any system allows in a socket's address. */
  private static final int PATH_BYTES_MAX = 100;

  private final Path file;
  private @Nullable Object boundKey;

  OwnerSocket(Path directory) {
    this.file = directory.toAbsolutePath().resolve("control.sock");
  }

  /**
   * Binds the channel; the caller holds the directory's lock. The socket gets its mode in a private
   * directory, so no other user can connect even for a moment.
   */
  void bind(ServerSocketChannel channel) throws IOException {
    if (!file.getFileSystem().equals(FileSystems.getDefault())) {
      throw new IOException("the data directory is not on the default file system");
    }
    if (Files.exists(file, NOFOLLOW_LINKS) && !attributes().isOther()) {
      throw new FileAlreadyExistsException(file.toString(), null, "it is not a socket");
    }
    Path hidden = Files.createTempDirectory(file.getParent(), ".control").resolve("s");
    try {
      withAddress(hidden, channel::bind);
      Files.setPosixFilePermissions(hidden, PosixFilePermissions.fromString("rw-------"));
      Files.move(hidden, file, StandardCopyOption.ATOMIC_MOVE);
      boundKey = attributes().fileKey();
    } finally {
      Files.deleteIfExists(hidden);
      Files.delete(hidden.getParent());
    }
  }

  /** Deletes the socket, unless it is another node's by now. */
  void unbind() {
    try {
      if (boundKey != null && boundKey.equals(attributes().fileKey())) {
        Files.delete(file);
      }
    } catch (IOException _) {
      // The next start replaces it.
    }
  }

  private BasicFileAttributes attributes() throws IOException {
    return Files.readAttributes(file, BasicFileAttributes.class, NOFOLLOW_LINKS);
  }

  /** Makes a request; the result is empty if no node listens. */
  <T> Optional<T> call(String request, long timeoutSeconds, Reader<T> reader) throws IOException {
    if (!Files.exists(file) || !attributes().isOther()) {
      return Optional.empty();
    }
    CompletableFuture<Void> watchdog = new CompletableFuture<>();
    try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      var _ =
          watchdog
              .completeOnTimeout(null, timeoutSeconds, TimeUnit.SECONDS)
              .thenRun(() -> close(channel));
      withAddress(file, channel::connect);
      Channels.newOutputStream(channel).write(request.getBytes(UTF_8));
      channel.shutdownOutput();
      InputStream in = Channels.newInputStream(channel);
      return switch (in.read()) {
        case DONE -> Optional.of(reader.read(in));
        case FAILED -> throw new IOException(new String(in.readAllBytes(), UTF_8));
        default -> throw new IOException("its node has closed the connection");
      };
    } catch (ConnectException _) {
      return Optional.empty(); // The node was killed.
    } catch (BindException e) { // This is how Java reports a lack of permission.
      throw BadFile.whole(
          file.toString(), String.valueOf(e.getMessage()), "run this as the node's user");
    } catch (AsynchronousCloseException e) {
      throw new IOException("its node has not answered in " + timeoutSeconds + " s", e);
    } finally {
      watchdog.cancel(false);
    }
  }

  static void close(Channel channel) {
    try {
      channel.close();
    } catch (IOException _) {
      // Nothing more is sent on it.
    }
  }

  /** A path that is too long for an address is reached through a link to its directory. */
  private static void withAddress(Path socket, AddressUse use) throws IOException {
    if (socket.toString().getBytes(UTF_8).length <= PATH_BYTES_MAX) {
      use.at(UnixDomainSocketAddress.of(socket));
      return;
    }
    Path link = Files.createTempDirectory("quorate").resolve("d");
    try {
      Files.createSymbolicLink(link, socket.getParent());
      use.at(UnixDomainSocketAddress.of(link.resolve(socket.getFileName())));
    } finally {
      Files.deleteIfExists(link);
      Files.delete(link.getParent());
    }
  }
}
