package io.quorate.operations.machine;

import io.quorate.base.text.Printable;
import io.quorate.fabric.machines.Founding;
import io.quorate.fabric.plan.Participants;
import io.quorate.fabric.tally.FlowsFile;
import io.quorate.operations.data.Succession;
import io.quorate.ovs.host.ClientStatus;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.topology.DatapathKind;
import io.quorate.ovs.topology.LinkMode;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** All that one machine can ask of another. Repeating a request does no harm. */
public sealed interface MachineRequest {
  /** Reads the machine's clock, and keeps this run's hold on it; 0 is no run. */
  record Ping(long run) implements MachineRequest {
    /**
     * The state of the machine.
     *
     * @param life differs after each start of the agent
     * @param datapath null while the part is not built
     * @param server the command that its service hosts run; null for the built-in server
     * @param hasStreams true if it has joined with {@code --tcp}; null from earlier versions
     */
    public record Answer(
        long nowNs,
        long life,
        @Nullable DatapathKind datapath,
        LinkMode links,
        @Nullable String server,
        @Nullable Boolean hasStreams) {}
  }

  /** Passes the text of a {@link SwitchRequest} to a switch's process, and returns its answer. */
  record Ask(String switchName, String request) implements MachineRequest {}

  /** Passes a request to the process of the servers, and returns its answer. */
  record AskServers(ServerRequest.ForRestart request) implements MachineRequest {}

  /** Asks how the machine came to take part. */
  record Origin() implements MachineRequest {

    /**
     * What an empty machine must share with the others.
     *
     * @param founding null if the machine has no files of the fabric
     * @param requestId as for {@link Renew}
     */
    public record Answer(@Nullable Founding founding, String requestId) {}
  }

  /**
   * Asks for the environment variables and working directory that a machine proposes for the
   * servers. Refused if the fabric has no keys, since variables may be secret.
   */
  record Environment() implements MachineRequest {}

  /** Asks whether the machine has started with changed files that a restart must still apply. */
  record Changes() implements MachineRequest {
    /** {@code checksum} is that of the new versions; null if there are none. */
    public record Answer(@Nullable Long checksum) {}
  }

  /** Asks for a checksum of the changed files that a restart would now give the servers. */
  record Versions() implements MachineRequest {
    public record Answer(long checksum) {}
  }

  /** Refused if a {@link Succeed} with this founding would be; it changes nothing. */
  record CanSucceed(Founding founding) implements MachineRequest {}

  /** An empty machine takes the place of a dead one, whose members have left their groups. */
  record Succeed(Founding founding, String requestId, Succession succession)
      implements MachineRequest {}

  /** Ends the part and the agent, and keeps the data. */
  record Stop() implements MachineRequest {}

  /** Removes the part with all its files, and ends the agent. */
  record Down() implements MachineRequest {}

  /**
   * A step of a live run. It takes hold of the machine, and is refused while another run has it.
   */
  sealed interface OfRun extends MachineRequest {
    long run();
  }

  /** {@code requestId} is as for {@link Renew}. */
  record Hold(long run, String requestId) implements OfRun {
    /** {@code used} is true if the run needs new processes here. */
    public record Answer(boolean used) {}
  }

  /** Kills the switch processes and the servers. */
  record Halt(long run) implements OfRun {}

  /**
   * Starts them with empty logs.
   *
   * @param requestId the one that the workload implies; empty for none
   */
  record Renew(long run, int clusterId, String requestId, long seed) implements OfRun {}

  /**
   * Begins or ends the fault with this number; {@code fault} is a fault file with only that one.
   */
  record Inject(long run, long number, String fault, boolean begins) implements OfRun {}

  /** Counts this run's faults that ended before any frame that they name had come. */
  record MissedFaults(long run) implements OfRun {
    public record Answer(long count) {}
  }

  record Publish(long run, List<Participants> participants) implements OfRun {}

  /** Starts the machine's client hosts, idle. */
  record OpenClients(long run, String workload, long seed) implements OfRun {}

  record TellClients(long run, Step step) implements OfRun {
    public enum Step {
      STATUS,
      START,
      DRAIN,
      FINISH
    }

    public record Answer(List<ClientStatus> hosts) {}
  }

  /** Writes the flow counters into {@link #FILE}. */
  record Count(long run) implements OfRun {
    public static final String FILE = "counters/" + FlowsFile.NAME;

    /** Versions before 0.8.0 do not write it. */
    public static final String LOST_FILE = "counters/lost.json";
  }

  /** Waits for the recorders, and lists the files that belong in the run's directory. */
  record Collect(long run) implements OfRun {
    /** {@code shiftsNs} takes the times in recordings of earlier boots to the present clock. */
    public record Answer(List<String> files, Map<String, Long> shiftsNs) {}
  }

  /** Reads a piece of such a file; a piece below {@link #BYTES_MAX} is the last. */
  record Read(long run, String file, long offset) implements OfRun {
    /** In Base64 it fits a line of a control socket. */
    public static final int BYTES_MAX = 45_000;

    private static final Pattern FILE =
        Pattern.compile(
            "(inputs|hosts|clients|counters)/[\\p{L}\\p{N}_][\\p{L}\\p{M}\\p{N}_.+@=~^-]*");

    public Read {
      if (!FILE.matcher(file).matches() || offset < 0) {
        throw new IllegalArgumentException(Printable.quoted(file) + " is not a file of a run");
      }
    }

    public record Answer(String base64) {}
  }

  /** Ends the run's faults and clients, and its hold. */
  record End(long run) implements OfRun {}
}
