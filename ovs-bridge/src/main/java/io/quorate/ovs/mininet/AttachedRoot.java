package io.quorate.ovs.mininet;

import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The directory that has one for each attachment. */
public final class AttachedRoot {

  private AttachedRoot() {}

  /** Where attached fabrics have their state: beside the live ones. */
  public static Path place(Path root, String name) {
    Path live = root.toAbsolutePath().normalize();
    return live.resolveSibling(live.getFileName() + "-attached").resolve(name);
  }

  /** Names of attached fabrics whose owner was killed. */
  public static List<String> abandoned(Path root) {
    Path attached = place(root, ".").normalize();
    if (!Files.isDirectory(attached)) {
      return List.of();
    }
    try (Stream<Path> directories = Files.list(attached)) {
      return directories
          .filter(AttachedState::exists)
          .filter(each -> !AttachedState.read(each).owner().isAlive())
          .map(each -> each.getFileName().toString())
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new TopologyException("cannot read " + attached + ": " + e.getMessage(), e);
    }
  }

  /** Removes the directory above a removed attachment's, if it is empty. */
  static void removeIfEmpty(Path directory) {
    Path root = directory.getParent();
    if (root != null && root.toString().endsWith("-attached")) {
      // Others may be attached still.
      var _ = root.toFile().delete();
    }
  }
}
