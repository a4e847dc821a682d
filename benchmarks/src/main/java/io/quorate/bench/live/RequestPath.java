package io.quorate.bench.live;

import io.quorate.fabric.switchprogram.PaxosFrame;
import io.quorate.ovs.record.Input;
import io.quorate.ovs.record.InputLogReader;
import io.quorate.ovs.topology.RunFile;
import io.quorate.paxos.message.Message;
import io.quorate.paxos.wire.Decoded;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Splits the latency of a single client's requests into stages. The times come from the recorded
 * inputs of the leader S1 and its nearest follower S2, which share the machine's monotonic clock.
 */
final class RequestPath {

  static final List<String> STAGES =
      List.of(
          "ACCEPT to the follower",
          "its sync",
          "LEARN to the leader",
          "its sync",
          "reply and next request");

  private static final int FOLLOWER = 2;

  /** When requests arrived at one switch, and when its syncs ended. */
  private final NavigableSet<Long> requests = new TreeSet<>();

  private final NavigableSet<Long> syncs = new TreeSet<>();

  /** Arrival times by slot. */
  private final Map<Long, Long> accepts = new HashMap<>();

  private final Map<Long, Long> learns = new HashMap<>();

  private RequestPath(Path recording, long fromNs, long toNs) {
    try (InputLogReader reader = InputLogReader.open(recording)) {
      Input input = reader.next();
      for (; input != null && input.timeNs() < toNs; input = reader.next()) {
        if (input.timeNs() >= fromNs) {
          add(input);
        }
      }
    }
  }

  private void add(Input input) {
    if (input instanceof Input.Synced) {
      syncs.add(input.timeNs());
    } else if (input instanceof Input.Arrived arrived
        && PaxosFrame.read(arrived.frame()) instanceof Decoded.Frame frame) {
      switch (frame.envelope().message()) {
        case Message.Client _ -> requests.add(input.timeNs());
        case Message.Accept accept -> accepts.putIfAbsent(accept.slot(), input.timeNs());
        case Message.Learn learn when frame.envelope().sender() == FOLLOWER ->
            learns.putIfAbsent(learn.slot(), input.timeNs());
        default -> {}
      }
    }
  }

  /** The median of each stage in microseconds; empty if the interval has no request led by S1. */
  static double[] mediansUs(Path runDirectory, long fromNs, long toNs) {
    Path inputs = RunFile.INPUTS.in(runDirectory);
    RequestPath leader = new RequestPath(inputs.resolve("S1-0-1.inputs"), fromNs, toNs);
    RequestPath follower = new RequestPath(inputs.resolve("S2-0-1.inputs"), fromNs, toNs);
    List<long[]> paths = new ArrayList<>();
    follower.accepts.forEach(
        (slot, accepted) -> {
          Long requested = leader.requests.floor(accepted);
          Long synced = follower.syncs.higher(accepted);
          Long learned = leader.learns.get(slot);
          Long next = leader.requests.higher(accepted);
          Long replied = next == null ? null : leader.syncs.lower(next);
          if (requested != null
              && synced != null
              && learned != null
              && replied != null
              && next != null) {
            paths.add(new long[] {requested, accepted, synced, learned, replied, next});
          }
        });
    return paths.isEmpty()
        ? new double[0]
        : IntStream.range(0, STAGES.size()).mapToDouble(stage -> medianUs(paths, stage)).toArray();
  }

  private static double medianUs(List<long[]> paths, int stage) {
    long[] ns = paths.stream().mapToLong(path -> path[stage + 1] - path[stage]).sorted().toArray();
    return ns[ns.length / 2] / 1e3;
  }
}
