package io.quorate.node.log;

import static io.quorate.node.log.SharedLogTest.checkpoint;
import static io.quorate.node.log.SharedLogTest.replay;
import static io.quorate.node.log.SharedLogTest.vote;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.Rounds;
import io.quorate.paxos.store.StoreRecord;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After a power cut, each group is in a state that it was in, and not before its durable one. */
final class SharedLogCrashTest {

  private static final int SLACK_BYTES = 1 << 12;
  private static final List<String> NAMES = List.of("a", "b", "c", "d", "e", "f");

  private record State(List<StoreRecord> records, String metadata) {
    static final State EMPTY = new State(List.of(), "");
  }

  private record Write(GroupLog group, long ticket, State after) {}

  /** By group: the writes since the last restart, after one that stands for what was found. */
  private final Map<String, List<Write>> writes = new TreeMap<>();

  /** The tickets of the checkpoints since the last restart. */
  private final Map<StoreRecord, Long> checkpoints = new HashMap<>();

  private long slot;

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Rounds.of(4));
  }

  @Tag("long")
  @ParameterizedTest
  @MethodSource("seeds")
  void onASimulatedDisk(int seed) {
    Random random = new Random(seed);
    ArrayDeque<Runnable> completions = new ArrayDeque<>();
    MemoryDisk disk = new MemoryDisk(completions::add);
    for (int round = 0; round < 250; round++) {
      SharedLog log = openAndCheck(disk);
      for (int step = random.nextInt(200); step > 0; step--) {
        write(log, random);
        if (random.nextInt(3) == 0 && !completions.isEmpty()) {
          completions.remove().run();
        }
      }
      disk.crash(random);
    }
    assertThat(disk.end() - disk.start()).isLessThan(disk.end() / 20);
  }

  @Tag("real")
  @Test
  void onFilesThatLoseUnsyncedSectors(@TempDir Path folder) throws IOException {
    Random random = new Random(1);
    ForgetfulDisk sectors = new ForgetfulDisk();
    for (int round = 0; round < 40; round++) {
      LogFixture owner = new LogFixture();
      FileDisk disk = new FileDisk(folder, 1, owner, 1 << 16, sectors);
      SharedLog log = openAndCheck(disk);
      for (int step = random.nextInt(300); step > 0; step--) {
        write(log, random);
        if (random.nextInt(5) == 0 && log.unsyncedBytes() > 0) {
          log.sync();
          owner.runNext();
        }
      }
      log.writer().flush();
      disk.read(disk.start(), disk.end()); // Writes without a sync.
      disk.abandon();
      sectors.losePower(random);
    }
    assertThat(folder.resolve("%020d.seg".formatted(0))).doesNotExist();
  }

  private SharedLog openAndCheck(Disk disk) {
    SharedLog log =
        SharedLog.open(
            disk,
            line -> {
              throw new AssertionError(line);
            },
            SLACK_BYTES);
    checkpoints.clear();
    for (String name : NAMES) {
      GroupLog group = log.group(name);
      State found = new State(replay(group), new String(group.metadata(), StandardCharsets.UTF_8));
      List<State> allowed = new ArrayList<>(List.of(State.EMPTY));
      for (Write write : writes.getOrDefault(name, List.of())) {
        if (write.ticket() <= write.group().durable()) {
          allowed.clear();
        }
        allowed.add(write.after());
      }
      assertThat(found).as(name).isIn(allowed);
      writes.put(name, new ArrayList<>(List.of(new Write(group, 0, found))));
    }
    return log;
  }

  /** Each group writes half as often as the one before it. */
  private void write(SharedLog log, Random random) {
    String name = NAMES.get(Integer.numberOfTrailingZeros(random.nextInt()) % NAMES.size());
    GroupLog group = log.group(name);
    List<Write> history = Objects.requireNonNull(writes.get(name));
    State before = history.getLast().after();
    int choice = random.nextInt(100);
    slot++;
    if (choice == 0) {
      history.add(new Write(group, group.drop(), State.EMPTY));
    } else if (choice < 5) {
      long ticket = group.putMetadata(("m" + slot).getBytes(StandardCharsets.UTF_8));
      history.add(new Write(group, ticket, new State(before.records(), "m" + slot)));
    } else if (choice >= 90) {
      List<StoreRecord> rest =
          before.records().stream().dropWhile(each -> !checkpoints.containsKey(each)).toList();
      if (!rest.isEmpty()) {
        group.release(Objects.requireNonNull(checkpoints.remove(rest.getFirst())));
        history.add(new Write(group, group.appended() + 1, new State(rest, before.metadata())));
      }
    } else {
      List<StoreRecord> records = new ArrayList<>(before.records());
      records.add(choice < 15 ? checkpoint(slot) : vote(slot, random.nextInt(400)));
      State after = new State(records, before.metadata());
      history.add(new Write(group, group.append(records.getLast()), after));
      if (records.getLast() instanceof StoreRecord.Checkpoint) {
        checkpoints.put(records.getLast(), group.appended());
      }
    }
    if (random.nextBoolean()) {
      log.sync();
    }
  }
}
