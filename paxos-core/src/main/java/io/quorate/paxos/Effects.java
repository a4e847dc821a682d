package io.quorate.paxos;

import io.quorate.paxos.state.EffectSink;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/**
 * The effects of a step, in order; {@link Effect} says what the order requires of a host, above all
 * what must wait for a {@link Effect.Store}. A host may keep one and {@link #clear} it between
 * steps. Not thread-safe.
 */
public final class Effects implements Iterable<Effect> {

  private final ArrayList<Effect> list = new ArrayList<>();

  private final EffectSink sink;

  /** Collects all effects. */
  public Effects() {
    this(true);
  }

  private Effects(boolean wantsDeliveries) {
    this.sink = new EffectSink(list, wantsDeliveries);
  }

  /**
   * Collects all effects except {@link Effect.Deliver}, for a host that leaves commands to the
   * state machine. This saves an object and a call of the machine's {@code digest} for every
   * command.
   */
  public static Effects withoutDeliveries() {
    return new Effects(false);
  }

  EffectSink sink() {
    return sink;
  }

  public int size() {
    return list.size();
  }

  public Effect get(int index) {
    return list.get(index);
  }

  public void clear() {
    list.clear();
  }

  /** A copy that later steps do not change. */
  public List<Effect> toList() {
    return List.copyOf(list);
  }

  @Override
  public Iterator<Effect> iterator() {
    return list.iterator();
  }
}
