package io.quorate.operations.server;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The files with which every new server starts, from {@code --files}. A replay needs the same files
 * for ever. So a fabric copies them at its first start, and never uses the user's folder again.
 *
 * @param given the user's folder; null for none
 */
public record FirstFiles(Path runDirectory, @Nullable Path given) {

  private static final Path SERVER_DIR = Path.of(HostCommand.OWN_FOLDER, "files");

  private Path copy() {
    return RunFile.KEPT.in(runDirectory).resolve("files");
  }

  /** Is written after the copy, and is empty for a fabric without files. */
  private Path digestFile() {
    return RunFile.KEPT.in(runDirectory).resolve("files1.digest");
  }

  /**
   * Tells accidental differences between machines; empty if there are no files. Throws if they are
   * unfit.
   */
  public String digest() {
    try {
      if (Files.exists(digestFile())) {
        return Files.readString(digestFile());
      }
      return given == null ? "" : digestOf(fit(given));
    } catch (IOException | UncheckedIOException e) {
      throw unfit("cannot read " + e.getMessage() + "; run as root");
    }
  }

  /** Names the user's folder. Releases up to 0.8.0 do not write it. */
  private Path sourceFile() {
    return RunFile.KEPT.in(runDirectory).resolve("files1.source");
  }

  /**
   * Throws if the fabric has begun with other files than the given ones, which it would ignore. The
   * folder from which it has begun may have been deleted.
   */
  public void requireSameAsKept() {
    if (given == null || !Files.exists(digestFile())) {
      return;
    }
    try {
      boolean isSame =
          Files.exists(given)
              ? isSameAsKept(fit(given))
              : Files.exists(sourceFile())
                  && Files.readString(sourceFile()).equals(given.toString());
      if (!isSame) {
        throw unfit(
            runDirectory
                + " has data that did not begin with these files; to go on with that data, leave --files out. To restore the files, start a new fabric: give --data a new folder, or first run `quorate live down NAME --delete-data`");
      }
    } catch (IOException | UncheckedIOException e) {
      throw unfit("cannot read " + e.getMessage() + "; run as root");
    }
  }

  /** A new copy of the same files has other times. */
  private boolean isSameAsKept(Path folder) throws IOException {
    return digestOf(folder).equals(Files.readString(digestFile()))
        || (Files.exists(copy()) && digestOf(folder, false).equals(digestOf(copy(), false)));
  }

  /** Makes the fabric's own copy, unless an earlier start has made it. */
  void keep() throws IOException {
    String digest = digest();
    if (Files.exists(digestFile())) {
      return;
    }
    var _ = PrivateFolders.make(RunFile.KEPT.in(runDirectory));
    PrivateFolders.remove(copy());
    if (given != null) {
      copy(given.toRealPath(), copy());
      if (!digestOf(copy()).equals(digest)) {
        throw unfit("the files have changed during the copy; stop the program that writes them");
      }
      new Shell(runDirectory).run("sync", "--file-system", copy().toString());
      AtomicFile.replaceDurably(sourceFile(), given.toString());
    }
    AtomicFile.replaceDurably(digestFile(), digest);
  }

  void copyTo(Path folder) {
    if (!digest().isEmpty()) {
      copy(copy(), folder);
      UncheckedIo.run(() -> BackupOwners.giveBack(folder));
    }
  }

  private void copy(Path from, Path to) {
    new Shell(runDirectory).run("cp", "-aT", "--reflink=auto", from.toString(), to.toString());
  }

  private Path fit(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      throw unfit("there is no such folder; name the folder that holds the server's files");
    }
    Path real = folder.toRealPath();
    if (runDirectory.toFile().getCanonicalFile().toPath().startsWith(real)) {
      throw unfit("the fabric's own folder is inside it; keep the two apart");
    }
    BackupOwners.check(real);
    return real;
  }

  private String digestOf(Path folder) throws IOException {
    return digestOf(folder, true);
  }

  private String digestOf(Path folder, boolean withTimes) throws IOException {
    CRC32C sum = new CRC32C();
    try (Stream<Path> all = Files.walk(folder);
        OutputStream out = new CheckedOutputStream(OutputStream.nullOutputStream(), sum)) {
      for (Path each : all.skip(1).sorted().toList()) {
        Map<String, Object> facts =
            Files.readAttributes(each, "unix:mode,uid,gid", LinkOption.NOFOLLOW_LINKS);
        long seconds =
            withTimes
                ? Files.getLastModifiedTime(each, LinkOption.NOFOLLOW_LINKS).to(TimeUnit.SECONDS)
                : 0;
        Path name = folder.relativize(each);
        String target =
            Files.isSymbolicLink(each) ? targetOf(name, Files.readSymbolicLink(each)) : "";
        out.write(
            "%s %s %s %s %s %s\0"
                .formatted(
                    name, facts.get("mode"), facts.get("uid"), facts.get("gid"), seconds, target)
                .getBytes(StandardCharsets.UTF_8));
        if (Files.isRegularFile(each, LinkOption.NOFOLLOW_LINKS)) {
          Files.copy(each, out);
        }
      }
    }
    return HexFormat.of().toHexDigits((int) sum.getValue());
  }

  /** Through a link that leads outside, all servers would write to the user's original. */
  private String targetOf(Path link, Path target) {
    if (!SERVER_DIR.resolve(link).resolveSibling(target).normalize().startsWith(SERVER_DIR)) {
      throw unfit("the link " + link + " leads out of the folder; replace the link by a copy");
    }
    return target.toString();
  }

  private OperationFailure unfit(String why) {
    return new OperationFailure("--files " + (given == null ? copy() : given) + ": " + why);
  }
}
