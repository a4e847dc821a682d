package io.quorate.simulations.control;

import static java.util.Objects.requireNonNull;

import io.quorate.base.json.JsonText;
import io.quorate.base.random.SeededRandom;
import io.quorate.control.ControlModule;
import io.quorate.control.api.ApiRequest;
import io.quorate.control.api.ApiResponse;
import io.quorate.control.api.WebApi;
import io.quorate.control.core.ControlCore;
import io.quorate.control.core.ControlLoop;
import io.quorate.control.server.ShippedModules;
import io.quorate.sim.HostNode;
import io.quorate.sim.nodes.SimulatedLoop;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A machine that runs a controller with the shipped modules, and its web API. */
final class ControllerMachine implements DaemonFaults {
  private static final ApiCalls.Answer NO_ANSWER =
      new ApiCalls.Answer(0, new StoredObject("", Collections.emptyMap()));

  /** One start of the controller. */
  private record Started(
      SimulatedLoop loop,
      ControlCore core,
      WebApi api,
      CompletableFuture<Void> ready,
      StoreConnection store) {}

  final String name;
  private final RunScope scope;
  private final HostNode host;
  private final StoreCluster cluster;
  private final SeededRandom random;
  private final List<Streams.End> switches = new ArrayList<>();
  private final List<CompletableFuture<ApiCalls.Answer>> unanswered = new ArrayList<>();
  private @Nullable Started running;
  private double clockRate = 1;
  private boolean isCut;
  private long delayNs;

  ControllerMachine(RunScope scope, HostNode host, StoreCluster cluster) {
    this.name = host.host().attachedTo();
    this.scope = scope;
    this.host = host;
    this.cluster = cluster;
    this.random = scope.random("controller/" + name);
  }

  @Override
  public void restart() {
    SimulatedLoop loop = new SimulatedLoop(scope.simulator);
    loop.setClockRate(clockRate);
    loop.advanceClock(scope.nowNs());
    StoreConnection store =
        new StoreConnection(scope, cluster, new Streams.Party(host, loop), random);
    List<ControlModule> modules = ShippedModules.all();
    ControlLoop thread = new ControllerLoop(loop, random, line -> scope.note(name, () -> line));
    ControlCore core = new ControlCore(name, modules, store, thread);
    scope.note(name, () -> "starts");
    running = new Started(loop, core, new WebApi(modules, core), core.start(), store);
    var _ =
        core.failure()
            .thenAccept(
                why -> scope.violated(ControlInvariant.CONTROLLERS_RUN, "%s: %s", name, why));
  }

  boolean isReady() {
    return running != null && running.ready.isDone();
  }

  /** Switches may connect before it has read the store. */
  boolean acceptsSwitches() {
    return running != null && !isCut;
  }

  /** Only while it {@link #acceptsSwitches}, as the next. */
  Streams.Party party() {
    return new Streams.Party(host, requireNonNull(running).loop);
  }

  ControlCore core() {
    return requireNonNull(running).core;
  }

  void accepted(Streams.End fromSwitch) {
    switches.add(fromSwitch);
  }

  long delayNs() {
    return delayNs;
  }

  /** The answer comes in a later event. */
  void request(String method, String path, String body, Consumer<ApiCalls.Answer> then) {
    CompletableFuture<ApiCalls.Answer> answer = new CompletableFuture<>();
    var _ = answer.thenAccept(value -> scope.simulator.after(0, () -> then.accept(value)));
    Started process = running;
    if (process == null) {
      answer.complete(NO_ANSWER);
      return;
    }
    unanswered.removeIf(CompletableFuture::isDone);
    unanswered.add(answer);
    process.loop.execute(() -> {
      var _ =
          process
              .api
              .handle(ApiRequest.of(method, path, body))
              .whenComplete((response, failure) -> answer.complete(read(response, failure)));
    });
  }

  private ApiCalls.Answer read(ApiResponse response, @Nullable Throwable failure) {
    if (failure != null) {
      scope.violated(ControlInvariant.CONTROLLERS_RUN, "the API of %s threw %s", name, failure);
      return NO_ANSWER;
    }
    return new ApiCalls.Answer(
        response.status(),
        !response.body().isEmpty() && JsonText.parse(response.body()) instanceof Map<?, ?> fields
            ? new StoredObject("", fields)
            : NO_ANSWER.body());
  }

  /** The machine loses power, so its peers only see silence. */
  @Override
  public void crash() {
    requireNonNull(running).loop.close();
    running = null;
    switches.forEach(Streams.End::drop);
    switches.clear();
    unanswered.forEach(each -> each.complete(NO_ANSWER));
  }

  /** The process is killed, so its connections are reset. */
  @Override
  public void reboot() {
    switches.forEach(Streams.End::close);
    requireNonNull(running).store.close();
    crash();
    restart();
  }

  @Override
  public void pause() {
    requireNonNull(running).loop.setPaused(true);
  }

  @Override
  public void resume() {
    requireNonNull(running).loop.setPaused(false);
  }

  @Override
  public void drift(double factor, boolean on) {
    clockRate = on ? clockRate * factor : clockRate / factor;
    if (running != null) {
      running.loop.setClockRate(clockRate);
    }
  }

  /** Cuts it off from all switches, but not from the store. */
  @Override
  public void cutController(boolean on) {
    isCut = on;
    if (on) {
      switches.forEach(Streams.End::close);
    }
  }

  @Override
  public void delayController(long changeNs) {
    delayNs += changeNs;
  }

  @Override
  public void wipeFlows() {}

  @Override
  public String toString() {
    return name;
  }
}
