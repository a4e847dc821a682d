package io.quorate.ovs.switchprocess;

import io.quorate.base.json.JsonKey;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.paxos.Configuration;
import org.jspecify.annotations.Nullable;

/** A request on the control socket of a switch process. */
public sealed interface SwitchRequest {

  /** Answered with a {@link ProcessStatus}. */
  record Status() implements SwitchRequest {}

  /** Answered with the {@link HostNotes} of a service. */
  record Notes(@JsonKey("place") int serviceIndex) implements SwitchRequest {}

  /** Answered by a member with the highest sequence that a client of the service has used. */
  record HighestSequence(@JsonKey("place") int serviceIndex) implements SwitchRequest {
    public record Answer(long sequence) {}
  }

  /** Restarts a service host of this switch and feeds it again. */
  record Resync(String host) implements SwitchRequest {}

  /** Lets a service host of this switch count, whatever it has answered. */
  record Trust(String host) implements SwitchRequest {}

  /** Lets the requests be skipped at which servers fail. */
  record Skip() implements SwitchRequest {
    /** {@code known} is false if the switch knows of no request that could be skipped. */
    public record Answer(boolean known) {}
  }

  /**
   * A request to a member to begin or cancel a restart of all servers from saved files. Only one
   * member needs the request, and the fabric must have a single service.
   */
  record RestartServers(RestartOrder order) implements SwitchRequest {}

  /** Each leader in this process hands over to the member at that switch. */
  record HandOver(String to) implements SwitchRequest {}

  /** Rereads the files of faults and participants. */
  record Notice() implements SwitchRequest {}

  /** Writes the {@link CachedCounts}. */
  record SaveCounts() implements SwitchRequest {}

  /** Sets the clock ahead, or back if {@code ticks} is negative. */
  record ClockJump(int ticks) implements SwitchRequest {}

  /** The member proposes this configuration to its group. */
  record Reconfigure(@JsonKey("place") int serviceIndex, long sequence, String configuration)
      implements SwitchRequest {
    public Reconfigure(int serviceIndex, long sequence, Configuration next) {
      this(serviceIndex, sequence, ConfigurationText.of(next));
    }
  }

  /** Answered with the reason why this configuration cannot follow the member's newest one. */
  record Objection(@JsonKey("place") int serviceIndex, String configuration)
      implements SwitchRequest {
    public Objection(int serviceIndex, Configuration next) {
      this(serviceIndex, ConfigurationText.of(next));
    }

    /** The reason is null if the member has no objection. */
    public record Answer(@JsonKey("objection") @Nullable String reason) {}
  }
}
