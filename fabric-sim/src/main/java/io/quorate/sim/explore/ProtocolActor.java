package io.quorate.sim.explore;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.switchprogram.BrokenRule;
import io.quorate.fabric.switchprogram.GroupInvariant;
import io.quorate.fabric.switchprogram.Labels;
import io.quorate.fabric.trace.PaxosLabels;
import io.quorate.paxos.machine.Execution.Outcome;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Hosts a user's {@link OrderingProtocol}. */
final class ProtocolActor<P extends OrderingProtocol> implements Actor, ProtocolNode {
  private static final int FRAME_BYTES_MAX = 1400;
  private static final long TICK_NS = 1_000_000;

  /** A member that does nothing for so long is taken to have no timer. */
  private static final int TICKS_MAX = 5_000;

  /** A protocol that sends in a loop must fail, and not fill the heap. */
  private static final int ACTS_MAX = 10_000;

  private final int id;
  private final int members;
  private final Map<String, String> settings;
  private final Supplier<? extends P> protocols;
  private final List<GroupInvariant<P, ?>> invariants;
  private final RandomGenerator random = () -> draws().nextLong();
  private @Nullable SeededRandom draws;
  private @Nullable P protocol;
  private List<Act> acts = new ArrayList<>();
  private List<Object> views = List.of();
  private int start;
  private long nextSlot;
  private long nowNs;

  /** Time tells states apart only if the protocol reads it. */
  private boolean readsClock;

  ProtocolActor(
      int id,
      int members,
      Supplier<? extends P> protocols,
      List<GroupInvariant<P, ?>> invariants,
      Map<String, String> settings) {
    this.settings = settings;
    this.id = id;
    this.members = members;
    this.protocols = protocols;
    this.invariants = invariants;
  }

  private P protocol() {
    return Objects.requireNonNull(protocol);
  }

  /** Every step of one start draws the same numbers, so that the generator is no state. */
  private SeededRandom draws() {
    if (draws == null) {
      draws = new SeededRandom((long) start * SearchScope.MEMBERS_MAX + id);
    }
    return draws;
  }

  private List<Act> step(Runnable call) {
    acts = new ArrayList<>();
    draws = null;
    call.run();
    return acts;
  }

  @Override
  public List<Act> start(int number, List<Object> saved) {
    start = number;
    protocol = protocols.get();
    List<byte[]> records = saved.stream().map(each -> ((byte[]) each).clone()).toList();
    return step(() -> protocol().start(this, records));
  }

  @Override
  public void stop() {
    protocol = null;
    nextSlot = 0;
  }

  @Override
  public List<Act> receive(int from, Object message) {
    return step(() -> protocol().receive(from, ((byte[]) message).clone()));
  }

  @Override
  public List<Act> request(int number) {
    return receive(CLIENT, requestBytes(number));
  }

  @Override
  public String nameOf(Stimulus request) {
    return Actor.requestName(request.argument(), 1);
  }

  /** As in the simulator: a session, a sequence number and a payload. */
  private static byte[] requestBytes(long number) {
    return ByteBuffer.allocate(2 * Long.BYTES + 1)
        .putLong(number)
        .putLong(1)
        .put((byte) number)
        .array();
  }

  @Override
  public boolean timeOut(List<Act> done) {
    String role = protocol().role();
    done.addAll(
        step(() -> {
          for (int tick = 0; tick < TICKS_MAX && !hasActed(role); tick++) {
            nowNs += TICK_NS;
            protocol().tick();
          }
        }));
    return hasActed(role);
  }

  private boolean hasActed(String formerRole) {
    return !acts.isEmpty() || !Objects.equals(protocol().role(), formerRole);
  }

  @Override
  public void witness(Act act, List<Past.Fact> facts) {
    if (act instanceof Decide(long slot, String value, String _)) {
      facts.add(new ProtocolPast.Decided(id, slot, value));
    }
  }

  @Override
  public void stepped(List<Past.Fact> facts) {
    List<Object> now = GroupInvariant.views(invariants, protocol());
    if (!now.equals(views)) {
      views = now;
      facts.add(new ProtocolPast.Viewed(id, now));
    }
  }

  @Override
  public void addTo(Fingerprint fingerprint) {
    fingerprint.ignore(this);
    fingerprint.ignore(random);
    fingerprint.add(protocol);
    fingerprint.add(views);
    fingerprint.add(nextSlot);
    fingerprint.add(readsClock ? nowNs : -1);
  }

  @Override
  public Caption caption(Act act) {
    Labels labels = new Labels(protocol == null ? protocols.get() : protocol);
    return act instanceof Send(int _, byte[] frame)
        ? new Caption(labels.describe(frame), labels.slot(frame), "")
        : new Caption(labels.describeRecord((byte[]) ((Save) act).record()));
  }

  @Override
  public String role() {
    return new Labels(protocol()).role();
  }

  @Override
  public String state() {
    return new Labels(protocol()).state();
  }

  // ---------------------------------------------------------------- what the protocol calls

  @Override
  public int id() {
    return id;
  }

  @Override
  public int members() {
    return members;
  }

  @Override
  public Map<String, String> settings() {
    return settings;
  }

  @Override
  public int frameBytesMax() {
    return FRAME_BYTES_MAX;
  }

  @Override
  public void send(int to, byte[] frame) {
    requireMember(to);
    if (frame.length > FRAME_BYTES_MAX) {
      throw new IllegalArgumentException(
          "a frame of " + frame.length + " bytes; at most " + FRAME_BYTES_MAX);
    }
    add(new Send(to, frame.clone()));
  }

  @Override
  public void save(byte[] record) {
    add(new Save(record.clone()));
  }

  @Override
  public void decided(long slot, byte[] request) {
    if (slot != nextSlot++) {
      throw new BrokenRule(
          Invariant.DELIVERY_ORDER
              .broken(
                  "node %s delivered slot %s, but its next slot was %s"
                      .formatted(id, slot, nextSlot - 1))
              .by(id)
              .inSlot(slot)
              .inSlot(nextSlot - 1));
    }
    long number = request.length == 0 ? 0 : request[request.length - 1];
    if (request.length > 0 && !Arrays.equals(request, requestBytes(number))) {
      throw new BrokenRule(
          Invariant.VALIDITY
              .broken(
                  "node %s delivered in slot %s a value that was never submitted"
                      .formatted(id, slot))
              .by(id)
              .inSlot(slot));
    }
    boolean isNoop = request.length == 0;
    String text = PaxosLabels.delivery(isNoop ? Outcome.NOOP : Outcome.EXECUTED);
    add(new Decide(slot, isNoop ? NO_OP : Actor.requestName(number, 1), text));
  }

  @Override
  public long nextSlot() {
    return nextSlot;
  }

  private void add(Act act) {
    if (acts.size() == ACTS_MAX) {
      throw new IllegalStateException("member " + id + " acts " + ACTS_MAX + " times in one step");
    }
    acts.add(act);
  }

  /** Requests go to every member here, whoever leads. */
  @Override
  public void follow(int leader) {
    requireMember(leader);
  }

  private void requireMember(int node) {
    if (node < 1 || node > members) {
      throw new IllegalArgumentException("no member " + node + "; there are 1 to " + members);
    }
  }

  @Override
  public long nowNs() {
    readsClock = true;
    return nowNs;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }
}
