package io.quorate.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.log.LogEntry.Kind;
import io.quorate.hosts.log.ReplyDigest.Source;
import io.quorate.hosts.step.CheckedStep;
import io.quorate.hosts.step.Step;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A live member of release 0.7.0 wrote these files: a packet log of format 5, digests of format 3
 * and rulings. They are from the folder {@code after-restart} that {@code test_released.py} opens.
 */
final class StoredHostFilesTest {
  private static final String FIRST = "0000000000000000";
  private static final long POINT_OF_RESTART = 15_464;

  /** The number of a request of 3,005 bytes. */
  private static final int LONG_REQUEST = 120;

  private final MemoryFiles files = new MemoryFiles();
  private final List<LogEntry> entries = new ArrayList<>();

  private byte[] stored(String name) throws IOException {
    try (InputStream in = getClass().getResourceAsStream("files-of-0.7.0/" + name)) {
      return Objects.requireNonNull(in).readAllBytes();
    }
  }

  private PacketLog log() {
    return new PacketLog(files, PacketLog.MAIN, HostSetup.LOG_BYTES_DEFAULT);
  }

  private List<Step> steps() {
    return entries.stream().filter(LogEntry::isStep).map(each -> each.step(0x0a00_0001)).toList();
  }

  private static <T, K> Map<K, Long> counted(List<T> all, Function<T, K> key) {
    return all.stream().collect(Collectors.groupingBy(key, Collectors.counting()));
  }

  @BeforeEach
  void open() throws IOException {
    for (String prefix : List.of("log1-", "replies3-", "rulings1-")) {
      assertThat(files.append(prefix + FIRST, stored(prefix + FIRST))).isTrue();
    }
    log().scan(0, (_, entry) -> entries.add(entry));
  }

  @Test
  void theLogOpensWithEveryKindOfEntry() {
    assertThat(counted(entries, LogEntry::kind))
        .isEqualTo(
            Map.of(
                Kind.NOTHING,
                13L,
                Kind.PIECE,
                4L,
                Kind.REQUEST,
                122L,
                Kind.TICK,
                32L,
                Kind.RULING,
                4L));
    assertThat(steps())
        .filteredOn(Step::hasJoinedDatagrams)
        .hasSize(6)
        .allMatch(each -> each.parts().size() > 1);
    assertThat(steps()).filteredOn(each -> each.segments().size() > 1).hasSize(15);
    assertThat(new Rulings(files, log()).skipped()).isEqualTo(2);
  }

  @Test
  void theLogKnowsItsRestartAndItsRevision() {
    List<LogEntry.Clock> clocks =
        entries.stream().map(each -> Objects.requireNonNull(each.clock())).toList();

    assertThat(clocks).map(LogEntry.Clock::revision).containsOnly(3);
    assertThat(clocks).filteredOn(each -> each.restart() != null).hasSize(12);
    assertThat(counted(clocks, LogEntry.Clock::base))
        .isEqualTo(Map.of(0L, 94L, POINT_OF_RESTART, 81L));
    assertThat(log().base()).isEqualTo(POINT_OF_RESTART);
    assertThat(log().restart()).isNull();
  }

  /** Members of both versions copy from each other by offset. */
  @Test
  void theEntriesStillGiveTheirBytes() throws IOException {
    ByteArrayOutputStream encoded = new ByteArrayOutputStream();
    entries.forEach(each -> encoded.writeBytes(each.encode()));

    assertThat(encoded.toByteArray()).isEqualTo(stored("log1-" + FIRST));
  }

  @Test
  void everyDigestIsRead() {
    DigestFiles digests = new DigestFiles(files, 3, count -> fail("counted " + count));

    for (int host = 0; host < 3; host++) {
      int index = host;
      assertThat(counted(steps(), each -> digests.get(each.number(), index).source()))
          .isEqualTo(Map.of(Source.HOST, 147L, Source.EDGE, 1L, Source.NOBODY, 6L));
    }
    assertThat(digests.get(LONG_REQUEST, 0))
        .isEqualTo(new ReplyDigest(Source.HOST, -1663967853, -1663967853, 1, 0, false));
  }

  @Test
  void aStepWithAChecksumIsReadAndWrittenAsBefore() throws IOException {
    byte[] checked = stored("checked-step");
    Step step = steps().get(LONG_REQUEST - 1);

    assertThat(Step.decode(checked)).usingRecursiveComparison().isEqualTo(step);
    assertThat(CheckedStep.wrap(step.encode())).isEqualTo(checked);
    checked[checked.length - 1]++;
    assertThat(Step.decode(checked)).isNull();
  }
}
