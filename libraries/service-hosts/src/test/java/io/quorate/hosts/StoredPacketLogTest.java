package io.quorate.hosts;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.log.LogEntry;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.log.Request;
import io.quorate.hosts.log.Stamps;
import io.quorate.hosts.step.Revision;
import io.quorate.hosts.step.Step;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Packet logs that live members have written; that of format 1 is from release 0.4. */
final class StoredPacketLogTest {

  private static final String FILE = "log1-0000000000000000";

  private MemoryFiles filesWith(String resource) throws IOException {
    MemoryFiles files = new MemoryFiles();
    try (InputStream in = getClass().getResourceAsStream(resource)) {
      assertThat(files.append(FILE, Objects.requireNonNull(in).readAllBytes())).isTrue();
    }
    return files;
  }

  @Test
  void aLogOfFormat2OpensWithItsTicksTimesAndSeed() throws IOException {
    PacketLog log =
        new PacketLog(filesWith("format-2"), PacketLog.MAIN, HostSetup.LOG_BYTES_DEFAULT);
    List<Step> steps = new ArrayList<>();
    log.scan(0, (_, entry) -> steps.add(entry.step(0)));

    assertThat(steps)
        .map(each -> each.number() + " " + each.kind() + " " + Rack.text(each.payload()))
        .containsExactly(
            "1 TICK ", "2 REQUEST watch", "3 REQUEST ring", "4 TICK ", "5 REQUEST add");
    assertThat(steps).map(Step::seed).containsOnly(steps.getFirst().seed());
    assertThat(steps.get(3).timeNs() - steps.get(2).timeNs())
        .isBetween(500 * Rack.MS, 510 * Rack.MS);
  }

  @Test
  void aLogOfFormat1OpensWithAllItsRequests() throws IOException {
    MemoryFiles files = filesWith(FILE);
    long size = files.size(FILE);

    PacketLog log = new PacketLog(files, PacketLog.MAIN, HostSetup.LOG_BYTES_DEFAULT);
    List<Request> requests = new ArrayList<>();
    log.scan(0, (at, entry) -> requests.add(Request.of(at, entry.number(), entry.packet())));

    assertThat(log.end()).isEqualTo(size);
    assertThat(log.next()).isEqualTo(new LogEntry.Position(5, 0));
    assertThat(requests).map(Request::number).containsExactly(1L, 2L, 3L, 4L, 5L);
    assertThat(requests)
        .map(each -> new String(each.payload(), US_ASCII).strip())
        .containsExactly(
            "c1.0 1 get k1",
            "c1.0 2 get k4",
            "c1.0 3 get k2",
            "c1.0 4 cas k3 never-written c1.0/1",
            "c1.0 5 get k4");
  }

  /** Members of both versions copy from each other, so they must derive the same bytes. */
  @Test
  void theValuesOfALogOfFormat2StillGiveItsBytes() throws IOException {
    MemoryFiles stored = filesWith("format-2");
    Rack rack = Rack.stepped();
    rack.losesTicksOf = _ -> true;
    Rack.Node member = rack.started().node("S1");

    new PacketLog(stored, PacketLog.MAIN, HostSetup.LOG_BYTES_DEFAULT)
        .scan(
            0,
            (_, entry) -> {
              LogEntry.Position at = entry.position();
              member.act(
                  hosts -> hosts.delivered(at.slot(), at.index(), entry.isLast(), valueOf(entry)));
              return true;
            });

    assertThat(member.files.read(FILE, 0, Integer.MAX_VALUE))
        .isNotEmpty()
        .isEqualTo(stored.read(FILE, 0, Integer.MAX_VALUE));
    assertThat(rack.status("h1").revision()).isEqualTo(Revision.FIRST);
  }

  private static byte[] valueOf(LogEntry entry) {
    LogEntry.Clock clock = Objects.requireNonNull(entry.clock());
    if (entry.kind() == LogEntry.Kind.REQUEST) {
      return Stamps.stamped(entry.packet(), clock.timeNs());
    }
    return entry.number() == 1 ? Stamps.firstTick(clock) : Stamps.tick(clock.timeNs());
  }
}
