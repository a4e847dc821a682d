package io.quorate.fabric.switchprogram;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.PaxosGroup;
import io.quorate.paxos.Configuration;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What the members of a user's protocol share in a simulated run, out of the protocol's sight. A
 * live member has one for itself.
 *
 * <p>The service runs on hosts, and need not be able to save its state. So a snapshot only stands
 * for the log that led to it: it is that log's digest and bytes drawn from it, and the log is kept
 * here. A member that restores it feeds its hosts from that log.
 */
public final class ProtocolGroup {
  private static final int SNAPSHOT_BYTES_LEAST = 500;
  private static final int SNAPSHOT_BYTES_MOST = 5_000;

  final Configuration first;
  final ProtocolCode code;
  final Supplier<ClientReads.Store> stores;
  final Directory directory;
  final PaxosGroup description;

  /** The members that have a server. */
  final List<Integer> serving;

  final int frameBytesMax;

  private final Set<Feature> features;

  /** By member, its latest view for each of the code's invariants. */
  private final Map<Integer, List<Object>> views = new TreeMap<>();

  private final Map<Long, DecidedLog> snapshots = new LinkedHashMap<>();

  /** Members that the operator has ever asked to add, and to remove. */
  private final Set<Integer> invited = new TreeSet<>();

  private final Set<Integer> dismissed = new TreeSet<>();

  /** Every slot below this one was delivered by some member. */
  long deliveredBelow;

  /** The clients' requests that have reached a member. */
  long requests;

  public ProtocolGroup(
      ProtocolCode code,
      Directory directory,
      int frameBytesMax,
      Supplier<ClientReads.Store> stores) {
    this.stores = stores;
    Fabric fabric = directory.fabric();
    this.code = code;
    this.directory = directory;
    this.description = fabric.group();
    this.frameBytesMax = frameBytesMax;
    this.features = code.members().get().features();
    this.first = description.initial();
    this.serving =
        description.nodes(
            fabric.hosts().stream().filter(fabric::serves).map(Host::attachedTo).toList());
  }

  /** Checks the user's invariants, if the step has changed what they see of this member. */
  void stepped(int member, OrderingProtocol protocol) {
    List<GroupInvariant<OrderingProtocol, ?>> invariants = code.invariants();
    if (invariants.isEmpty()) {
      return;
    }
    List<Object> now = GroupInvariant.views(invariants, protocol);
    if (!now.equals(views.put(member, now)) && views.size() == description.members().size()) {
      GroupInvariant.check(invariants, views.values());
    }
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
