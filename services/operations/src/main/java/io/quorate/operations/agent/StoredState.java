package io.quorate.operations.agent;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.json.JsonText;
import io.quorate.fabric.machines.Founding;
import io.quorate.fabric.machines.MachineReport;
import io.quorate.ovs.topology.AgentFiles;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What a machine must still know after a reboot, beside the files of its switches.
 *
 * @param disk see {@link MachineReport#disk}
 * @param setup the one with which it was founded
 * @param founding null until the machine takes part
 * @param hasLogs true once the founding's initial logs are synced; no process runs before
 * @param requestId the one that the last run's workload implied; empty for none
 * @param bootNs the time of day at which the monotonic clock showed 0
 * @param recordedBootsNs the same for each recording that was made on an earlier clock
 */
record StoredState(
    long format,
    long disk,
    MachineReport.Setup setup,
    @Nullable Founding founding,
    boolean hasLogs,
    String requestId,
    long bootNs,
    Map<String, Long> recordedBootsNs) {
  private static final String FILE = "state.json";
  private static final long FORMAT = 1;

  /** That of a machine which has none is new. */
  static StoredState read(AgentFiles files, MachineReport.Setup setup) {
    Optional<StoredState> stored = files.read(FILE, StoredState.class);
    long disk = stored.map(StoredState::disk).orElseGet(new SecureRandom()::nextLong);
    return stored
        .filter(each -> each.founding() != null)
        .orElseGet(
            () -> new StoredState(FORMAT, disk, setup, null, false, "", presentBootNs(), Map.of()));
  }

  /** Empty until the machine takes part. */
  static Optional<StoredState> ofFounded(AgentFiles files) {
    return files.read(FILE, StoredState.class).filter(each -> each.founding() != null);
  }

  private static long presentBootNs() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, Instant.now()) - System.nanoTime();
  }

  /** Writes it durably, and returns it. */
  StoredState store(AgentFiles files) throws IOException {
    AtomicFile.replaceDurably(files.file(FILE), JsonText.write(this));
    return this;
  }

  StoredState founded(Founding next, String impliedRequestId) {
    return new StoredState(
        format, disk, setup, next, false, impliedRequestId, presentBootNs(), Map.of());
  }

  StoredState withLogs() {
    return new StoredState(format, disk, setup, founding, true, requestId, bootNs, recordedBootsNs);
  }

  /** These recordings exist, and later ones will be on the present clock. */
  StoredState restarted(List<String> recordings) {
    Map<String, Long> boots = new TreeMap<>();
    recordings.forEach(each -> boots.put(each, recordedBootsNs.getOrDefault(each, bootNs)));
    return new StoredState(
        format, disk, setup, founding, hasLogs, requestId, presentBootNs(), boots);
  }

  /** What takes the times of each earlier recording to the present clock. */
  Map<String, Long> shiftsNs() {
    Map<String, Long> shifts = new TreeMap<>(recordedBootsNs);
    shifts.replaceAll((_, earlierNs) -> earlierNs - bootNs);
    return shifts;
  }
}
