package io.quorate.ovs.run;

import io.quorate.fabric.file.BadFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares what the service hosts received. All must have the same packets in the same order; a
 * host that was given up or is not served may have a prefix.
 *
 * @param packets length of the longest log
 * @param notServed hosts whose switches are not learners
 */
public record HostLogs(
    long packets,
    List<String> hosts,
    List<String> givenUp,
    List<String> notServed,
    List<String> differences) {

  private static final int HEADER_BYTES = 8;
  private static final int LENGTH_AT = 6;

  public HostLogs {
    hosts = List.copyOf(hosts);
    givenUp = List.copyOf(givenUp);
    notServed = List.copyOf(notServed);
    differences = List.copyOf(differences);
  }

  /**
   * Unless the logs are {@code complete}, any host may have a prefix, and only what all have is
   * counted.
   */
  static HostLogs compare(
      Map<String, Path> logs, List<String> givenUp, List<String> notServed, boolean complete) {
    Map<String, byte[]> bytes = new TreeMap<>();
    logs.forEach((host, file) -> bytes.put(host, read(file)));
    byte[] longest = {};
    String longestOf = "";
    for (Map.Entry<String, byte[]> each : bytes.entrySet()) {
      if (each.getValue().length > longest.length) {
        longest = each.getValue();
        longestOf = each.getKey();
      }
    }
    TreeSet<String> differences = new TreeSet<>();
    for (Map.Entry<String, byte[]> each : bytes.entrySet()) {
      byte[] own = each.getValue();
      int equal = Arrays.mismatch(own, longest);
      boolean isPrefix = equal < 0 || equal == own.length;
      boolean mayLack =
          !complete || givenUp.contains(each.getKey()) || notServed.contains(each.getKey());
      boolean fits = mayLack ? isPrefix : equal < 0;
      if (!fits) {
        differences.add(
            each.getKey()
                + " differs from "
                + longestOf
                + (isPrefix
                    ? ": it has " + count(own, own.length) + " packets"
                    : " in packet " + (count(own, equal) + 1)));
      }
    }
    byte[] common =
        complete
            ? longest
            : bytes.entrySet().stream()
                .filter(
                    each -> !givenUp.contains(each.getKey()) && !notServed.contains(each.getKey()))
                .map(Map.Entry::getValue)
                .min(Comparator.comparingInt(each -> each.length))
                .orElse(longest);
    return new HostLogs(
        count(common, common.length),
        List.copyOf(bytes.keySet()),
        givenUp,
        notServed,
        List.copyOf(differences));
  }

  private static byte[] read(Path file) {
    try {
      return Files.readAllBytes(file);
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + e.getMessage(), "is it there?");
    }
  }

  /** Counts the complete packets before an offset. */
  private static long count(byte[] log, int before) {
    long count = 0;
    int at = 0;
    while (at + HEADER_BYTES <= log.length) {
      int length = (log[at + LENGTH_AT] & 0xff) << 8 | (log[at + LENGTH_AT + 1] & 0xff);
      at += HEADER_BYTES + length;
      if (at > before) {
        break;
      }
      count++;
    }
    return count;
  }
}
