package io.quorate.fabric.breach;

import io.quorate.paxos.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A violation of an invariant, with the nodes, slots and requests that it is about, each kind with
 * the most telling first. The check adds what it knows, and the run adds the rest on the way to the
 * result. Programs get only name, time and sentence, as a {@code Violation}.
 */
public final class Breach {
  /** In the sentence about an exception, these precede its place and that place's callers. */
  public static final String THROWN_AT = ", at ";

  public static final String CALLERS = ", called from ";

  private static final Pattern REQUEST_NAME = Pattern.compile("[\\w-]{1,99}\\.\\d{1,9} \\d{1,9}");

  private final Invariant invariant;
  private final Set<Integer> members = new LinkedHashSet<>();
  private final Set<String> nodes = new LinkedHashSet<>();
  private final Set<Long> slots = new LinkedHashSet<>();
  private final Set<String> requests = new LinkedHashSet<>();
  private final List<Value> values = new ArrayList<>();
  private final String what;
  private int group;
  private @Nullable String command;
  private byte @Nullable [] reply;

  Breach(Invariant invariant, String what) {
    this.invariant = invariant;
    this.what = what;
  }

  /** Adds a member of the group, by its node id. */
  public Breach by(int member) {
    members.add(member);
    return this;
  }

  public Breach by(Collection<Integer> several) {
    members.addAll(several);
    return this;
  }

  /** Adds switches or hosts. */
  public Breach at(String... names) {
    nodes.addAll(List.of(names));
    return this;
  }

  /** Adds a slot, unless it is negative. */
  public Breach inSlot(long slot) {
    if (slot >= 0) {
      slots.add(slot);
    }
    return this;
  }

  /** Adds the slots on both sides of a bound, such as the end of a snapshot. */
  public Breach belowSlot(long bound) {
    return inSlot(bound - 1).inSlot(bound);
  }

  /** Adds the requests in a value. They count once {@link #nameRequests} has found their names. */
  public Breach about(Value value) {
    values.add(value);
    return this;
  }

  /**
   * Adds a request by its name in the timeline, such as {@code c1.0 17}. A text of another form,
   * such as the start of a binary datagram, names no request.
   */
  public Breach aboutRequest(String name) {
    if (REQUEST_NAME.matcher(name).matches()) {
      requests.add(name);
    }
    return this;
  }

  /** {@code names} gives the requests in a value, separated by commas as in the timeline. */
  public Breach nameRequests(Function<Value, String> names) {
    values.stream()
        .flatMap(value -> Stream.of(names.apply(value).split(", ", -1)))
        .forEach(this::aboutRequest);
    return this;
  }

  /** Adds a request by its text, where only the clients know its name. */
  public Breach aboutCommand(String text) {
    command = text;
    return this;
  }

  /** {@code names} gives the name of a pending request with a text, or an empty one. */
  public Breach nameCommand(UnaryOperator<String> names) {
    return command == null || !requests.isEmpty() ? this : aboutRequest(names.apply(command));
  }

  /** Adds the frame with the wrong reply, which is on its way to a client. */
  public Breach withReply(byte[] frame) {
    reply = frame;
    return this;
  }

  public byte @Nullable [] reply() {
    return reply;
  }

  /** Says which of a fabric's several groups the members and slots belong to. */
  public Breach inGroup(int id) {
    group = id;
    return this;
  }

  public Invariant invariant() {
    return invariant;
  }

  /** What was seen, one line for people. It ends with the group, if there are several. */
  public String what() {
    return group == 0 ? what : what + " (group " + group + ")";
  }

  /** The group's id, or 0 for the fabric's first. */
  public int group() {
    return group;
  }

  public List<Integer> members() {
    return List.copyOf(members);
  }

  public List<String> nodes() {
    return List.copyOf(nodes);
  }

  public List<Long> slots() {
    return List.copyOf(slots);
  }

  public List<String> requests() {
    return List.copyOf(requests);
  }
}
