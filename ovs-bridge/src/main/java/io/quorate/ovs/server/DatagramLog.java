package io.quorate.ovs.server;

import io.quorate.ovs.process.LogLine;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;

/**
 * Logs the datagrams that a service host receives: source address (4 bytes), port (2), length (2)
 * and payload, big-endian. Entries reach the file in batches, or at a {@link #flush}. A full or
 * failing log ends with a note, and never stops the server. Thread-safe.
 */
public final class DatagramLog {

  /** Follows the host's name in the name of its log. */
  public static final String PACKETS = ".packets";

  /** An empty file beside a log that begins at a loaded state. */
  public static final String LOADED = ".loaded";

  /** A file beside a log that ends early, with the reason. */
  public static final String CUT = ".cut";

  public static final int HEADER_BYTES = 8;

  /**
   * A log that grows beyond this outside a run is given up, since a later run starts new servers.
   */
  static final long UNCHECKED_BYTES_MAX = 4 << 20;

  private static final long NOTABLE_BYTES = 1 << 20;
  private static final long BYTES_MAX = 1 << 30;
  private static final int ENTRY_BYTES_MAX = HEADER_BYTES + 0xffff;

  private final Path directory;
  private final String host;
  private final FileOutputStream out;
  private final ByteBuffer batch = ByteBuffer.allocate(2 * ENTRY_BYTES_MAX);
  private final BooleanSupplier isChecked;
  private volatile boolean isGivenUp;
  private long bytes;
  private boolean over;

  DatagramLog(Path directory, String host, BooleanSupplier isChecked) throws IOException {
    this.isChecked = isChecked;
    this.directory = directory;
    this.host = host;
    this.out = new FileOutputStream(directory.resolve(host + PACKETS).toFile(), true);
  }

  synchronized void received(int sourceIp, int sourcePort, byte[] payload) {
    if (!isGivenUp && (over || bytes > UNCHECKED_BYTES_MAX) && !isChecked.getAsBoolean()) {
      isGivenUp = true;
      end("no run checks it");
    }
    if (bytes > BYTES_MAX) {
      end("it has reached its size limit");
    }
    if (over) {
      return;
    }
    batch.putInt(sourceIp).putShort((short) sourcePort).putShort((short) payload.length);
    batch.put(payload);
    bytes += HEADER_BYTES + payload.length;
    if (batch.remaining() < ENTRY_BYTES_MAX) {
      flush();
    }
  }

  boolean isGivenUp() {
    return isGivenUp;
  }

  synchronized void flush() {
    int length = batch.position();
    batch.clear();
    try {
      out.write(batch.array(), 0, length);
    } catch (IOException e) {
      end("it cannot be written: " + e.getMessage());
    }
  }

  /** Ends the log and frees its room, unless it takes next to none. */
  synchronized void giveWay() {
    if (bytes < NOTABLE_BYTES) {
      return;
    }
    batch.clear();
    bytes = 0;
    try {
      out.getChannel().truncate(0);
      end("it was emptied, because its disk was nearly full");
    } catch (IOException e) {
      end("it cannot be emptied: " + e.getMessage());
    }
  }

  /** Begins anew, for a server that is empty or has just been {@code loaded}. */
  synchronized void clear(boolean loaded) {
    if (isGivenUp) {
      return;
    }
    try {
      batch.clear();
      out.getChannel().truncate(0);
      bytes = 0;
      over = false;
      Files.deleteIfExists(directory.resolve(host + CUT));
      Files.deleteIfExists(directory.resolve(host + LOADED));
      if (loaded) {
        Files.createFile(directory.resolve(host + LOADED));
      }
    } catch (IOException e) {
      end("it cannot be emptied: " + e.getMessage());
    }
  }

  synchronized void end(String why) {
    if (over) {
      return;
    }
    over = true;
    System.err.println(LogLine.of("the log of " + host + " ends: " + why));
    try {
      Files.writeString(directory.resolve(host + CUT), why);
    } catch (IOException e) {
      System.err.println(LogLine.of("that cannot be noted beside it: " + e.getMessage()));
    }
  }
}
