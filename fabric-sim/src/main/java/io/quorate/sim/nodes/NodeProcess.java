package io.quorate.sim.nodes;

import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.trace.TraceEvent;
import io.quorate.node.Group;
import io.quorate.node.GroupStatus;
import io.quorate.node.Node;
import io.quorate.node.NodeConfig;
import io.quorate.node.log.Disk;
import io.quorate.trunk.config.Address;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** One start of a node, as the programs in its process see it. */
final class NodeProcess {

  /** The outcome of a request whose caller has died with the process. */
  private static final class ProcessEnded extends RuntimeException {
    ProcessEnded() {
      super("the process has ended", null, false, false);
    }
  }

  static final String GROUP = "trial";
  private static final long BACKGROUND_NS_LEAST = 50_000;
  private static final int BACKGROUND_SCALES = 8;

  final SimulatedLoop loop;
  final WatchedMachine machine;
  private final ClusterContext context;
  private final List<CompletableFuture<?>> open = new ArrayList<>();
  private @Nullable Group group;
  private NodeProgram.@Nullable Server server;
  private boolean leads;

  NodeProcess(ClusterContext context, WatchedMachine machine) {
    this.context = context;
    this.machine = machine;
    this.loop = new SimulatedLoop(context.simulator());
  }

  /** Opens the node and joins the group. {@code onStopped} is told why the node has stopped. */
  void open(NodeConfig config, Disk disk, SeededRandom random, Consumer<String> onStopped) {
    Address address = config.trunk().listen();
    SimulatedEnvironment environment =
        new SimulatedEnvironment(
            loop,
            context.network().attach(context.host(config.id()), address, config, loop).paced(),
            disk,
            random,
            () -> ClusterContext.anyScale(random, BACKGROUND_NS_LEAST, BACKGROUND_SCALES));
    whenDone(
        Node.open(config, environment).joinAsync(GROUP, machine, config.founders()),
        (joined, failure) -> {
          if (failure == null) {
            group = joined;
            joined.onChange(status -> onChange(status, onStopped));
            if (context.program() != null) {
              server = context.program().start(config.id(), machine.watched(), joined, loop);
            }
          } else {
            onStopped.accept(String.valueOf(failure.getMessage()));
          }
        });
  }

  private void onChange(GroupStatus status, Consumer<String> onStopped) {
    boolean elected = status.isLeader() && !leads;
    leads = status.isLeader();
    TraceEvent.Kind kind = elected ? TraceEvent.Kind.ELECTION : TraceEvent.Kind.NOTE;
    context.log(machine.toString(), kind, () -> describe(status));
    context.state(machine.toString(), role(status), () -> describe(status));
    if (elected) {
      context.watcher().led(machine.toString());
    }
    status.problem().filter(text -> text.startsWith("stopped by")).ifPresent(onStopped);
  }

  private static String role(GroupStatus status) {
    return status.isLeader() ? "leader" : "follower";
  }

  static String describe(GroupStatus status) {
    String problem = status.problem().map(text -> "; " + text).orElse("");
    return "leader %s, voters %s, learners %s%s"
        .formatted(status.leader(), status.voters(), status.learners(), problem);
  }

  boolean hasJoined() {
    return group != null;
  }

  /** Only once it {@link #hasJoined}. */
  GroupStatus status() {
    return Objects.requireNonNull(group).status();
  }

  /** Only once it {@link #hasJoined}, in a run with a program. */
  NodeProgram.Server server() {
    return Objects.requireNonNull(server);
  }

  /** Makes a request once it {@link #hasJoined}, and reports the result or the failure later. */
  <T> void request(
      Function<Group, CompletableFuture<T>> request, BiConsumer<T, @Nullable Throwable> then) {
    CompletableFuture<T> outcome = request.apply(Objects.requireNonNull(group)).copy();
    open.add(outcome);
    whenDone(
        outcome,
        (result, failure) -> {
          open.removeIf(CompletableFuture::isDone);
          then.accept(result, failure);
        });
  }

  /** Leaves the future's callback, which would swallow exceptions. */
  private <T> void whenDone(CompletableFuture<T> future, BiConsumer<T, @Nullable Throwable> then) {
    var _ =
        future.whenComplete((result, failure) -> {
          Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
          context.simulator().after(0, () -> then.accept(result, cause));
        });
  }

  /** Runs nothing until the loop is resumed. */
  void pause() {
    if (leads && !loop.isPaused()) {
      context.watcher().leaderLost();
    }
    loop.setPaused(true);
  }

  /** Stops for good. Its peers see silence until the loop is closed. */
  void halt() {
    pause();
    group = null;
    open.forEach(outcome -> outcome.completeExceptionally(new ProcessEnded()));
  }
}
