package io.quorate.trunk;

import io.quorate.trunk.tls.MutualTls;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps a trunk's certificates current, on a thread of its own because reading files blocks. */
final class CertificateWatch {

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
    tls.files()
        .watch(
            trunk.clock(),
            found -> {
              problem = found;
              found.ifPresent(line -> trunk.threads().execute(() -> warnings.accept(line)));
            });
  }
}
