package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.build.Rounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Outcomes stay true under a random mix of power cuts, partitions, hung or lost disks and changes.
 * For a campaign, set the system properties {@code seeds} and {@code firstSeed}.
 */
final class RandomFaultsTest {

  private final VirtualCluster cluster = new VirtualCluster();
  private final List<Integer> members = new ArrayList<>(cluster.founders);
  private final Map<String, CompletableFuture<byte[]>> commands = new LinkedHashMap<>();

  /** Each read, with the highest position that had been answered when it began. */
  private final Map<CompletableFuture<byte[]>, Integer> reads = new LinkedHashMap<>();

  private final AddressFaults addressFaults = new AddressFaults(cluster);
  private int answered;
  private int lastId = 3;

  static IntStream seeds() {
    int first = Integer.getInteger("firstSeed", 0);
    return IntStream.range(first, first + Integer.getInteger("seeds", Rounds.of(3)));
  }

  @ParameterizedTest(
      name = "mvn -pl fabric-sim test -Dtest=RandomFaultsTest -Dseeds=1 -DfirstSeed={0}")
  @MethodSource("seeds")
  void outcomesAgreeWithTheFinalState(int seed) {
    cluster.random = new SplittableRandom(seed);
    cluster.jitterNs = 1L << (14 + draw(12));
    cluster.settings = config -> config.withSnapshotAfterBytes(1L << (9 + seed % 10));
    cluster.found();
    for (int round = 0; round < 3; round++) {
      int changed = beginChange();
      for (int step = 0; step < 40; step++) {
        request(anyMember());
        disturb(anyMember());
        cluster.run(Duration.ofNanos(1L << (16 + draw(16))));
      }
      cluster.loss = (_, _, _) -> false;
      cluster.resumeDisks();
      finishChange(changed);
    }
    cluster.run(Duration.ofSeconds(11));
    commands.replaceAll(this::retryIfUnknown);
    cluster.run(Duration.ofSeconds(3));
    check(List.of(cluster.read(anyMember()).split(" ", -1)));
  }

  private int draw(int bound) {
    return cluster.random.nextInt(bound);
  }

  private int anyMember() {
    return members.get(draw(members.size()));
  }

  /** Wipes a member or starts to add one, and returns its id. */
  @SuppressWarnings("FutureReturnValueIgnored") // The change is repeated after the faults.
  private int beginChange() {
    int id = draw(2) == 0 ? anyMember() : ++lastId;
    if (members.contains(id)) {
      cluster.wipe(id);
    } else {
      cluster.group(anyMember()).add(id, cluster.addresses.apply(id));
      members.add(id);
    }
    cluster.founders = List.copyOf(members);
    cluster.start(id);
    return id;
  }

  private void finishChange(int id) {
    cluster.get(cluster.group(members.getFirst()).add(id, cluster.addresses.apply(id)));
    if (members.size() > 3 && draw(3) > 0) {
      Group asked = cluster.group(anyMember());
      int leaving = members.remove(/* index */ draw(members.size()));
      cluster.run(Duration.ofSeconds(1));
      cluster.get(asked.remove(leaving));
      cluster.crash(leaving);
    }
  }

  private void request(int id) {
    String command = "c" + commands.size();
    commands.put(
        command,
        cluster
            .group(id)
            .propose(bytes(command), Duration.ofMillis(1L << draw(13)))
            .thenApply(
                result -> {
                  answered = Math.max(answered, Integer.parseInt(text(result)));
                  return result;
                }));
    reads.put(cluster.group(anyMember()).read(bytes("")), answered);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A hand-over may fail.
  private void disturb(int id) {
    switch (draw(20)) {
      case 0, 1 -> restart(List.of(id));
      case 2 -> restart(members);
      case 3 -> cluster.loss = (from, to, _) -> from == id || to == id;
      case 4 -> cluster.loss = (_, to, _) -> to == id;
      case 5 -> cluster.loss = (_, _, _) -> draw(8) == 0;
      case 6, 7 -> cluster.loss = (_, _, _) -> false;
      case 8 -> cluster.group(id).transferLeadership(anyMember());
      case 9 -> commands.replaceAll(this::retryIfUnknown);
      case 10 -> cluster.hangDisk(id);
      case 11, 12 -> cluster.resumeDisks();
      case 18 -> addressFaults.move(members);
      case 19 -> addressFaults.cross(id, draw(2) == 0);
      default -> {}
    }
  }

  private void restart(List<Integer> ids) {
    ids.forEach(
        id ->
            assertThat(cluster.group(id).status().problem().orElse(""))
                .doesNotContain("stopped", "store is", "differs"));
    ids.forEach(cluster::crash);
    ids.forEach(cluster::start);
  }

  private CompletableFuture<byte[]> retryIfUnknown(
      String command, CompletableFuture<byte[]> outcome) {
    return outcome.isCompletedExceptionally()
            && outcome.exceptionNow() instanceof UnknownOutcomeException unknown
        ? cluster.group(anyMember()).retry(unknown.requestId().orElseThrow(), bytes(command))
        : outcome;
  }

  /** Requests at a node that crashed never end, and may or may not have run. */
  private void check(List<String> journal) {
    addressFaults.checkStranger();
    assertThat(journal).doesNotHaveDuplicates();
    members.forEach(id -> assertThat(cluster.read(id)).isEqualTo(String.join(" ", journal)));
    commands.forEach(
        (command, outcome) -> {
          if (outcome.isCompletedExceptionally()) {
            assertThat(outcome.exceptionNow()).isInstanceOf(RefusedException.class);
            assertThat(journal).doesNotContain(command);
          } else if (outcome.isDone()) {
            assertThat(text(outcome.join()))
                .isEqualTo(Integer.toString(journal.indexOf(command) + 1));
          }
        });
    reads.forEach(
        (read, atLeast) -> {
          if (read.state() == Future.State.SUCCESS) {
            assertThat(String.join(" ", journal)).startsWith(text(read.join()));
            assertThat(text(read.join())).startsWith(String.join(" ", journal.subList(0, atLeast)));
          }
        });
  }
}
