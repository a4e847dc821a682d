package io.quorate.sim.network;

import io.quorate.sim.Lane;
import io.quorate.sim.Tap;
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
