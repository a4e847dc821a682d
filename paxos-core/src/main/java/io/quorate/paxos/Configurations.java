package io.quorate.paxos;

import io.quorate.paxos.state.Epochs;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A read-only view of which configuration governs which slot.
 *
 * <p>A configuration chosen in slot s governs the slots from s + <i>window</i> + 1 on, up to where
 * the next one begins ("Paxos Made Simple", end of section 3, with α = window + 1). A change takes
 * effect only if it follows the newest configuration, and is chosen in a slot that the newest
 * already governs.
 */
public final class Configurations {

  /**
   * A configuration and the first slot that it governs.
   *
   * @param fromSlot up to the first slot of the next one
   * @param configuration who plays which role
   * @param quorums the same, by members' indexes
   */
  public record Epoch(long fromSlot, Configuration configuration, QuorumSystem quorums) {}

  private final Epochs epochs;

  Configurations(Epochs epochs) {
    this.epochs = epochs;
  }

  /** The quorums of a slot; the slot must be open, or delivered less than a window ago. */
  public QuorumSystem at(long slot) {
    return epochs.at(slot);
  }

  /** The configuration of a slot; the slot must be open, or delivered less than a window ago. */
  public Epoch epochAt(long slot) {
    return epochs.epochAt(slot);
  }

  /** The newest epoch, whether or not it is in force yet. */
  public Epoch newest() {
    return epochs.newest();
  }

  /** The epochs that govern any slot from {@code fromSlot} to {@code endSlot} − 1, in order. */
  public List<Epoch> governing(long fromSlot, long endSlot) {
    return epochs.governing(fromSlot, endSlot);
  }

  /** The epochs whose members are still needed, in order. */
  public List<Epoch> needed(long watermark) {
    return epochs.needed(watermark);
  }

  /** Why a configuration could not be chosen in this slot, for the operator; null if it can. */
  public @Nullable String objection(Configuration next, long slot) {
    return epochs.objection(next, slot);
  }
}
