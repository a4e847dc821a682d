package io.quorate.operations.server;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import io.quorate.base.disk.PrivatePaths;
import io.quorate.operations.OperationFailure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A backup belongs to the user who has taken it, because other programs may run as the server's
 * account. The file {@code .quorate-owners} in the backup keeps the former owners for a restore.
 *
 * <p>Format 1 is the line {@code quorate owners 1}, and a line for each file: its user id, its
 * group id, its mode in octal, and its path as in a URL.
 */
public final class BackupOwners {

  private static final String NAME = ".quorate-owners";
  private static final String FORMAT = "quorate owners 1";
  private static final Pattern LINE =
      Pattern.compile("(\\d{1,10}) (\\d{1,10}) ([0-7]{1,4}) (\\S+)");
  private static final int PERMISSIONS = 07777;

  private record Owner(int user, int group, int mode) {}

  private BackupOwners() {}

  /**
   * Closes a copy of a server's folder to all but the caller. Its parent must be closed already.
   */
  public static void takeOver(Path copy) throws IOException {
    Path list = copy.resolve(NAME);
    Files.deleteIfExists(list);
    List<String> lines = new ArrayList<>(List.of(FORMAT));
    for (Path each : treeOf(copy)) {
      Map<String, Object> facts = Files.readAttributes(each, "unix:uid,gid,mode", NOFOLLOW_LINKS);
      lines.add(
          String.join(
              " ",
              Integer.toUnsignedString(number(facts, "uid")),
              Integer.toUnsignedString(number(facts, "gid")),
              Integer.toOctalString(number(facts, "mode") & PERMISSIONS),
              nameOf(each, copy)));
    }
    Files.write(list, lines, StandardOpenOption.CREATE_NEW);
    Map<String, Object> own = Files.readAttributes(copy.resolveSibling("."), "unix:uid,gid");
    for (Path each : treeOf(copy)) {
      // Even an unchanged owner clears a set-user-id bit, so no program becomes the caller's.
      chown(each, number(own, "uid"), number(own, "gid"));
    }
    Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rwx------"));
    PrivatePaths.giveToCaller(copy);
  }

  /**
   * Gives the files of a restored backup their former owners, and deletes the list. Other files,
   * and a folder without a list, stay as they are.
   */
  static void giveBack(Path folder) throws IOException {
    Map<String, Owner> owners = read(folder);
    if (owners.isEmpty()) {
      return;
    }
    // All hosts must see the same time.
    FileTime modified = Files.getLastModifiedTime(folder);
    Files.delete(folder.resolve(NAME));
    Files.setLastModifiedTime(folder, modified);
    for (Path each : treeOf(folder).reversed()) {
      Owner owner = owners.get(nameOf(each, folder));
      if (owner != null) {
        chown(each, owner.user(), owner.group());
        if (!Files.isSymbolicLink(each)) {
          Files.setAttribute(each, "unix:mode", owner.mode());
        }
      }
    }
  }

  /** Throws if the folder has a list that {@link #giveBack} could not read. */
  static void check(Path folder) throws IOException {
    var _ = read(folder);
  }

  private static Map<String, Owner> read(Path folder) throws IOException {
    Path list = folder.resolve(NAME);
    if (!Files.isRegularFile(list, NOFOLLOW_LINKS)) {
      return Map.of();
    }
    List<String> lines = Files.readAllLines(list, StandardCharsets.ISO_8859_1);
    if (lines.size() < 2 || !lines.getFirst().equals(FORMAT)) {
      throw damaged(list);
    }
    Map<String, Owner> owners = new HashMap<>();
    for (String each : lines.subList(1, lines.size())) {
      Matcher line = LINE.matcher(each);
      if (!line.matches()) {
        throw damaged(list);
      }
      owners.put(
          line.group(4),
          new Owner(
              (int) Long.parseLong(line.group(1)),
              (int) Long.parseLong(line.group(2)),
              Integer.parseInt(line.group(3), 8)));
    }
    return owners;
  }

  private static OperationFailure damaged(Path list) {
    return new OperationFailure(
        list
            + " is damaged, or a later release has written it; delete it to use the files with their present owners");
  }

  private static List<Path> treeOf(Path folder) throws IOException {
    try (Stream<Path> all = Files.walk(folder)) {
      return all.sorted().toList();
    }
  }

  /** A URL has the bytes of a name, whatever the locale. */
  private static String nameOf(Path file, Path folder) {
    String below = file.toUri().getRawPath().substring(folder.toUri().getRawPath().length());
    return below.isEmpty() ? "." : below.replaceFirst("/$", "");
  }

  private static int number(Map<String, Object> facts, String name) {
    return (int) Objects.requireNonNull(facts.get(name));
  }

  private static void chown(Path file, int user, int group) throws IOException {
    Files.setAttribute(file, "unix:uid", user, NOFOLLOW_LINKS);
    Files.setAttribute(file, "unix:gid", group, NOFOLLOW_LINKS);
  }
}
