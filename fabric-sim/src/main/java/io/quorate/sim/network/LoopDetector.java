package io.quorate.sim.network;

import io.quorate.fabric.flow.PacketText;
import io.quorate.fabric.link.DropReason;
import io.quorate.fabric.packet.Ethernet;
import io.quorate.paxos.wire.EtherType;
import io.quorate.sim.Lane;
import io.quorate.sim.Simulator;
import io.quorate.sim.Tap;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notices a forwarding loop. It follows every frame between switches: one that a switch sends while
 * it handles another continues that one's trail.
 */
final class LoopDetector implements Tap {
  /** A frame may cross a link twice if the tables change while it is on its way. */
  private static final int ROUNDS_MAX = 3;

  /** Corrupted frames are not recognised when they arrive, so their trails are evicted. */
  private static final int IN_FLIGHT_MAX = 1 << 16;

  private record Crossing(String from, int port, ByteBuffer frame) {
    static Crossing of(Lane lane, byte[] frame) {
      return new Crossing(lane.from().name(), lane.fromPort(), ByteBuffer.wrap(frame));
    }
  }

  private record Trail(Crossing last, @Nullable Trail before) {}

  private final Simulator simulator;
  private final Consumer<String> onLoop;
  private final SequencedMap<Crossing, Trail> inFlight = new LinkedHashMap<>();

  /** The trail of the frame that arrived last, and the event in which it did. */
  private @Nullable Trail arrived;

  private long arrivalEvent;

  LoopDetector(Simulator simulator, Consumer<String> onLoop) {
    this.simulator = simulator;
    this.onLoop = onLoop;
  }

  @Override
  public void sent(Lane lane, byte[] frame) {
    if (EtherType.of(Ethernet.type(frame)) != null) {
      return; // Paxos messages may loop until their routes are repaired.
    }
    Crossing crossing = Crossing.of(lane, frame);
    Trail trail = new Trail(crossing, arrivalEvent == simulator.eventCount() ? arrived : null);
    inFlight.put(crossing, trail);
    if (inFlight.size() > IN_FLIGHT_MAX) {
      inFlight.pollFirstEntry();
    }
    int rounds = 0;
    for (Trail each = trail; each != null; each = each.before()) {
      rounds += each.last().equals(crossing) ? 1 : 0;
    }
    if (rounds == ROUNDS_MAX) {
      onLoop.accept(
          "one frame went from %s to %s %s times: %s"
              .formatted(lane.from().name(), lane.to().name(), rounds, PacketText.of(frame)));
    }
  }

  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    arrived =
        EtherType.of(Ethernet.type(frame)) == null
            ? inFlight.remove(Crossing.of(lane, frame))
            : null;
    arrivalEvent = simulator.eventCount();
  }

  @Override
  public void dropped(Lane lane, byte[] frame, DropReason reason) {
    if (reason == DropReason.CARRIER_LOST) {
      inFlight.remove(Crossing.of(lane, frame));
    }
  }
}
