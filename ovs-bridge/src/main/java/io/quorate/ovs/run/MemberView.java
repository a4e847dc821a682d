package io.quorate.ovs.run;

import io.quorate.fabric.operate.Operator;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.SwitchRequest;
import io.quorate.paxos.Configuration;
import io.quorate.paxos.ConfigurationFormat;
import io.quorate.paxos.Value;
import io.quorate.trunk.socket.ControlSocket;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An operator's view of a live member, based on the latest status of its switch process. */
public record MemberView(LiveOperators.Switches switches, String switchName, InstanceStatus status)
    implements Operator.Leader {

  @Override
  public Configuration newest() {
    return status.newest();
  }

  @Override
  public boolean isInForce() {
    return status.inForce().version() == newest().version();
  }

  @Override
  public @Nullable String objection(Configuration next) {
    var answer =
        switches.send(
            switchName,
            new SwitchRequest.Objection(status.serviceIndex(), next),
            SwitchRequest.Objection.Answer.class);
    return answer == null ? null : answer.reason();
  }

  @Override
  public void propose(Value change) {
    Configuration next = Objects.requireNonNull(ConfigurationFormat.read(change.bytes()));
    var _ =
        switches.send(
            switchName,
            new SwitchRequest.Reconfigure(status.serviceIndex(), change.sequence(), next),
            ControlSocket.Done.class);
  }
}
