package io.quorate.ovs.controller;

import io.quorate.fabric.Switch;
import io.quorate.fabric.controller.Command;
import io.quorate.fabric.controller.PacketOut;
import io.quorate.fabric.controller.TableConnection;
import io.quorate.fabric.controller.Update;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.openflow.ChangeRefusedException;
import io.quorate.openflow.InexpressibleException;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchFeatures;
import io.quorate.openflow.SwitchListener;
import io.quorate.openflow.SwitchPort;
import io.quorate.openflow.TableChannel;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * One switch's OpenFlow connection. Its events pass through the same queue as the controller's
 * calls, so that a delay of the channel holds for both.
 */
final class RealSwitch implements SwitchListener, TableConnection {
  final OpenFlowSwitch bridge;
  final TableChannel channel;
  final AtomicLong packetIns = new AtomicLong();
  volatile Switch of;

  /** Why the switch has refused the last two updates; one refusal may be chance. */
  volatile String error = "";

  private final OpenFlowController owner;
  private volatile String lastRefusal = "";

  RealSwitch(Switch of, OpenFlowController owner, OpenFlowSwitch bridge, boolean hasPaxos) {
    this.of = of;
    this.owner = owner;
    this.bridge = bridge;
    this.channel =
        new TableChannel(
            bridge, "channel " + of.name(), hasPaxos ? OpenFlowController.APPS.flows() : _ -> true);
  }

  @Override
  public void connected(SwitchFeatures features) {
    tell(() -> owner.switches.connected(of.name()));
  }

  @Override
  public void disconnected(String reason) {
    tell(() -> owner.switches.disconnected(of.name()));
    owner.log(of.name() + " is disconnected: " + reason);
  }

  @Override
  public void portChanged(PortChange change, SwitchPort port) {
    boolean up = change != PortChange.DELETED && owner.isLive(of, port);
    tell(() -> reportPort(port.number(), up));
  }

  @Override
  public void packetIn(PacketIn in) {
    if (!channel.isCongested() && hasPort(in.inPort())) {
      packetIns.incrementAndGet();
      byte[] frame = in.frame().toArray();
      tell(() ->
          owner.handle((apps, nowNs) ->
              apps.packetIn(of.name(), in.inPort(), in.tunnel(), in.table(), frame, nowNs)));
    }
  }

  @Override
  public void flowRemoved(FlowRemoved removed) {
    if (channel.isFirstLoss(removed)) {
      tell(() -> owner.switches.flowLost(of.name()));
    }
  }

  private void tell(Runnable event) {
    var _ = channel.inTurn(() -> owner.runFor(this, event));
  }

  /** Asks the switch for its ports, and reports for each number whether the port is up. */
  void readPorts(BiConsumer<Integer, Boolean> report) {
    List<Integer> up =
        bridge.ports().stream()
            .filter(port -> owner.isLive(of, port))
            .map(SwitchPort::number)
            .toList();
    of.ports().forEach(port -> report.accept(port.number(), up.contains(port.number())));
  }

  private boolean hasPort(int number) {
    return of.ports().stream().anyMatch(each -> each.number() == number);
  }

  private void reportPort(int number, boolean up) {
    if (hasPort(number)) {
      owner.handle((apps, nowNs) -> apps.portStatus(of.name(), number, up, nowNs));
    }
  }

  /** Reports the ports first, since their events are lost while there is no connection. */
  @Override
  public CompletableFuture<Entries> read(Entries expected) {
    CompletableFuture<Void> ports =
        channel.inTurn(
            () -> readPorts((number, up) -> owner.runFor(this, () -> reportPort(number, up))));
    return channel.read(expected).thenCombine(ports, (entries, _) -> entries);
  }

  @Override
  public CompletableFuture<Void> apply(Update update) {
    Queue<String> refusals = owner.refusals;
    return channel
        .apply(update)
        .whenComplete((_, failure) -> {
          String refusal = failure == null ? "" : refusal(failure.getCause());
          error = refusal.equals(lastRefusal) ? refusal : "";
          lastRefusal = refusal;
          if (refusals != null && !refusal.isEmpty()) {
            refusals.add(of.name() + ": " + refusal);
          }
        });
  }

  private static String refusal(@Nullable Throwable cause) {
    return cause instanceof ChangeRefusedException || cause instanceof InexpressibleException
        ? String.valueOf(cause.getMessage())
        : "";
  }

  @Override
  public void send(PacketOut packet) {
    channel.send(packet);
  }

  @Override
  public void run(Command command) {
    channel.run(command);
  }
}
