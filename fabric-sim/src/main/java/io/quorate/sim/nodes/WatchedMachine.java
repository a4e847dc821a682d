package io.quorate.sim.nodes;

import io.quorate.node.FrozenQueryMachine;
import io.quorate.node.Stamp;
import io.quorate.node.StampedStateMachine;
import io.quorate.node.StreamingStateMachine;
import io.quorate.paxos.machine.PiecewiseStateMachine;
import io.quorate.paxos.machine.StateMachine;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Stands between a node and the user's machine, and tells the {@link Ledger} of every call. To know
 * where a copy is, it takes the operation's number from the front of each request, and puts its
 * count of commands in front of each snapshot.
 */
sealed class WatchedMachine implements StampedStateMachine, FrozenQueryMachine
    permits WatchedPieces, WatchedStream {

  private final String name;
  private final StateMachine machine;
  private final Ledger ledger;
  private int commands;
  private boolean restored;
  private boolean saving;
  private boolean throwsNext;
  private boolean hasThrown;

  WatchedMachine(String name, StateMachine machine, Ledger ledger) {
    this.name = name;
    this.machine = machine;
    this.ledger = ledger;
  }

  /** Keeps the machine's kind, which decides how the node takes its snapshots. */
  static WatchedMachine of(String name, StateMachine machine, Ledger ledger) {
    return switch (machine) {
      case StreamingStateMachine streaming -> new WatchedStream(name, streaming, ledger);
      case PiecewiseStateMachine piecewise -> new WatchedPieces(name, piecewise, ledger);
      default -> new WatchedMachine(name, machine, ledger);
    };
  }

  static byte[] numbered(int number, byte[] bytes) {
    return ByteBuffer.allocate(Integer.BYTES + bytes.length).putInt(number).put(bytes).array();
  }

  /**
   * Uses an array for something else, as its owner may, to show whether the node still needs it.
   */
  static void overwrite(byte[] owned) {
    Arrays.fill(owned, (byte) '?');
  }

  private static int number(byte[] numbered) {
    return ByteBuffer.wrap(numbered).getInt();
  }

  private static byte[] rest(byte[] numbered) {
    return Arrays.copyOfRange(numbered, Integer.BYTES, numbered.length);
  }

  private int operation(byte[] request) {
    return ledger.hasOperations() ? number(request) : Ledger.NO_OPERATION;
  }

  private byte[] payload(byte[] request) {
    return ledger.hasOperations() ? rest(request) : request.clone();
  }

  final StateMachine watched() {
    return machine;
  }

  /** The commands that have led to this state. */
  final int commands() {
    return commands;
  }

  final boolean wasRestored() {
    return restored;
  }

  final boolean isSaving() {
    return saving;
  }

  /** Makes the next command throw after it has changed the state, as when memory runs out. */
  final void throwAtNextCommand() {
    throwsNext = true;
  }

  /** True once it has thrown on request. */
  final boolean hasThrown() {
    return hasThrown;
  }

  /** Applies a command to a machine of any kind. */
  static byte[] applyTo(StateMachine machine, byte[] command, Stamp stamp) {
    return machine instanceof StampedStateMachine stamped
        ? stamped.apply(command, stamp)
        : machine.apply(command);
  }

  @Override
  public final boolean needsTime() {
    return machine instanceof StampedStateMachine stamped && call("needsTime", stamped::needsTime);
  }

  @Override
  public final byte[] apply(byte[] request, Stamp stamp) {
    byte[] result = reply("apply", request, () -> applyTo(machine, payload(request), stamp));
    commands++;
    // Even a machine that goes on to throw has executed the command, and may show its effect.
    ledger.applied(this, operation(request), payload(request), stamp, result);
    if (throwsNext) {
      hasThrown = true;
      throw new IllegalStateException("the simulator makes this machine fail");
    }
    overwrite(request);
    return result;
  }

  @Override
  public final Optional<Supplier<byte[]>> freezeQuery(byte[] request) {
    if (!(machine instanceof FrozenQueryMachine freezing)) {
      return Optional.empty();
    }
    return call("freezeQuery", () -> freezing.freezeQuery(payload(request)))
        .map(view -> {
          Consumer<byte[]> check = ledger.asked(this, operation(request), payload(request));
          return () -> {
            byte[] answer = reply("the view for query", request, view);
            check.accept(answer);
            return answer;
          };
        });
  }

  @Override
  public final byte[] query(byte[] request) {
    byte[] answer = reply("query", request, () -> machine.query(payload(request)));
    ledger.asked(this, operation(request), payload(request)).accept(answer);
    return answer;
  }

  private byte[] reply(String method, byte[] request, Supplier<byte[]> code) {
    return ledger.call(
        () -> "%s(%s) at %s".formatted(method, ledger.show(payload(request)), name),
        () -> Objects.requireNonNull(code.get(), "it returned null"));
  }

  @Override
  public final long digest() {
    return call("digest", machine::digest);
  }

  @Override
  public byte[] snapshot() {
    byte[] snapshot = call("snapshot", () -> numbered(commands, machine.snapshot()));
    endSave();
    return snapshot;
  }

  @Override
  public void restore(byte[] snapshot) {
    run("restore", () -> machine.restore(rest(snapshot)));
    restoredTo(number(snapshot));
  }

  final void beginSave() {
    saving = true;
  }

  final void endSave() {
    saving = false;
    ledger.saved(this);
  }

  final void restoredTo(int count) {
    boolean overOlderState = commands > 0;
    commands = count;
    restored = true;
    ledger.restored(this, overOlderState);
  }

  final <T> T call(String method, Supplier<T> code) {
    return ledger.call(() -> method + "() at " + name, code);
  }

  final void run(String method, Runnable code) {
    call(
        method,
        () -> {
          code.run();
          return true;
        });
  }

  @Override
  public final String toString() {
    return name;
  }
}
