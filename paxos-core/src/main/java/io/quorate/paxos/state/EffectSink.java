package io.quorate.paxos.state;

import io.quorate.paxos.Effect;
import java.util.List;

/**
 * Where the parts of a replica put their effects: the writing side of the host's {@code Effects}.
 */
public final class EffectSink {

  private final List<Effect> effects;
  private final boolean wantsDeliveries;

  /** Appends to the given list. */
  public EffectSink(List<Effect> effects, boolean wantsDeliveries) {
    this.effects = effects;
    this.wantsDeliveries = wantsDeliveries;
  }

  /** False if the host has no use for {@link Effect.Deliver}. */
  public boolean wantsDeliveries() {
    return wantsDeliveries;
  }

  public void add(Effect effect) {
    effects.add(effect);
  }
}
