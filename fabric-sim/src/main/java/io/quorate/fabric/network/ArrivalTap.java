package io.quorate.fabric.network;

import io.quorate.fabric.sim.Lane;
import io.quorate.fabric.sim.Tap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Passes the frames that arrive to a tap that may be exchanged or absent. */
record ArrivalTap(Supplier<@Nullable Tap> current) implements Tap {
  @Override
  public void delivered(Lane lane, byte[] frame, int alterations) {
    Tap tap = current.get();
    if (tap != null) {
      tap.delivered(lane, frame, alterations);
    }
  }
}
