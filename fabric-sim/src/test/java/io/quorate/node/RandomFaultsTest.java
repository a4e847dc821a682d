package io.quorate.node;

import static io.quorate.node.Journal.bytes;
import static io.quorate.node.Journal.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Rounds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Outcomes stay true under a random mix of power cuts, partitions, slow links, hung or lost disks,
 * machines that throw, and changes. For a campaign, set the system properties {@code seeds} and
 * {@code firstSeed}.
 */
@Tag("slow")
final class RandomFaultsTest {

  private static final List<String> METHODS = List.of("apply", "query", "snapshot", "restore");
  private static final int LONG_COMMAND_BYTES = 50_000;

  private final VirtualCluster cluster = new VirtualCluster();
  private final List<Integer> members = new ArrayList<>(cluster.founders);
  private final Map<String, CompletableFuture<byte[]>> commands = new LinkedHashMap<>();

  /** Each read, with the highest position that had been answered when it began. */
  private final List<Map.Entry<CompletableFuture<byte[]>, Integer>> reads = new ArrayList<>();

  /** By node, the method of its machine that throws. */
  private final Map<Integer, String> failingMethods = new TreeMap<>();

  private final Set<Integer> haveThrown = new TreeSet<>();
  private final AddressFaults addressFaults = new AddressFaults(cluster);
  private int answered;
  private int lastId = 3;

  static IntStream seeds() {
    int first = Integer.getInteger("firstSeed", 0);
    return IntStream.range(first, first + Integer.getInteger("seeds", Rounds.of(3)));
  }

  @Tag("long")
  @ParameterizedTest(name = "./test --only node.RandomFaultsTest -Dseeds=1 -DfirstSeed={0}")
  @MethodSource("seeds")
  void outcomesAgreeWithTheFinalState(int seed) {
    cluster.random = new SplittableRandom(seed);
    cluster.jitterNs = 1L << (14 + draw(12));
    cluster.settings = config -> config.withSnapshotAfterBytes(1L << (9 + seed % 10));
    cluster.machinesOf = FallibleJournal::new;
    cluster.found();
    for (int round = 0; round < 3; round++) {
      int changed = beginChange();
      for (int step = 0; step < 40; step++) {
        request(anyMember());
        disturb(anyMember());
        cluster.run(Duration.ofNanos(1L << (16 + draw(16))));
      }
      cluster.loss = (_, _, _) -> false;
      cluster.bitsPerSecond = (_, _) -> 0;
      cluster.resumeDisks();
      restartStopped();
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
      haveThrown.remove(id);
    } else {
      cluster.group(anyMember()).add(id, cluster.addresses.apply(id));
      members.add(id);
    }
    cluster.founders = List.copyOf(members);
    cluster.start(id);
    return id;
  }

  private void finishChange(int id) {
    // If it has also moved, only a member that has the group can take its new address.
    CompletableFuture<Void> atAnother =
        members.getFirst() == id
            ? cluster.group(members.get(1)).add(id, cluster.addresses.apply(id))
            : CompletableFuture.completedFuture(null);
    cluster.get(cluster.group(members.getFirst()).add(id, cluster.addresses.apply(id)));
    cluster.runUntil(atAnother::isDone); // Or it could undo the removal.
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
    if (draw(8) == 0) {
      // The journal notes only the length of a long command.
      command = (LONG_COMMAND_BYTES + commands.size()) + "-bytes";
    }
    commands.put(
        command,
        cluster
            .group(id)
            .propose(payload(command), Duration.ofMillis(1L << draw(13)))
            .thenApply(result -> {
              answered = Math.max(answered, Integer.parseInt(text(result)));
              return result;
            }));
    reads.add(Map.entry(cluster.group(anyMember()).read(bytes("")), answered));
  }

  private static byte[] payload(String command) {
    return command.endsWith("-bytes")
        ? new byte[Integer.parseInt(command.replace("-bytes", ""))]
        : bytes(command);
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A hand-over may fail.
  private void disturb(int id) {
    switch (draw(22)) {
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
      case 13 -> slowDown(id);
      case 14 -> failingMethods.put(id, METHODS.get(draw(METHODS.size())));
      case 15 -> restartStopped();
      case 18 -> {
        failingMethods.clear(); // It restarts members.
        addressFaults.move(members);
      }
      case 19 -> addressFaults.cross(id, draw(2) == 0);
      default -> {}
    }
  }

  /** Limits all links, or those of one node. A long command takes up to four seconds for one. */
  private void slowDown(int id) {
    long rate = 100_000L << draw(8);
    boolean all = draw(2) == 0;
    cluster.bitsPerSecond = (from, to) -> all || from == id || to == id ? rate : 0;
  }

  /** Fixes the machines, and restarts those that have thrown. */
  private void restartStopped() {
    failingMethods.clear();
    restart(members.stream().filter(haveThrown::contains).toList());
  }

  private void restart(List<Integer> ids) {
    ids.stream()
        .filter(id -> !haveThrown.remove(id))
        .forEach(id ->
            assertThat(cluster.group(id).status().problem().orElse(""))
                .doesNotContain("stopped", "store is", "differs"));
    ids.forEach(failingMethods::remove);
    ids.forEach(cluster::crash);
    ids.forEach(cluster::start);
  }

  private CompletableFuture<byte[]> retryIfUnknown(
      String command, CompletableFuture<byte[]> outcome) {
    return outcome.isCompletedExceptionally()
            && outcome.exceptionNow() instanceof UnknownOutcomeException unknown
        ? cluster.group(anyMember()).retry(unknown.requestId().orElseThrow(), payload(command))
        : outcome;
  }

  /** Requests at a node that crashed never end, and may or may not have run. */
  private void check(List<String> journal) {
    addressFaults.checkStranger();
    assertThat(journal).doesNotHaveDuplicates();
    members.forEach(id -> assertThat(cluster.read(id)).isEqualTo(String.join(" ", journal)));
    commands.forEach((command, outcome) -> {
      if (outcome.isCompletedExceptionally()) {
        assertThat(outcome.exceptionNow()).isInstanceOf(RefusedException.class);
        assertThat(journal).doesNotContain(command);
      } else if (outcome.isDone()) {
        assertThat(text(outcome.join())).isEqualTo(Integer.toString(journal.indexOf(command) + 1));
      }
    });
    reads.forEach(each -> {
      CompletableFuture<byte[]> read = each.getKey();
      int atLeast = each.getValue();
      if (read.state() == Future.State.SUCCESS) {
        assertThat(String.join(" ", journal)).startsWith(text(read.join()));
        assertThat(text(read.join())).startsWith(String.join(" ", journal.subList(0, atLeast)));
      }
    });
  }

  /** Throws a checked exception undeclared from the method that is drawn for its node. */
  private final class FallibleJournal extends Journal {
    private final int id;

    FallibleJournal(int id) {
      this.id = id;
    }

    @SuppressWarnings("unchecked")
    private <T extends Throwable> void enter(String method) throws T {
      if (method.equals(failingMethods.get(id))) {
        if (method.equals("apply") || method.equals("restore")) {
          haveThrown.add(id); // The others must not stop the member.
        }
        throw (T) new Exception("drawn");
      }
    }

    @Override
    public byte[] apply(byte[] command) {
      enter("apply");
      return super.apply(command);
    }

    @Override
    public byte[] query(byte[] question) {
      enter("query");
      return super.query(question);
    }

    @Override
    public byte[] snapshot() {
      enter("snapshot");
      return super.snapshot();
    }

    @Override
    public void restore(byte[] snapshot) {
      enter("restore");
      super.restore(snapshot);
    }
  }
}
