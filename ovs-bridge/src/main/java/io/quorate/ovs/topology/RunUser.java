package io.quorate.ovs.topology;

import io.quorate.base.disk.PrivatePaths;
import io.quorate.ovs.port.Capabilities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;

/**
 * The unprivileged user of the switch processes: the caller of sudo, else Quorate's own. It owns
 * their files and the bridges' OpenFlow sockets, and only its group may enter the run directory.
 */
public record RunUser(int user, int group) {

  /** Directories in the run directory in which those processes make files. */
  private static final List<RunFile> OWN =
      List.of(RunFile.SWITCHES, RunFile.INPUTS, RunFile.CONTROLLER);

  /** The search (x) bit of a directory's mode. */
  private static final int SEARCH = 1;

  private static final int READ = 4;

  private static final String UID = "unix:uid";
  private static final String GID = "unix:gid";

  /** Creates a run directory if it is missing, and closes it to other users. */
  public static void closeToOthers(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      RunFiles.makeOpen(directory.resolve("..").normalize());
      PrivatePaths.createDirectory(directory);
    }
    Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-x---"));
  }

  static void settle(Path directory) throws IOException {
    RunUser user = new RunUser(Capabilities.ordinaryUser(), Capabilities.ordinaryGroup());
    for (RunFile each : OWN) {
      user.ownAll(Files.createDirectories(each.in(directory)));
    }
    Files.setAttribute(directory, GID, user.group());
    // Logs and recordings hold the servers' secret seed.
    for (RunFile each : List.of(RunFile.SWITCHES, RunFile.INPUTS)) {
      Files.setPosixFilePermissions(
          each.in(directory), PosixFilePermissions.fromString("rwx------"));
    }
  }

  public static RunUser of(Path directory) {
    Path own = OWN.getFirst().in(directory);
    try {
      RunUser user =
          new RunUser((int) Files.getAttribute(own, UID), (int) Files.getAttribute(own, GID));
      if (user.user() == 0 || user.group() == 0) {
        throw new TopologyException(
            own + " is owned by root; give it back to the user who has started the fabric");
      }
      return user;
    } catch (IOException e) {
      throw new TopologyException("cannot read the owner of " + own + ": " + e.getMessage(), e);
    }
  }

  /** Changes the owner of a tree without following links. */
  public void ownAll(Path own) {
    if (!Files.isDirectory(own, LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (Stream<Path> files = Files.walk(own)) {
      for (Path each : files.toList()) {
        own(each);
      }
    } catch (IOException e) {
      throw new TopologyException("cannot change the owner of " + own + ": " + e.getMessage(), e);
    }
  }

  private void own(Path path) throws IOException {
    Files.setAttribute(path, UID, user, LinkOption.NOFOLLOW_LINKS);
    Files.setAttribute(path, GID, group, LinkOption.NOFOLLOW_LINKS);
  }

  /** For sockets that a process of root's has created. */
  public void ownSockets(List<Path> sockets) {
    for (Path each : sockets) {
      try {
        if (Files.exists(each)) {
          own(each);
        }
      } catch (IOException e) {
        throw new TopologyException(
            "cannot change the owner of " + each + ": " + e.getMessage(), e);
      }
    }
  }

  /**
   * The first of these paths, or of their parents, that the user cannot open; empty if there is
   * none.
   */
  public String closed(List<Path> directories) {
    for (Path directory : directories) {
      for (Path each = directory; each != null; each = each.getParent()) {
        if (Files.exists(each) && !mayOpen(each)) {
          return each.toString();
        }
      }
    }
    return "";
  }

  private boolean mayOpen(Path directory) {
    try {
      int mode = (int) Files.getAttribute(directory, "unix:mode");
      boolean own = (int) Files.getAttribute(directory, UID) == user;
      boolean ofGroup = (int) Files.getAttribute(directory, GID) == group;
      int bits = own ? mode >> 6 : ofGroup ? mode >> 3 : mode;
      return (bits & (Files.isDirectory(directory) ? SEARCH : READ)) != 0;
    } catch (IOException e) {
      return false;
    }
  }
}
