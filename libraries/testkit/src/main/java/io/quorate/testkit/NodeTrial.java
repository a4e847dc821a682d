package io.quorate.testkit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.campaign.NodeScenarios;
import io.quorate.fabric.campaign.SoakReport;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Scenario;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.testkit.origin.TrialCode;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Runs your state machine in the nodes of {@code paxos-node}, on the hosts of a simulated fabric.
 * Each run has different faults. The trial checks the replies, the members' states and their
 * snapshots:
 *
 * <pre>{@code
 * NodeTrial.of(Stock::new).commands(random -> "add " + random.nextInt(9)).check();
 * }</pre>
 *
 * <p>Every setting but the commands has a default. A trial is not thread-safe. Machines and
 * generators are called on several threads, each machine on one at a time, so they must not share
 * mutable state. {@link Trial#SEED_PROPERTY} restricts a trial to one seed.
 *
 * <p>What the faults do to a node:
 *
 * <ul>
 *   <li>{@code crash}: a power cut: unsynced bytes are lost or torn.
 *   <li>{@code reboot}, {@code log-torn}: {@code kill -9} and a new start; {@code log-torn} also
 *       cuts the unsynced end of the log.
 *   <li>{@code pause}, {@code clock-rate}, {@code clock-jump}: the process stands still; its
 *       monotonic clock drifts, or jumps ahead.
 *   <li>{@code partition}, {@code isolate}, {@code link-down}: its packets vanish; no other path is
 *       taken.
 *   <li>{@code loss}, {@code corruption}, {@code duplication}, {@code reordering}, {@code delay}:
 *       act on packets; the connection sends them again, so the node sees delays.
 *   <li>{@code flow-wipe}, {@code controller-cut}, {@code data-plane-down}: act on its switch,
 *       which forwards nothing until the controller has restored its flows.
 *   <li>{@code slow-disk}, {@code disk-full}, {@code disk-lost}: a node with a full disk is
 *       restarted when there is room; the group itself restores a lost one.
 *   <li>{@code reconfigure}, {@code hand-over}: {@code add}, {@code addLearner}, {@code promote}
 *       and {@code remove}, repeated until they are in force; one {@code transferLeadership}.
 * </ul>
 *
 * <p>In a quarter of the runs with faults, the simulator makes machines throw in {@code apply}, and
 * restarts their nodes; the nodes log that as an error. In some runs a founder loses its disk while
 * the group is created, or a member while it changes. Callers overwrite their requests and replies,
 * and machines their commands, as soon as they may. In a third of the runs, a node that restarts
 * may move to another port, and the operator calls {@code add} for it. In a third, a node of
 * another cluster has a member's id and dials the others; it must never join the group. In a third
 * the cluster has a name, and in a third it gets one as its nodes start. Half of the groups with
 * changes have a learner from the start.
 */
public final class NodeTrial extends TrialSettings<NodeTrial> {

  private static final int NODES_MAX = 9;

  private final Supplier<? extends StateMachine> copies;
  private int nodes = 3;
  private @Nullable Function<? super RandomGenerator, byte[]> commands;
  private @Nullable Function<? super RandomGenerator, byte[]> questions;
  private boolean binary;

  private NodeTrial(Supplier<? extends StateMachine> copies) {
    this.copies = copies;
  }

  /**
   * Tests a state machine of any kind that a node accepts.
   *
   * @param copies creates a machine in its initial state, each time a node starts
   */
  public static NodeTrial of(Supplier<? extends StateMachine> copies) {
    return new NodeTrial(copies);
  }

  /** Sets the generator of the commands that clients propose, as UTF-8. */
  public NodeTrial commands(Function<? super RandomGenerator, String> draw) {
    commands = draw.andThen(text -> text.getBytes(UTF_8));
    return this;
  }

  /** Sets the generator of the questions that clients read, as UTF-8; by default there are none. */
  public NodeTrial questions(Function<? super RandomGenerator, String> draw) {
    questions = draw.andThen(text -> text.getBytes(UTF_8));
    return this;
  }

  /** As {@link #commands}. Model and reports then have all requests and replies in hexadecimal. */
  public NodeTrial binaryCommands(Function<? super RandomGenerator, byte[]> draw) {
    commands = draw;
    binary = true;
    return this;
  }

  /** As {@link #questions}. Model and reports then have all requests and replies in hexadecimal. */
  public NodeTrial binaryQuestions(Function<? super RandomGenerator, byte[]> draw) {
    questions = draw;
    binary = true;
    return this;
  }

  /** Sets the number of nodes that found the group, 1 to {@value #NODES_MAX}; the default is 3. */
  public NodeTrial nodes(int count) {
    if (count < 1 || count > NODES_MAX) {
      throw new IllegalArgumentException("a trial has 1 to " + NODES_MAX + " nodes, not " + count);
    }
    nodes = count;
    return this;
  }

  /**
   * Runs the trial and returns its totals.
   *
   * @throws AssertionError if a run fails, with the seed, the problem and how to reproduce it; or
   *     if the trial is inconclusive
   * @throws IllegalStateException if no commands were set
   */
  public NodeTrialReport check() {
    if (commands == null) {
      throw new IllegalStateException("a trial of nodes needs commands(...) to propose");
    }
    OwnMachine machine = new OwnMachine(copies, commands, questions, model, binary, _ -> {});
    NodeScenarios scenarios = new NodeScenarios(machine, nodes, longestRun.toNanos());
    LongFunction<Scenario> ofSeed =
        !faults
            ? scenarios::withoutFaults
            : schedule == null ? scenarios::drawn : scenarios.following(schedule);
    SoakReport report = new TrialCheck(this, new TrialCode(machine, null), ofSeed).check();
    return new NodeTrialReport(
        report.done(),
        report.total(Figure.ANSWERED),
        report.total(Figure.FAULTS),
        report.total(Figure.RESTORES),
        report.total(Figure.SNAPSHOTS));
  }

  @Override
  String subject() {
    return className(copies.get()) + " in a group of " + nodes;
  }

  @Override
  NodeTrial self() {
    return this;
  }
}
