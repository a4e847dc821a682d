package io.quorate.hosts;

import io.quorate.hosts.site.Stance;
import io.quorate.hosts.supervision.RestartStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The status of one Paxos member's packet log and saved server states.
 *
 * @param bytes the size of the packet log
 * @param stateBytes the size of the saved states
 * @param canReplay false if the member alone could not rebuild a server
 * @param replaySteps the requests and ticks that a new server would get after its saved state
 * @param replayNs the time for those steps at the local servers' past speed; 0 if that is unknown
 * @param isDiskFull true while entries wait for room
 * @param skipped how many fatal requests have been skipped, as far as the member knows
 * @param halt names the request at which the local servers fail, and says what to do; empty if
 *     there is none
 * @param haltStep the number of that request, or 0. A server that hangs may be at a later request
 * @param stance why that request is not skipped yet; null without a halt or deterministic mode
 * @param restart the progress of a restart of all servers from saved files
 * @param savesFail true if the last save of a local host has failed
 * @param unchecked why the states of local hosts are not copied, each with its remedy; null from
 *     release 0.8.0
 * @param wrongClock names a large difference of the clocks, or is empty
 * @param bytesSinceRestart the part of the log after the last restart from files; null from release
 *     0.9.0
 */
public record LogStatus(
    long bytes,
    long stateBytes,
    boolean canReplay,
    long replaySteps,
    long replayNs,
    boolean isDiskFull,
    long skipped,
    String halt,
    long haltStep,
    @Nullable Stance stance,
    @Nullable RestartStatus restart,
    boolean savesFail,
    @Nullable List<String> unchecked,
    String wrongClock,
    @Nullable Long bytesSinceRestart) {
  /**
   * True while the log accepts no request, because all servers are restarting from a copy of one
   * server's data files.
   */
  public boolean isRestarting() {
    return restart != null && restart.stage() != RestartStatus.Stage.NONE;
  }
}
