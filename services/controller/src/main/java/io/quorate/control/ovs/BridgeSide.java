package io.quorate.control.ovs;

import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.SwitchListener;
import io.quorate.openflow.SwitchPort;
import io.quorate.openflow.TableChannel;
import io.quorate.openflow.peer.Sockets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** One OpenFlow connection. It passes the bridge's events to the core's thread. */
final class BridgeSide implements SwitchListener {

  /** Further packet-ins are dropped, so that one switch's hosts cannot occupy the controller. */
  private static final int PACKETS_WAITING_MAX = 256;

  final OpenFlowSwitch bridge;
  final String host;
  final String datapathId;
  final TableChannel tables;
  final CompletableFuture<String> ended = new CompletableFuture<>();

  private final Executor loop;
  private final Semaphore packets = new Semaphore(PACKETS_WAITING_MAX);

  /** By number; empty for one that was deleted. */
  private final Map<Integer, Optional<SwitchPort>> ports = new HashMap<>();

  @Nullable JoinedSwitch joined;

  /** True if it had flows when the controller was about to claim it. */
  volatile boolean hasUnknownFlows;

  /** How long it has been waiting to be joined. */
  int waitedTicks;

  private BridgeSide(OpenFlowSwitch bridge, Executor loop) {
    this.bridge = bridge;
    this.host = Sockets.host(bridge.peer());
    this.datapathId = HexFormat.of().toHexDigits(bridge.features().datapathId());
    this.tables = new TableChannel(bridge, "switch " + datapathId, _ -> true);
    this.loop = loop;
  }

  /**
   * Reads a bridge's ports, and adds its connection to the pairs. Blocks.
   *
   * @return completes with the reason when the connection has ended
   */
  static CompletableFuture<String> follow(OpenFlowSwitch bridge, SwitchPairs pairs, Executor loop) {
    try {
      BridgeSide side = new BridgeSide(bridge, loop);
      bridge.listen(side);
      List<SwitchPort> read = bridge.ports();
      loop.execute(() -> {
        // An event may be newer than the list; if it is older, another one follows.
        read.forEach(each -> side.ports.putIfAbsent(each.number(), Optional.of(each)));
        pairs.add(side);
      });
      return side.ended;
    } catch (OpenFlowException e) {
      bridge.close();
      return CompletableFuture.completedFuture(String.valueOf(e.getMessage()));
    }
  }

  Optional<SwitchPort> port(int number) {
    return ports.getOrDefault(number, Optional.empty());
  }

  void close() {
    tables.close();
  }

  @Override
  public void portChanged(PortChange change, SwitchPort port) {
    loop.execute(() -> {
      ports.put(port.number(), Optional.of(port).filter(_ -> change != PortChange.DELETED));
      if (joined != null) {
        joined.portChanged(port.number());
      }
    });
  }

  @Override
  public void packetIn(PacketIn packet) {
    if (packets.tryAcquire()) {
      loop.execute(() -> {
        packets.release();
        if (joined != null) {
          joined.packetIn(packet);
        }
      });
    }
  }

  @Override
  public void flowRemoved(FlowRemoved removed) {
    if (tables.isFirstLoss(removed)) {
      loop.execute(() -> {
        if (joined != null) {
          joined.flowLost();
        }
      });
    }
  }

  @Override
  public void disconnected(String reason) {
    ended.complete(reason);
  }
}
