package io.quorate.fabric.switchprogram;

import io.quorate.base.random.SeededRandom;
import io.quorate.paxos.Configuration;
import io.quorate.spi.Feature;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What the members of a user's protocol share in one run, out of the protocol's sight.
 *
 * <p>The service runs on hosts, and need not be able to save its state. So a snapshot only stands
 * for the log that led to it: it is that log's digest and bytes drawn from it, and the log is kept
 * here. A member that restores it feeds its hosts from that log.
 */
public final class ProtocolGroup {
  private static final int SNAPSHOT_BYTES_LEAST = 500;
  private static final int SNAPSHOT_BYTES_MOST = 5_000;

  final Configuration first;
  private final Set<Feature> features;
  private final Map<Long, DecidedLog> snapshots = new LinkedHashMap<>();

  /** Members that the operator has ever asked to add, and to remove. */
  private final Set<Integer> invited = new TreeSet<>();

  private final Set<Integer> dismissed = new TreeSet<>();

  /** Every slot below this one was delivered by some member. */
  long deliveredBelow;

  /** The clients' requests that have reached a member. */
  long requests;

  public ProtocolGroup(Set<Feature> features, Configuration first) {
    this.features = features;
    this.first = first;
  }

  public boolean has(Feature feature) {
    return features.contains(feature);
  }

  // ---------------------------------------------------------------- snapshots

  byte[] snapshot(DecidedLog log) {
    snapshots.putIfAbsent(log.digest, log);
    return bytes(log.digest);
  }

  /** The log that a snapshot stands for; null if no member took it. */
  @Nullable DecidedLog log(byte[] snapshot) {
    if (snapshot.length < Long.BYTES) {
      return null;
    }
    long digest = ByteBuffer.wrap(snapshot).getLong();
    return Arrays.equals(snapshot, bytes(digest)) ? snapshots.get(digest) : null;
  }

  private static byte[] bytes(long digest) {
    SeededRandom random = new SeededRandom(digest);
    byte[] bytes = new byte[random.nextInt(SNAPSHOT_BYTES_LEAST, SNAPSHOT_BYTES_MOST + 1)];
    random.nextBytes(bytes);
    return ByteBuffer.wrap(bytes).putLong(digest).array();
  }

  // ---------------------------------------------------------------- changes

  /** The operator now wants other voters than before. */
  public void want(List<Integer> before, List<Integer> voters) {
    voters.stream().filter(each -> !before.contains(each)).forEach(invited::add);
    before.stream().filter(each -> !voters.contains(each)).forEach(dismissed::add);
  }

  public boolean wasDismissed(int member) {
    return dismissed.contains(member);
  }

  /** True if the operator has asked for every difference between the two. */
  boolean wasWanted(List<Integer> before, List<Integer> voters) {
    return voters.stream().allMatch(each -> before.contains(each) || invited.contains(each))
        && before.stream().allMatch(each -> voters.contains(each) || dismissed.contains(each));
  }
}
