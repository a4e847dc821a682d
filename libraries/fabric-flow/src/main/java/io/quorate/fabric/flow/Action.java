package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One action of a flow entry or bucket. An empty list of actions drops the frame.
 *
 * <p>Several spellings read as one action: {@code mod_dl_dst:M}, {@code set_field:M->eth_dst} and
 * {@code load:N->NXM_OF_ETH_DST[]} are all a {@link SetField}.
 */
public sealed interface Action {

  /**
   * Outputs a copy to a port, ordinary or reserved; never to the in-port unless {@code IN_PORT}.
   */
  record Output(int port) implements Action {}

  /** Outputs a copy to the port whose number the field holds. */
  record OutputField(Subfield source) implements Action {}

  /** Writes bits of a field, if the frame has it; checksums are updated. */
  record SetField(Field field, long value, long mask) implements Action {}

  /** Writes bits of a field of 128 bits, if the frame has it; checksums are updated. */
  record SetWideField(Field field, Bits128 value, Bits128 mask) implements Action {}

  /** Copies bits of one field to another, if the frame has both. */
  record Move(Subfield source, Subfield destination) implements Action {}

  /** Pushes a tag with VLAN 0. */
  record PushVlan(int tagType) implements Action {}

  /** Removes the outermost tag, if any. */
  record PopVlan() implements Action {}

  /** Sets the VLAN id of the outermost tag, which is pushed first if there is none. */
  record ModVlanVid(int vid) implements Action {}

  /** Sets the priority of the outermost tag, which is pushed first if there is none. */
  record ModVlanPcp(int pcp) implements Action {}

  /** Decrements the TTL; if it runs out, this list of actions stops. */
  record DecTtl() implements Action {}

  /**
   * Searches a table and executes the matching entry, then continues.
   *
   * @param port in-port for the search only; {@link Ports#IN_PORT} = as it is
   * @param table 0..254, or {@link #CURRENT}
   */
  record Resubmit(int port, int table) implements Action {
    /** The table of the entry that is being executed. */
    public static final int CURRENT = 255;
  }

  /** Continues in a later table; nothing may follow. */
  record GotoTable(int table) implements Action {}

  /** Writes bits of the metadata. */
  record WriteMetadata(long value, long mask) implements Action {}

  /** Adds to the action set, which is executed when the tables are done. */
  record WriteActions(List<Action> actions) implements Action {
    public WriteActions {
      actions = List.copyOf(actions);
    }
  }

  /** Empties the action set. */
  record ClearActions() implements Action {}

  /** Executes a group's buckets, each on a copy of the frame. */
  record ToGroup(long group) implements Action {}

  /** Executes actions on a copy of the frame. */
  record Clone(List<Action> actions) implements Action {
    public Clone {
      actions = List.copyOf(actions);
    }
  }

  /** Adds or refreshes a flow entry made from the frame. */
  record Learn(LearnTemplate template) implements Action {}

  /**
   * Does nothing; a remark that survives on a real switch.
   *
   * @param hex bytes as two digits each, dots between, e.g. {@code 01.02.00.00.00.00}; as many as
   *     OpenFlow carries: 6, 14, 22 …
   */
  record Note(String hex) implements Action {}

  /**
   * Shortens the timeouts of its own entry when the frame is a TCP segment with FIN or RST.
   *
   * @param idleS seconds; 0 leaves the timeout as it is, and so for {@code hardS}
   */
  record FinTimeout(int idleS, int hardS) implements Action {}

  /** Runs a program on the frame; an extension of Quorate. */
  record RunCode(int program) implements Action {}

  /** Outputs the frame to a port, truncated to a maximum length. */
  record OutputTruncated(int port, int bytesMax) implements Action {}

  /**
   * Sends the beginning of the frame to the controllers ({@link Output} to {@link Ports#CONTROLLER}
   * sends all of it, with the reason "action").
   *
   * @param bytesMax of the frame, 0..65535
   * @param reason as OpenFlow numbers them: 1 = an action, 2 = invalid TTL
   * @param controller which of them, by its id
   */
  record ToController(int bytesMax, int reason, int controller) implements Action {}

  /** Pushes the value of a field onto the frame's stack. */
  record Push(Subfield source) implements Action {}

  /** Pops the top of the frame's stack into a field. */
  record Pop(Subfield destination) implements Action {}

  /** Applies a {@link Meter}, which may drop the frame. */
  record Metered(long meter) implements Action {}

  /**
   * Makes the flow one clause of a conjunctive match. A frame that matches a flow of each clause is
   * looked up with {@code conj_id} set to this id.
   *
   * @param id what {@code conj_id} is, 32 bits
   * @param clause which one, 1..{@code clauses}
   * @param clauses how many there are, 2..64
   */
  record Conjunction(long id, int clause, int clauses) implements Action {}

  /**
   * Writes the number of a link that a hash of the frame chose.
   *
   * @param fields what is hashed
   * @param basis seeds the hash, 16 bits
   * @param algorithm how the hash becomes a link
   * @param links how many there are, 1..65536; the first is 0
   * @param argument of the algorithm, 32 bits
   * @param destination where the link's number is written
   */
  record Multipath(
      HashFields fields,
      int basis,
      LinkAlgorithm algorithm,
      int links,
      long argument,
      Subfield destination)
      implements Action {}

  /** Writes whether the frame is longer than this. */
  record CheckLength(int bytes, Subfield destination) implements Action {}

  /**
   * Puts the frame through the connection tracker ({@code ct}).
   *
   * @param commit remembers a connection that is new
   * @param force replaces a connection that began in the opposite direction
   * @param zone the connection tracking zone, 0..65535
   * @param zoneSource the field that holds the zone; null to use {@code zone}
   * @param table in which a copy continues with its tracking state; {@link #NOWHERE} for none
   * @param translation of addresses, or null
   * @param writes to {@code ct_mark} and {@code ct_label}
   */
  record Track(
      boolean commit,
      boolean force,
      int zone,
      @Nullable Subfield zoneSource,
      int table,
      @Nullable Translation translation,
      List<Action> writes)
      implements Action {
    /** No table. */
    public static final int NOWHERE = 255;

    public Track {
      writes = List.copyOf(writes);
    }
  }

  /** Clears the frame's connection tracking state. */
  record ClearTracking() implements Action {}

  /**
   * Exports the frame by IPFIX, with a probability; each frame is drawn independently.
   *
   * @param probability out of {@link #CERTAIN}, at least 1
   * @param collectorSet nothing happens unless the switch has this collector set; 32 bits
   * @param domain observation domain, 32 bits
   * @param point observation point, 32 bits
   */
  record Sample(int probability, long collectorSet, long domain, long point) implements Action {
    public static final int CERTAIN = 65_535;

    /** The inverse of the probability. */
    public double oneIn() {
      return (double) CERTAIN / probability;
    }
  }

  /** Ends the processing of the frame, except for the action set. */
  record Exit() implements Action {}
}
