package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Host;
import io.quorate.fabric.switchcontrol.SwitchInstance;
import io.quorate.paxos.Ballot;
import io.quorate.paxos.Effect;
import java.util.List;

/** Receives the effects of an instance; see {@link io.quorate.fabric.switchprogram.ProgramHost}. */
public interface InstanceOutput extends SwitchInstance.Outlet {

  boolean handOver(Host to, byte[] frame);

  @Override
  default void relay(byte[] frame) {}

  default void leaderChanged(int leader, Ballot ballot) {}

  default void reconfigured(Effect.Reconfigured reconfigured) {}

  default void memoryLost(List<Integer> members) {}

  default void delivered(Effect.Deliver delivery) {}

  default void installed(Effect.Installed installed) {}

  /** The user's protocol or state machine has thrown, and the member has stopped. */
  default void failed(Throwable thrown) {}
}
