package io.quorate.ovs.topology;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Briefly raises {@code net.core.rmem_default} and {@code wmem_default} while Open vSwitch opens
 * its sockets: it never asks for more, and the default holds only about 250 small frames.
 *
 * <p>The settings are machine-wide. A lock serialises changes, and the old values are saved so that
 * the next process can restore them after a crash. A container can at most read them, and may see
 * its host change them at any time, so it neither saves nor restores anything.
 */
final class SocketBuffers {

  static final String LOCK = "socket-buffers";

  /** Separate from the lock file, because closing that would release the lock. */
  static final Path BEFORE = FileLocks.file("socket-buffers.before");

  private static final List<Path> SETTINGS =
      List.of(
          Path.of("/proc/sys/net/core/rmem_default"), Path.of("/proc/sys/net/core/wmem_default"));
  private static final Pattern BLANK = Pattern.compile("\\s+");

  private static final String REFUSED =
      "cannot enlarge the socket buffers, so bursts may be lost: ";

  private static final int VALUE_BYTES_MAX = 64;

  private SocketBuffers() {}

  /** Runs the work in any case; returns why buffers could not be raised, or an empty string. */
  static String raised(int bytes, Runnable work) {
    if (bytes <= 0) {
      work.run();
      return "";
    }
    if (!areWritable()) {
      work.run();
      return shortfall(bytes);
    }
    try (FileLocks.Held held = FileLocks.await(LOCK)) {
      assert held.lock().isValid();
      restore();
      String refused = raise(bytes);
      try {
        work.run();
      } finally {
        restore();
      }
      return refused;
    }
  }

  /** Restores the values after a crash, unless another process holds the lock. */
  static void mend() {
    if (!areWritable()) {
      return;
    }
    FileLocks.attempt(LOCK)
        .ifPresent(held -> {
          try (held) {
            restore();
          }
        });
  }

  private static boolean areWritable() {
    return SETTINGS.stream().allMatch(Files::isWritable);
  }

  /** Empty if the settings are large enough as they are. */
  private static String shortfall(int bytes) {
    try {
      for (Path each : SETTINGS) {
        if (Long.parseLong(value(each)) < bytes) {
          return REFUSED + each + " is read-only here";
        }
      }
      return "";
    } catch (IOException e) {
      return REFUSED + e.getMessage();
    }
  }

  private static String raise(int bytes) {
    try {
      StringBuilder before = new StringBuilder();
      for (Path each : SETTINGS) {
        before.append(value(each)).append('\n');
      }
      Files.writeString(BEFORE, before);
      for (Path each : SETTINGS) {
        if (Long.parseLong(value(each)) < bytes) {
          Files.writeString(each, bytes + "\n");
        }
      }
      return "";
    } catch (IOException e) {
      return REFUSED + e.getMessage();
    }
  }

  /** A setting can only be read whole, at once. */
  static String value(Path setting) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(VALUE_BYTES_MAX);
    try (FileChannel channel = FileChannel.open(setting)) {
      channel.read(buffer);
    }
    return new String(buffer.array(), 0, buffer.position(), StandardCharsets.US_ASCII).strip();
  }

  private static void restore() {
    try {
      if (!Files.exists(BEFORE)) {
        return;
      }
      String[] values = BLANK.split(Files.readString(BEFORE).strip(), -1);
      // Written half, nothing was raised yet.
      for (int i = 0; values.length == SETTINGS.size() && i < values.length; i++) {
        if (!value(SETTINGS.get(i)).equals(values[i])) {
          Files.writeString(SETTINGS.get(i), values[i] + "\n");
        }
      }
      Files.delete(BEFORE);
    } catch (IOException e) {
      throw new TopologyException(
          "cannot restore net.core.rmem_default and wmem_default: " + e.getMessage(), e);
    }
  }
}
