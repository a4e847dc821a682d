package io.quorate.sim.nodes;

import io.quorate.fabric.breach.Invariant;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.Stamp;
import io.quorate.paxos.machine.StateMachine;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The commands in the order in which the members apply them. A single copy of the machine, which is
 * never restored from a snapshot, executes each; every member must agree with it at every step.
 */
final class Ledger {

  /** A command, with the single copy's result and its digest afterwards. */
  @SuppressWarnings("ArrayRecordComponent") // Entries are never compared or printed.
  private record Entry(int operation, byte[] command, Stamp stamp, byte[] result, long digest) {}

  /** In place of an operation's number, for the requests of a {@link NodeProgram}. */
  static final int NO_OPERATION = -1;

  private static final int SHOWN_MAX = 200;

  private final ClusterContext context;
  private final StateMachine single;
  private final long initialDigest;
  private final List<Entry> entries = new ArrayList<>();
  private final BitSet executed = new BitSet();
  private final BitSet refused = new BitSet();

  private long restores;
  private long catchUps;

  Ledger(ClusterContext context) {
    this.context = context;
    this.single = context.machine().copies().get();
    this.initialDigest = single.digest();
  }

  /** True if the group's requests are the clients' operations, and carry their numbers. */
  boolean hasOperations() {
    return context.program() == null;
  }

  int size() {
    return entries.size();
  }

  long restores() {
    return restores;
  }

  long catchUps() {
    return catchUps;
  }

  /** Calls the user's code. An exception fails the run, and then goes on to the node. */
  <T> T call(Supplier<String> what, Supplier<T> code) {
    try {
      return code.get();
    } catch (Throwable e) {
      context.machine().onThrown().accept(e);
      context.violated(Invariant.MACHINE_RETURNS.broken(what.get() + " threw " + e));
      throw e;
    }
  }

  String show(byte[] bytes) {
    String text = context.machine().text(bytes);
    return '"' + (text.length() > SHOWN_MAX ? text.substring(0, SHOWN_MAX) + "…" : text) + '"';
  }

  /** A member has applied the command that follows those that it had. */
  void applied(WatchedMachine member, int operation, byte[] command, Stamp stamp, byte[] result) {
    context.log(
        member.toString(),
        TraceEvent.Kind.DELIVERED,
        () ->
            "applies command %s, %s, with result %s"
                .formatted(member.commands(), show(command), show(result)));
    int index = member.commands() - 1;
    if (index == entries.size()) {
      append(operation, command, stamp);
    }
    Entry entry = entries.get(index);
    if (entry.operation() != operation || !Arrays.equals(command, entry.command())) {
      context.violated(
          Invariant.SAME_COMMANDS
              .broken(
                  "%s applied %s in place of %s"
                      .formatted(member, show(command), show(entry.command())))
              .at(member.toString()));
    } else if (!stamp.equals(entry.stamp())) {
      context.violated(
          Invariant.SAME_COMMANDS
              .broken(
                  "%s applied %s with %s in place of %s"
                      .formatted(member, show(command), stamp, entry.stamp()))
              .at(member.toString()));
    } else if (!Arrays.equals(result, entry.result())) {
      differs(member, command, result, entry.result());
    } else if (!hasRightDigest(member)) {
      diverged(
          member,
          "the digest of %s differs from a single copy's after %s".formatted(member, last(member)));
    }
  }

  private void noteExecuted(int operation, byte[] command) {
    if (executed.get(operation) || refused.get(operation)) {
      context.violated(
          Invariant.SAME_COMMANDS.broken(
              show(command)
                  + (executed.get(operation) ? " ran twice" : " ran after it was refused")));
    }
    executed.set(operation);
    context.history().position(operation, position(2L * entries.size() + 1, operation));
  }

