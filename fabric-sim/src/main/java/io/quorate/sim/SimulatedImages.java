package io.quorate.sim;

import io.quorate.base.random.SeededRandom;
import io.quorate.hosts.driver.HostFiles;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** The files of simulated images: a checksum, and then the server's state. */
final class SimulatedImages {

  private static final int DAMAGED_ONE_IN = 2;

  private SimulatedImages() {}

  static byte[] seal(byte[] state) {
    return ByteBuffer.allocate(Integer.BYTES + state.length)
        .putInt(Arrays.hashCode(state))
        .put(state)
        .array();
  }

  /** The state in an image; null if the image is damaged. */
  static byte @Nullable [] open(HostFiles files, String name) {
    byte[] state = files.read(name, Integer.BYTES, Integer.MAX_VALUE);
    return Arrays.equals(seal(state), files.read(name, 0, Integer.MAX_VALUE)) ? state : null;
  }

  static boolean isAnyDamaged(HostFiles files) {
    return files.names().stream()
        .anyMatch(each -> each.startsWith("image") && open(files, each) == null);
  }

  /** May change a byte of a new image. */
  static void mayDamage(HostFiles files, String name, SeededRandom random) {
    if (files.size(name) > 0 && random.nextInt(DAMAGED_ONE_IN) == 0) {
      long at = random.nextLong(files.size(name));
      files.write(name, at, new byte[] {(byte) ~files.read(name, at, 1)[0]});
    }
  }
}
