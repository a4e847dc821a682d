package io.quorate.operations.server;

import io.quorate.operations.OperationFailure;
import io.quorate.operations.plan.FolderVote;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The checksums of all files in a server's folder. They are computed in the background, and are
 * handed out in pages, since a message has a limit of time and of size. Thread-safe.
 */
public final class FolderListing {
  private static final int PAGE_CHARS = 32_000;
  private static final int CHARS_BESIDE_NAME = 100;

  /**
   * Some of the files.
   *
   * @param server the process id of the folder's server when the listing began, or 0
   */
  public record Page(List<FolderVote.File> files, boolean isLast, long server) {}

  private final long server;
  private final CompletableFuture<List<FolderVote.File>> files;

  FolderListing(Path folder, long server) {
    this.server = server;
    this.files =
        CompletableFuture.supplyAsync(
            () -> read(folder), Thread.ofPlatform().daemon().name("listing")::start);
  }

  /** Null until all files have been read. Throws if one cannot be read. */
  @Nullable Page page(int from) {
    if (files.isCompletedExceptionally()) {
      throw new OperationFailure(String.valueOf(files.exceptionNow().getMessage()));
    }
    if (!files.isDone()) {
      return null;
    }
    List<FolderVote.File> all = files.resultNow();
    int to = from;
    for (int chars = 0; to < all.size() && chars < PAGE_CHARS; to++) {
      chars += all.get(to).name().length() + CHARS_BESIDE_NAME;
    }
    return new Page(all.subList(from, to), to == all.size(), server);
  }

  /** Leaves out sockets and pipes, which no copy of the folder needs. */
  static List<FolderVote.File> read(Path folder) {
    List<FolderVote.File> files = new ArrayList<>();
    byte[] buffer = new byte[1 << 18];
    // Unlike a path's text, a URI keeps all bytes of a name.
    int prefix = folder.toUri().getRawPath().length();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path each : all.skip(1).sorted().toList()) {
        var facts =
            Files.readAttributes(each, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        if (!facts.isOther()) {
          String name = each.toUri().getRawPath().substring(prefix).replaceFirst("/$", "");
          long bytes = facts.isRegularFile() ? facts.size() : 0;
          files.add(new FolderVote.File(name, bytes, checksum(each, facts, buffer)));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return files;
  }

  private static long checksum(Path file, BasicFileAttributes facts, byte[] buffer)
      throws IOException {
    CRC32C sum = new CRC32C();
    var rights = Files.readAttributes(file, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
    String target = facts.isSymbolicLink() ? Files.readSymbolicLink(file).toString() : "";
    sum.update(
        "%s %s %s %s"
            .formatted(rights.get("mode"), rights.get("uid"), rights.get("gid"), target)
            .getBytes(StandardCharsets.UTF_8));
    if (facts.isRegularFile()) {
      try (InputStream in = Files.newInputStream(file, LinkOption.NOFOLLOW_LINKS)) {
        for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
          sum.update(buffer, 0, count);
        }
      }
    }
    return sum.getValue();
  }
}