  private void append(int operation, byte[] command, Stamp stamp) {
    if (hasOperations()) {
      noteExecuted(operation, command);
    }
    entries.add(
        call(
            () -> "apply(" + show(command) + ") of a single copy",
            () ->
                new Entry(
                    operation,
                    command,
                    stamp,
                    WatchedMachine.applyTo(single, command.clone(), stamp).clone(),
                    single.digest())));
    context.watcher().applied(entries.size() - 1, command);
    if (context.program() != null) {
      context.program().applied(command, stamp, entries.getLast().result());
    }
  }

  /** Questions come between two commands, and among themselves in the order of their calls. */
  private static long position(long rank, int operation) {
    return (rank << Integer.SIZE) | operation;
  }

  /**
   * A member has taken a question at its present state. Returns the check for its answer, which may
   * come later from a frozen view. The answer of a member that lags is left to the history's check.
   */
  Consumer<byte[]> asked(WatchedMachine member, int operation, byte[] question) {
    if (hasOperations()) {
      context.history().position(operation, position(2L * member.commands(), operation));
    }
    requireUnchanged(member, () -> "query(" + show(question) + ")");
    if (member.commands() < entries.size()) {
      return _ -> {};
    }
    byte[] expected =
        call(
            () -> "query(" + show(question) + ") of a single copy",
            () -> single.query(question.clone()).clone());
    return answer -> {
      if (!Arrays.equals(answer, expected)) {
        differs(member, question, answer, expected);
      }
    };
  }

  /** The stamps of the commands, in order. */
  List<Stamp> stamps() {
    return entries.stream().map(Entry::stamp).toList();
  }

  void refused(int operation, byte[] command) {
    refused.set(operation);
    if (executed.get(operation)) {
      context.violated(Invariant.SAME_COMMANDS.broken(show(command) + " was refused after it ran"));
    }
  }

  /** A member has written a snapshot. */
  void saved(WatchedMachine member) {
    context.log(member.toString(), TraceEvent.Kind.NOTE, () -> "has taken a snapshot");
    requireUnchanged(member, () -> "taking a snapshot");
  }

  /** A member has restored a snapshot, either into a new machine or over an older state. */
  void restored(WatchedMachine member, boolean overOlderState) {
    restores++;
    catchUps += overOlderState ? 1 : 0;
    String event =
        "restored the snapshot taken after %s%s"
            .formatted(last(member), overOlderState ? ", over an older state" : "");
    context.log(member.toString(), TraceEvent.Kind.NOTE, () -> event);
    if (!hasRightDigest(member)) {
      diverged(member, member + " " + event + ", and its digest differs from a single copy's");
    }
  }

  private void requireUnchanged(WatchedMachine member, Supplier<String> what) {
    if (!hasRightDigest(member)) {
      context.violated(
          Invariant.ONLY_COMMANDS_WRITE
              .broken(
                  "the digest of %s differs from a single copy's after %s, which must change nothing"
                      .formatted(member, what.get()))
              .at(member.toString()));
    }
  }

  /** A digest may need a snapshot of its own, so none is requested while one is being written. */
  private boolean hasRightDigest(WatchedMachine member) {
    long expected =
        member.commands() == 0 ? initialDigest : entries.get(member.commands() - 1).digest();
    return member.isSaving() || member.digest() == expected;
  }

  private String last(WatchedMachine member) {
    int count = member.commands();
    return count == 0
        ? "no command"
        : "command " + count + ", " + show(entries.get(count - 1).command());
  }

  private void differs(WatchedMachine member, byte[] request, byte[] reply, byte[] expected) {
    diverged(
        member,
        "%s answered %s with %s, but a single copy with %s"
            .formatted(member, show(request), show(reply), show(expected)));
  }

  private void diverged(WatchedMachine member, String what) {
    if (member.wasRestored()) {
      context.violated(
          Invariant.EQUAL_AFTER_RESTORE
              .broken(
                  what
                      + "; does a snapshot hold the whole state, and does restore replace all of it?")
              .at(member.toString()));
    } else {
      context.violated(
          Invariant.EQUAL_COPIES
              .broken(
                  what
                      + "; does the machine use a clock, random numbers, or state that copies share?")
              .at(member.toString()));
    }
  }
}
