package io.quorate.ovs.server;

import io.quorate.hosts.process.LibraryLines;
import io.quorate.ovs.topology.RunFile;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Locale;

/** What one command has printed, which is a host's log from an offset on. */
public record ServerOutput(Path file, long from) {

  static final int BYTES_MAX = 8 << 20;

  private static final int READ_BYTES = 1 << 14;
  private static final int LINE_CHARS_MAX = 300;

  private static final String LIBRARY = LibraryLines.PREFIX;

  /**
   * The start of the error message saying that deterministic mode cannot control one of the
   * server's programs, because Quorate's C library cannot be preloaded into that program.
   */
  private static final String UNREACHED = LIBRARY + "cannot reach ";

  /** How it begins a line about any other server that it refuses. */
  private static final String REFUSED = LIBRARY + LibraryLines.REFUSED_SERVER;

  private static final String HELP = "docs/run/deterministic.md#what-it-does-not-cover";

  /** The file to which a host's commands print. */
  public static Path fileOf(Path runDirectory, String host) {
    return RunFile.LOGS.in(runDirectory).resolve("server-" + host + ".log").toAbsolutePath();
  }

  /** Of a command that is about to start. */
  public static ServerOutput next(Path file) {
    return new ServerOutput(file, file.toFile().length());
  }

  /**
   * Moves the end of a long output to the file's {@code .1}. A line that is printed just then may
   * be lost.
   */
  static void limit(Path file) {
    if (file.toFile().length() <= BYTES_MAX) {
      return;
    }
    try (FileChannel log =
        FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      try (FileOutputStream former = new FileOutputStream(file + ".1")) {
        var _ = log.transferTo(Math.max(0, log.size() - BYTES_MAX), BYTES_MAX, former.getChannel());
      } finally {
        log.truncate(0);
      }
    } catch (IOException noRoom) {
      // A full disk loses the former output.
    }
  }

  public String lastWords() {
    List<String> lines = lines();
    return lines.isEmpty()
        ? "it printed nothing"
        : lines.getLast() + LibraryLines.earlierRefusal(lines);
  }

  /**
   * Why the library for the log's clock cannot run the server; empty if the output does not say.
   */
  public String obstacle() {
    List<String> lines = lines();
    for (String line : lines.reversed()) {
      if (line.startsWith(LIBRARY + LibraryLines.FAILED_SET_UP)) {
        return line.substring(LIBRARY.length());
      }
      if (line.startsWith(UNREACHED) || line.startsWith(REFUSED)) {
        return "--deterministic %s; see %s".formatted(line.substring(LIBRARY.length()), HELP);
      }
    }
    // The library holds the service's port, so a bind that passes it by must fail.
    return lines.stream()
        .filter(each -> each.toLowerCase(Locale.ROOT).contains("already in use"))
        .findFirst()
        .map(each ->
            ("%s; if that is the service's port, the program may run outside"
                    + " deterministic mode; see %s")
                .formatted(each, HELP))
        .orElse("");
  }

  private List<String> lines() {
    try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
      long start = in.length() < from ? 0 : from; // The file was limited meanwhile.
      byte[] end = new byte[Math.clamp(in.length() - start, 0, READ_BYTES)];
      in.seek(in.length() - end.length);
      in.readFully(end);
      return new String(end, StandardCharsets.UTF_8)
          .lines()
          .map(String::strip)
          .filter(each -> !each.isEmpty())
          .map(ServerOutput::shortened)
          .toList();
    } catch (IOException unreadable) {
      return List.of(file + " tells why");
    }
  }

  /** The library's lines are known by their beginning, and others say most at their end. */
  private static String shortened(String line) {
    int length = Math.min(line.length(), LINE_CHARS_MAX);
    return line.startsWith(LIBRARY)
        ? line.substring(0, length)
        : line.substring(line.length() - length);
  }
}
