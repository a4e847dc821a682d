package io.quorate.trunk;

import io.quorate.base.text.Printable;
import io.quorate.trunk.tls.MutualTls;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps a trunk's certificates current, on a thread of its own because reading files blocks. */
final class CertificateWatch {

  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final TrunkContext trunk;
  private final Consumer<String> warnings;
  private volatile Optional<String> problem = Optional.empty();

  CertificateWatch(TrunkContext trunk, Consumer<String> warnings) {
    this.trunk = trunk;
    this.warnings = warnings;
  }

  Optional<String> problem() {
    return problem;
  }

  /** Runs until its thread is interrupted. */
  void watch(MutualTls tls) {
    try {
      while (true) {
        Thread.sleep(INTERVAL);
        Optional<String> found = tls.refresh(trunk.clock().instant()).map(Printable::line);
        if (!found.equals(problem)) {
          problem = found;
          found.ifPresent(line -> trunk.threads().execute(() -> warnings.accept(line)));
        }
      }
    } catch (InterruptedException _) {
      // The trunk is closed.
    }
  }
}
