package io.quorate.fabric.sim;

import org.jspecify.annotations.Nullable;

/** A completed disk sync, handled at once or when a paused switch resumes. */
final class HeldSync {

  private final SimulatedInstance instance;
  private @Nullable Runnable held;

  HeldSync(SimulatedInstance instance) {
    this.instance = instance;
  }

  void done(Runnable done) {
    if (instance.isRunning()) {
      run(done);
    } else {
      held = done;
    }
  }

  /** The switch resumes. */
  void takeIn() {
    Runnable done = held;
    held = null;
    if (done != null) {
      run(done);
    }
  }

  /** Discards the sync, because its process has stopped. */
  void forget() {
    held = null;
  }

  private void run(Runnable done) {
    done.run();
    instance.drainEmitted();
  }
}
