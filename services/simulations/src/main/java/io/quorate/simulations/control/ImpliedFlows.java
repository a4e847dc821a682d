package io.quorate.simulations.control;

import io.quorate.base.random.SeededRandom;
import io.quorate.control.core.ControlCore;
import io.quorate.control.core.ControlLoop;
import io.quorate.control.server.ShippedModules;
import io.quorate.control.store.ControlStore;
import io.quorate.control.store.ControlStore.Commit;
import io.quorate.fabric.plan.FlowBook.Entries;
import io.quorate.sim.Simulator;
import io.quorate.sim.nodes.SimulatedLoop;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * The tables that records imply, computed from nothing: by a new controller that reads them once,
 * and has seen no change, no switch and no other controller.
 */
final class ImpliedFlows {
  private final ControlCore core;

  ImpliedFlows(Map<String, String> records) {
    Simulator scratch = new Simulator();
    ControlLoop loop = new ControllerLoop(new SimulatedLoop(scratch), new SeededRandom(0), _ -> {});
    core = new ControlCore("check", ShippedModules.all(), new FrozenStore(records), loop);
    var _ = core.start();
    scratch.runUntil(0);
  }

  Entries of(String switchName) {
    return core.desired(switchName);
  }

  /** Answers a read, and nothing else. */
  private record FrozenStore(Map<String, String> records) implements ControlStore {
    @Override
    public CompletableFuture<ControlStore.Contents> read() {
      return CompletableFuture.completedFuture(new ControlStore.Contents(1, records));
    }

    @Override
    public CompletableFuture<Long> revision() {
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<Boolean> commit(Commit commit) {
      return new CompletableFuture<>();
    }

    @Override
    public CompletableFuture<List<Commit>> watch(long after) {
      return new CompletableFuture<>();
    }

    @Override
    public void close() {}
  }
}
