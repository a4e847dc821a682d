package io.quorate.ovs.run;

import io.quorate.base.file.BadFile;
import io.quorate.ovs.server.DatagramLog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Compares what the service hosts received, as it was logged on the hosts themselves.
 *
 * <p>Hosts that have all must end with the same packets in the same order. Only one that was out of
 * step may have others before them, for an earlier server, and only one that was loaded may lack
 * the first. A host that lags must have a prefix, unless it was out of step.
 *
 * @param packets how many the hosts have in common
 * @param notServed hosts whose switches are not learners
 * @param unchecked logs that end early, each with the reason
 */
public record HostLogs(
    long packets,
    List<String> hosts,
    List<String> givenUp,
    List<String> notServed,
    List<String> differences,
    List<String> unchecked) {

  private static final int LENGTH_AT = 6;

  /**
   * What a host's switch says of it.
   *
   * @param packets the requests that make up its server's state; -1 if it may lack some of the last
   * @param disturbed true if it was ever out of step
   */
  record Claim(long packets, boolean disturbed) {}

  private record Log(String host, List<ByteBuffer> packets, Claim claim, boolean loaded) {

    boolean isComplete() {
      return claim.packets() >= 0;
    }

    /** The packets of the present server. */
    List<ByteBuffer> present() {
      boolean hasEarlier = claim.disturbed() && isComplete() && packets.size() > claim.packets();
      return hasEarlier ? last(packets, (int) claim.packets()) : packets;
    }
  }

  public HostLogs {
    hosts = List.copyOf(hosts);
    givenUp = List.copyOf(givenUp);
    notServed = List.copyOf(notServed);
    differences = List.copyOf(differences);
    unchecked = List.copyOf(unchecked);
  }

  /** Compares the logs in {@code folder} of the hosts that {@code claims} names. */
  static HostLogs compare(
      Path folder, Map<String, Claim> claims, List<String> givenUp, List<String> notServed) {
    List<Log> logs = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    new TreeMap<>(claims).forEach((host, claim) -> logs.add(read(folder, host, claim, unchecked)));
    // What a disturbed host has before it has caught up again cannot be placed.
    List<Log> placed =
        logs.stream()
            .filter(each -> each.isComplete() || !(each.claim().disturbed() || each.loaded()))
            .toList();
    List<String> differences = new ArrayList<>();
    Optional<Log> longest =
        placed.stream()
            .max(
                Comparator.comparing((Log each) -> !each.loaded())
                    .thenComparingInt(each -> each.present().size()));
    longest.ifPresent(other ->
        placed.stream()
            .map(each -> difference(each, other))
            .filter(each -> !each.isEmpty())
            .forEach(differences::add));
    return new HostLogs(
        common(placed, givenUp, notServed),
        logs.stream().map(Log::host).toList(),
        givenUp,
        notServed,
        differences,
        unchecked);
  }

  private static long common(List<Log> logs, List<String> givenUp, List<String> notServed) {
    OptionalLong ofComplete =
        logs.stream().filter(Log::isComplete).mapToLong(each -> each.claim().packets()).max();
    return ofComplete.orElseGet(() ->
        logs.stream()
            .filter(each -> !givenUp.contains(each.host()) && !notServed.contains(each.host()))
            .mapToLong(each -> each.packets().size())
            .min()
            .orElse(0));
  }

  /** Empty if there is none. */
  private static String difference(Log log, Log longest) {
    List<ByteBuffer> own = log.present();
    List<ByteBuffer> other = longest.present();
    if (log.loaded()) {
      if (!longest.isComplete()) {
        return "";
      }
      own = last(own, Math.min(own.size(), other.size()));
      other = last(other, own.size());
    }
    String differs = log.host() + " differs from " + longest.host();
    for (int i = 0; i < Math.min(own.size(), other.size()); i++) {
      if (!own.get(i).equals(other.get(i))) {
        return differs + " in packet " + (i + 1) + (log.loaded() ? " after its loaded state" : "");
      }
    }
    if (log.loaded() || !log.isComplete()) {
      return "";
    }
    if (longest.isComplete() && own.size() < other.size()) {
      return differs + ": it has " + own.size() + " packets";
    }
    return own.size() < log.claim().packets()
        ? "%s has %s packets, but its switch has sent it %s"
            .formatted(log.host(), own.size(), log.claim().packets())
        : "";
  }

  private static List<ByteBuffer> last(List<ByteBuffer> packets, int count) {
    return packets.subList(packets.size() - count, packets.size());
  }

  private static Log read(Path folder, String host, Claim claim, List<String> unchecked) {
    Path file = folder.resolve(host + DatagramLog.PACKETS);
    Path cut = folder.resolve(host + DatagramLog.CUT);
    try {
      boolean isCut = Files.exists(cut);
      if (isCut) {
        unchecked.add("the packets of " + host + ": " + Files.readString(cut));
      }
      List<ByteBuffer> packets = packets(ByteBuffer.wrap(Files.readAllBytes(file)));
      // Ticks go on while the logs and the claims are collected, and a joined step has several
      // packets. Both leave a record without a sender.
      if (packets.removeIf(each -> each.getLong(0) == 0) && claim.packets() >= 0) {
        claim = new Claim(packets.size(), claim.disturbed());
      }
      return new Log(
          host,
          packets,
          // A raw port that has missed a frame may have logged later ones before it could know.
          isCut ? new Claim(-1, true) : claim,
          Files.exists(folder.resolve(host + DatagramLog.LOADED)));
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), "cannot be read: " + e.getMessage(), "is it there?");
    }
  }

  /** Leaves out a last one that was half written when the log was copied. */
  private static List<ByteBuffer> packets(ByteBuffer log) {
    List<ByteBuffer> packets = new ArrayList<>();
    int at = 0;
    while (at + DatagramLog.HEADER_BYTES <= log.limit()) {
      int bytes = DatagramLog.HEADER_BYTES + Short.toUnsignedInt(log.getShort(at + LENGTH_AT));
      if (at + bytes <= log.limit()) {
        packets.add(log.slice(at, bytes));
      }
      at += bytes;
    }
    return packets;
  }
}
