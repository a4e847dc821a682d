package io.quorate.ovs.switchprocess;

import io.quorate.fabric.switchprogram.HostSide;
import io.quorate.hosts.driver.RestartOrder;
import io.quorate.trunk.socket.ControlSocket;
import java.util.function.Supplier;

/** Executes the requests to a switch process, on its event loop. */
record SwitchCommands(
    LiveInstances instances, Supplier<ProcessStatus> status, Runnable notice, FlowCache cache) {

  Record execute(SwitchRequest request) {
    switch (request) {
      case SwitchRequest.Status() -> {
        return status.get();
      }
      case SwitchRequest.Objection(int serviceIndex, String next) -> {
        return new SwitchRequest.Objection.Answer(
            instances.objection(serviceIndex, ConfigurationText.read(next)));
      }
      case SwitchRequest.Notes(int serviceIndex) -> {
        return instances.notes(serviceIndex);
      }
      case SwitchRequest.HighestSequence(int serviceIndex) -> {
        return new SwitchRequest.HighestSequence.Answer(instances.highestSequence(serviceIndex));
      }
      case SwitchRequest.Skip() -> {
        return new SwitchRequest.Skip.Answer(instances.skip());
      }
      case SwitchRequest.RestartServers(RestartOrder order) -> instances.restartServers(order);
      case SwitchRequest.Resync(String host) -> instances.command(host, HostSide::resync);
      case SwitchRequest.Trust(String host) -> instances.command(host, HostSide::trust);
      case SwitchRequest.HandOver(String to) -> instances.handOver(to);
      case SwitchRequest.Notice() -> notice.run();
      case SwitchRequest.SaveCounts() -> cache.saveCounts();
      case SwitchRequest.ClockJump(int ticks) -> instances.jump(ticks);
      case SwitchRequest.Reconfigure(int serviceIndex, long sequence, String next) ->
          instances.reconfigure(serviceIndex, sequence, ConfigurationText.read(next));
    }
    return new ControlSocket.Done();
  }
}
