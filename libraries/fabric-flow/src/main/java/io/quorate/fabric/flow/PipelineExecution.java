package io.quorate.fabric.flow;

import io.quorate.fabric.packet.Bits128;
import io.quorate.fabric.packet.Frame;
import io.quorate.fabric.packet.Tcp;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Executes a pipeline on one frame. Reused for every frame; on the steady path it allocates nothing
 * but the arrays of frames that are rewritten.
 *
 * <p>Limits are those of OVS: {@value #DEPTH_MAX} resubmits backwards inside one another, {@value
 * #RESUBMITS_MAX} in all. A frame that goes over a limit leaves by no port at all, as in OVS;
 * therefore outputs wait until the processing is over.
 */
final class PipelineExecution {
  static final int DEPTH_MAX = 64;
  static final int RESUBMITS_MAX = 4096;

  /** Resubmits inside one another in any direction; bounds the thread's stack. */
  static final int NESTED_MAX = 512;

  static final int STACK_MAX = 4096;

  private enum State {
    RUNNING,
    /** An exit action: this list and its callers end. */
    EXITED,
    /** A program consumed the frame. */
    CONSUMED,
    /** Over a limit: nothing leaves. */
    OVER_LIMIT
  }

  interface Tracer {
    void lookedUp(int table, @Nullable FlowEntry found, FlowKey key);
  }

  private record Learned(Flow flow, int limit) {}

  private final Pipeline pipeline;
  private final Datapath datapath;
  private final Outbox outbox;
  private final FlowKey key = new FlowKey();
  private final List<FlowKey> savedKeys = new ArrayList<>();
  private final ArrayList<Action> actionSet = new ArrayList<>();
  private final ArrayDeque<Bits128> stack = new ArrayDeque<>();
  private final Frame frame = new Frame(new byte[0]);
  private State state = State.RUNNING;

  /** As in Open vSwitch, a frame does not match the flows that it has taught in the same pass. */
  private final ArrayDeque<Learned> learned = new ArrayDeque<>();

  /** The entry that is being executed. */
  private @Nullable FlowEntry current;

  /** Told of each lookup; null unless the frame is traced. */
  private @Nullable Tracer tracer;

  private @Nullable ObservedExecution observation;

  private int entryPort;
  private int entryBytes;
  private long nowNs;
  private int table;
  private int depth;
  private int nested;
  private int resubmits;
  private int copies;

  /** A meter has dropped the frame: all goes on as before, but nothing leaves any more. */
  private boolean stopped;

  PipelineExecution(Pipeline pipeline, Datapath datapath) {
    this.pipeline = pipeline;
    this.datapath = datapath;
    this.outbox = new Outbox(datapath);
  }

  void observe(FrameObserver observer) {
    observation = new ObservedExecution(observer, key);
  }

  void traceTo(Tracer listener) {
    tracer = listener;
  }

  /** Runs a frame through; the number of frames that left, or -1 if it went over a limit. */
  int run(byte[] bytes, int inPort, TunnelKey tunnel, int firstTable, long now) {
    frame.replace(bytes);
    key.begin(bytes, inPort);
    key.setTunnel(tunnel);
    state = State.RUNNING;
    entryPort = inPort;
    entryBytes = bytes.length;
    nowNs = now;
    table = 0;
    depth = 0;
    nested = 0;
    resubmits = 0;
    copies = 0;
    stopped = false;
    if (!stack.isEmpty() || !actionSet.isEmpty()) {
      stack.clear();
      actionSet.clear();
    }
    inTable(firstTable, inPort);
    executeActionSet();
    addLearned();
    if (observation != null) {
      observation.finish(bytes, inPort, outbox, state == State.CONSUMED, state == State.OVER_LIMIT);
    }
    if (state == State.OVER_LIMIT) {
      outbox.clear();
      return -1;
    }
    return outbox.send();
  }

  /** Searches a table and executes what is found, following goto_table without deeper calls. */
  private void inTable(int first, int lookupPort) {
    int next = first;
    int port = lookupPort;
    int callerTable = table;
    int deepened = 0;
    while (next >= 0 && hasRoom()) {
      boolean deepens = next <= table && resubmits > 0;
      table = next;
      FlowEntry entry = lookup(next, port);
      next = -1;
      if (entry != null) {
        entry.packets++;
        entry.bytes += entryBytes;
        entry.usedNs = nowNs;
        resubmits++;
        deepened += deepens ? 1 : 0;
        depth += deepens ? 1 : 0;
        FlowEntry caller = current;
        current = entry;
        next = execute(entry.actions);
        current = caller;
        port = key.inPort();
      }
    }
    depth -= deepened;
    table = callerTable;
  }

  private @Nullable FlowEntry lookup(int number, int port) {
    int inPort = key.inPort();
    key.setInPort(port);
    FlowEntry entry = pipeline.lookup(number, key, frame.bytes(), nowNs);
    if (tracer != null) {
      key.readPayload(frame.bytes());
      tracer.lookedUp(number, entry, key);
    }
    if (observation != null) {
      observation.lookedUp(number, entry, frame.share());
    }
    key.setInPort(inPort);
    return entry;
  }

  private boolean hasRoom() {
    if (depth >= DEPTH_MAX || resubmits >= RESUBMITS_MAX || nested >= NESTED_MAX) {
      state = State.OVER_LIMIT;
    }
    return state == State.RUNNING;
  }

  /** Executes a list; the table that a goto_table at its end names, or -1. */
  private int execute(Action[] actions) {
    for (Action action : actions) {
      if (state != State.RUNNING) {
        return -1;
      }
      switch (action) {
        case Action.Output(int port) -> output(port);
        case Action.SetField set -> set(set.field(), set.value(), set.mask());
        case Action.SetWideField set -> set(set.field(), set.value(), set.mask());
        case Action.RunCode(int program) -> run(program);
        case Action.GotoTable(int next) -> {
          return next;
        }
        case Action.Resubmit(int port, int to) -> resubmit(port, to);
        case Action.ToGroup(long group) -> {
          if (!group(group)) {
            return -1;
          }
        }
        case Action.DecTtl _ -> {
          if (!decrementTtl()) {
            return -1;
          }
        }
        case Action.Note _ -> {}
        case Action.Exit _ -> state = State.EXITED;
        case Action.OutputField(Subfield source) -> output((int) read(source).low());
        case Action.Move(Subfield from, Subfield to) -> move(from, to);
        case Action.PushVlan(int type) -> HeaderWriter.push(frame, key, type);
        case Action.PopVlan _ -> HeaderWriter.pop(frame, key);
        case Action.ModVlanVid(int vid) -> modifyTag(Field.DL_VLAN, vid);
        case Action.ModVlanPcp(int pcp) -> modifyTag(Field.VLAN_PCP, pcp);
        case Action.WriteMetadata(long value, long mask) -> set(Field.METADATA, value, mask);
        case Action.WriteActions(List<Action> inner) -> actionSet.addAll(inner);
        case Action.ClearActions _ -> actionSet.clear();
        case Action.Clone(List<Action> inner) -> onCopyWithOwnSet(inner);
        case Action.Learn(LearnTemplate template) -> learn(template);
        case Action.FinTimeout fin -> shortenOnFin(fin);
        case Action.OutputTruncated(int port, int bytes) -> outputTruncated(port, bytes);
        case Action.ToController to ->
            sendToController(to.bytesMax(), to.reason(), to.controller());
        case Action.Push(Subfield source) -> push(read(source));
        case Action.Pop(Subfield destination) -> pop(destination);
        case Action.Metered(long meter) -> meter(meter);
        case Action.Sample sample -> sample(sample);
        case Action.Conjunction _ -> {}
        case Action.Track track -> track(track);
        case Action.ClearTracking _ -> {
          key.setTracked(0, 0, null);
          key.hideTracked();
        }
        case Action.Multipath link -> multipath(link);
        case Action.CheckLength(int bytes, Subfield to) ->
            write(to, Bits128.of(frame.length() > bytes ? 1 : 0));
      }
    }
    return -1;
  }

  private void shortenOnFin(Action.FinTimeout fin) {
    key.readPayload(frame.bytes());
    if (current != null && (key.get(Field.TCP_FLAGS) & (Tcp.FIN | Tcp.RST)) != 0) {
      current.shorten(fin);
      pipeline.timeoutsChanged(current);
    }
  }

  private void meter(long meter) {
    if (!stopped && !pipeline.passes(meter, frame.length(), nowNs)) {
      stopped = true;
      noteDrop(FrameObserver.Fate.METERED);
    }
  }

  private void noteDrop(FrameObserver.Fate reason) {
    if (observation != null) {
      observation.dropped(reason, table);
    }
  }

  private void sample(Action.Sample action) {
    if (observation != null && !stopped) {
      observation.observer.sample(action, frame.share());
    }
  }

  private void output(int port) {
    switch (port) {
      case Ports.IN_PORT -> emit(key.inPort());
      case Ports.FLOOD, Ports.ALL -> flood();
      case Ports.NORMAL -> normal();
      case Ports.CONTROLLER -> sendToController(0xffff, PacketIn.ACTION, 0);
      default -> {
        if (port != key.inPort()) {
          emit(port);
        }
      }
    }
  }

  private void flood() {
    for (int one : datapath.ports()) {
      if (one != key.inPort()) {
        emit(one);
      }
    }
  }

  /** Outputs to the destination's learned port, or floods if it is unknown. */
  private void normal() {
    long receiver = key.get(Field.ETH_DST);
    if (LearnedAddresses.isBetweenNeighbours(receiver)) {
      return;
    }
    int vlan = (int) key.get(Field.DL_VLAN);
    LearnedAddresses addresses = pipeline.addresses();
    addresses.learn(key.get(Field.ETH_SRC), vlan, key.inPort(), nowNs);
    int port = addresses.port(receiver, vlan, nowNs);
    // OVS removes a tag with neither VLAN nor priority, and any inner tags.
    boolean empty = key.vlanControl() == Prerequisite.VLAN_PRESENT;
    byte[] before = empty ? save() : frame.bytes();
    while (empty && key.tags() > 0) {
      HeaderWriter.pop(frame, key);
    }
    if (port == LearnedAddresses.NONE) {
      flood();
    } else if (port != key.inPort()) {
      emit(port);
    }
    if (empty) {
      restore(before);
    }
  }

  private void emit(int port) {
    if (Ports.isReal(port) && !stopped && !outbox.add(port, frame.share(), key.tunnel())) {
      state = State.OVER_LIMIT;
    }
  }

  private void outputTruncated(int port, int bytesMax) {
    byte[] whole = frame.share();
    frame.replace(whole.length > bytesMax ? Arrays.copyOf(whole, bytesMax) : whole);
    output(port);
    frame.replace(whole);
  }

  private void sendToController(int bytesMax, int reason, int controller) {
    if (stopped) {
      return;
    }
    byte[] whole = frame.share();
    byte[] sent = whole.length > bytesMax ? Arrays.copyOf(whole, bytesMax) : whole;
    long cookie = current == null ? -1 : current.flow().cookie();
    PacketIn about =
        new PacketIn(whole.length, key.inPort(), table, cookie, reason, controller, key.tunnel());
    if (!outbox.add(sent, about)) {
      state = State.OVER_LIMIT;
    }
  }

  private void push(Bits128 value) {
    if (stack.size() == STACK_MAX) {
      state = State.OVER_LIMIT;
    } else {
      stack.push(value);
    }
  }

  private void pop(Subfield destination) {
    Bits128 value = stack.poll();
    if (value != null) {
      write(destination, value);
    }
  }

  private void write(Subfield destination, Bits128 value) {
    set(destination.field(), value.shiftLeft(destination.from()), destination.wideMask());
  }

  /** A tracked copy continues in the action's table; the frame itself continues untracked. */
  private void track(Action.Track action) {
    Subfield zoneSource = action.zoneSource();
    int zone = zoneSource == null ? action.zone() : (int) read(zoneSource).low();
    pipeline.connections().track(frame, key, action, zone, nowNs);
    TrackedConnection connection = key.connection();
    if (connection != null) {
      action.writes().forEach(write -> remember(connection, write));
    }
    if (action.table() != Action.Track.NOWHERE) {
      addLearned(); // The copy begins a new pass.
      onCopyWithOwnSet(
          List.of(new Action.Resubmit(Ports.IN_PORT, action.table())), this::showTracked);
      state = state == State.EXITED ? State.RUNNING : state;
    }
    key.hideTracked();
  }

  private void showTracked() {
    key.readAgain(frame.bytes());
    key.showTracked();
  }

  /** Writes mark or label; a move reads the frame's fields. */
  private void remember(TrackedConnection connection, Action write) {
    key.put(Field.CT_MARK, connection.mark);
    key.put(Field.CT_LABEL, connection.label);
    execute(new Action[] {write});
    connection.mark = key.get(Field.CT_MARK);
    connection.label = key.wide(Field.CT_LABEL);
  }

  private void multipath(Action.Multipath link) {
    key.readPayload(frame.bytes());
    long hash = link.fields().hash(key, link.basis());
    int chosen = link.algorithm().link(hash, link.links(), link.argument());
    write(link.destination(), Bits128.of(chosen));
  }

  private void run(int program) {
    int version = frame.version();
    Verdict verdict = datapath.run(program, frame, entryPort);
    if (frame.version() != version) {
      key.readAgain(frame.bytes());
    }
    if (verdict == Verdict.STOP) {
      state = State.CONSUMED;
    }
  }

  private void set(Field field, long value, long mask) {
    if (has(field)) {
      HeaderWriter.set(frame, key, field, value, mask);
    }
  }

  private void set(Field field, Bits128 value, Bits128 mask) {
    if (has(field)) {
      HeaderWriter.set(frame, key, field, value, mask);
    }
  }

  private boolean has(Field field) {
    if (field == Field.TP_SRC || field == Field.TP_DST) {
      // Whatever stands there in an IP packet, ICMP's type and code too, as in OVS.
      boolean ip = key.has(Prerequisite.IP, frame.bytes());
      return ip && (key.get(Field.IP_FRAG) & Prerequisite.FRAGMENT_LATER) == 0;
    }
    return key.has(field.prerequisite, frame.bytes());
  }

  private void modifyTag(Field field, int value) {
    HeaderWriter.pushIfUntagged(frame, key);
    set(field, value, field == Field.DL_VLAN ? 0xfff : field.ones());
  }

  private void move(Subfield from, Subfield to) {
    if (key.has(from.field().prerequisite, frame.bytes())) {
      write(to, read(from));
    }
  }

  private Bits128 read(Subfield part) {
    key.readPayload(frame.bytes());
    return key.read(part);
  }

  private boolean decrementTtl() {
    if (!key.has(Prerequisite.IP, frame.bytes())) {
      return true;
    }
    long ttl = key.get(Field.IP_TTL);
    if (ttl <= 1) {
      noteDrop(FrameObserver.Fate.TTL_EXCEEDED);
      sendToController(0xffff, PacketIn.INVALID_TTL, 0);
      return false;
    }
    HeaderWriter.set(frame, key, Field.IP_TTL, ttl - 1, Field.IP_TTL.ones());
    return true;
  }

  private void resubmit(int port, int to) {
    nested++;
    int lookupPort = port == Ports.IN_PORT ? key.inPort() : port;
    inTable(to == Action.Resubmit.CURRENT ? table : to, lookupPort);
    nested--;
  }

  /** False if there is no such group: that ends the list, not the pipeline. */
  private boolean group(long id) {
    if (!hasRoom()) {
      return false;
    }
    CompiledGroup group = pipeline.group(id);
    if (group == null) {
      return false;
    }
    switch (group.type()) {
      case ALL, INDIRECT -> {
        for (int i = 0; i < group.buckets(); i++) {
          bucket(group.actions(i));
        }
      }
      case SELECT -> {
        key.readPayload(frame.bytes());
        bucket(group.actions(group.select(key, datapath)));
      }
      case FAST_FAILOVER -> bucket(group.actions(group.firstLive(datapath)));
    }
    return true;
  }

  private void bucket(Action @Nullable [] actions) {
    if (actions == null) {
      return;
    }
    if (state == State.RUNNING
        && actions.length == 1
        && actions[0] instanceof Action.Output(int port)) {
      output(port); // It changes nothing that would have to be restored.
      return;
    }
    depth++;
    nested++;
    byte[] bytes = save();
    execute(actions);
    restore(bytes);
    nested--;
    depth--;
    // An exit inside a bucket ends that bucket; inside a clone, in OVS 3.1, it ends the callers
    // too.
    if (state == State.EXITED) {
      state = State.RUNNING;
    }
  }

  private void onCopyWithOwnSet(List<Action> actions) {
    onCopyWithOwnSet(actions, () -> {});
  }

  private void onCopyWithOwnSet(List<Action> actions, Runnable first) {
    List<Action> outer = List.copyOf(actionSet);
    int savedTable = table;
    nested++;
    byte[] bytes = save();
    ArrayDeque<Bits128> outerStack = stack.clone();
    boolean outerStopped = stopped;
    first.run();
    execute(actions.toArray(NO_ACTIONS));
    executeActionSet();
    stopped = outerStopped;
    stack.clear();
    stack.addAll(outerStack);
    restore(bytes);
    nested--;
    table = savedTable;
    actionSet.clear();
    actionSet.addAll(outer);
  }

  private static final Action[] NO_ACTIONS = new Action[0];

  private byte[] save() {
    if (copies == savedKeys.size()) {
      savedKeys.add(new FlowKey());
    }
    savedKeys.get(copies++).copyFrom(key);
    return frame.share();
  }

  private void restore(byte[] bytes) {
    key.copyFrom(savedKeys.get(--copies));
    frame.replace(bytes);
  }

  private void executeActionSet() {
    if (state == State.RUNNING && !actionSet.isEmpty()) {
      List<Action> ordered = ActionSet.ordered(actionSet);
      actionSet.clear();
      execute(ordered.toArray(NO_ACTIONS));
    }
  }

  private void learn(LearnTemplate template) {
    key.readPayload(frame.bytes());
    learned.add(new Learned(Learning.flow(template, key), template.limit()));
  }

  private void addLearned() {
    for (Learned each = learned.poll(); each != null; each = learned.poll()) {
      pipeline.learn(each.flow(), each.limit(), nowNs);
    }
  }
}
