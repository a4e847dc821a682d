package io.quorate.trunk.socket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The file of a Unix socket to which only its owner can connect. Its path may have any length. */
public final class SocketFile {

  @FunctionalInterface
  private interface AddressUse {
    void at(UnixDomainSocketAddress address) throws IOException;
  }

  /** Below what any system allows in a socket's address. */
  private static final int PATH_BYTES_MAX = 100;

  private static final String HIDDEN = ".control";

  private final Path file;
  private @Nullable Object boundKey;

  public SocketFile(Path file) {
    this.file = file.toAbsolutePath();
  }

  /**
   * Binds the channel, and replaces an earlier socket. The socket gets its mode in a private
   * directory, so no other user can connect even for a moment.
   */
  public void bind(ServerSocketChannel channel) throws IOException {
    if (!file.getFileSystem().equals(FileSystems.getDefault())) {
      throw new IOException("its directory is not on the default file system");
    }
    if (Files.exists(file, NOFOLLOW_LINKS) && !attributes().isOther()) {
      throw new FileAlreadyExistsException(file.toString(), null, "it is not a socket");
    }
    Path hidden = Files.createTempDirectory(file.getParent(), HIDDEN).resolve("s");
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

  /** True for the name of what a process leaves beside its socket if it is killed while binding. */
  public static boolean isLeftover(String name) {
    return name.matches(Pattern.quote(HIDDEN) + "[0-9]+");
  }

  /** Deletes the socket, unless it is another process's by now. */
  public void unbind() {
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

  /** True if the file is there and is a socket, whether or not anybody listens. */
  public boolean exists() throws IOException {
    return Files.exists(file) && attributes().isOther();
  }

  public void connect(SocketChannel channel) throws IOException {
    withAddress(file, channel::connect);
  }

  @Override
  public String toString() {
    return file.toString();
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
