package io.quorate.testkit;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** The fabrics that come with the test kit. */
final class ShippedFabrics {

  static final List<String> NAMES =
      List.of(
          "campus-paxos",
          "leaf-spine-five-kv",
          "leaf-spine-five",
          "server-backed",
          "three-machines",
          "two-groups",
          "two-sites-kv",
          "wan-three-fast",
          "wan-three-kv-leases",
          "wan-three-kv",
          "wan-three-sampled",
          "wan-three-standby-kv",
          "wan-three-standby",
          "wan-three-store",
          "wan-three-volatile",
          "wan-three");

  private static final String SUFFIX = ".yaml";

  private ShippedFabrics() {}

  /**
   * Reads a shipped fabric by name, or a fabric file by path.
   *
   * @throws BadFile if it is missing or invalid
   */
  static Fabric read(String name) {
    if (name.endsWith(SUFFIX) || name.contains("/")) {
      return FabricFile.read(Path.of(name));
    }
    if (!NAMES.contains(name)) {
      throw BadFile.whole(
          "fabric \"" + name + "\"",
          "does not come with the test kit",
          Nearest.advice(name, NAMES, "name a file, or one of"));
    }
    String resource = "/fabrics/" + name + SUFFIX;
    try (InputStream in = ShippedFabrics.class.getResourceAsStream(resource)) {
      if (in == null) {
        throw new IllegalStateException("the test kit was packaged without " + resource);
      }
      return FabricFile.parse(TextFile.of(name, in.readNBytes(TextFile.BYTES_MAX + 1)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
