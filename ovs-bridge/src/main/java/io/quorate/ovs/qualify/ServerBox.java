package io.quorate.ovs.qualify;

import io.quorate.base.text.Printable;
import io.quorate.base.unit.TimeUnits;
import io.quorate.fabric.qualify.LabFailure;
import io.quorate.fabric.qualify.Transcript;
import java.util.function.BooleanSupplier;

/**
 * A copy's box and cable, with the limits that hold for plain servers and those under the library.
 */
record ServerBox(NamespaceLab lab, Box box, Cable cable, int address) implements AutoCloseable {

  /** Returns when the server listens, which {@code listens} is asked without a pause. */
  void awaitStart(BooleanSupplier listens) {
    long limitNs = lab.startLimitNs();
    long beginNs = lab.nowNs();
    while (!listens.getAsBoolean()) {
      requireAlive(LabFailure.Kind.NO_START);
      if (lab.nowNs() - beginNs > limitNs) {
        throw new LabFailure(
            LabFailure.Kind.NO_START,
            "the server did not listen on $HOST_ADDRESS and $SERVICE_PORT within %s: %s"
                .formatted(TimeUnits.format(limitNs), words()));
      }
    }
  }

  /** Throws if the server has ended, or the lab's time is over. */
  void requireAlive(LabFailure.Kind otherwise) {
    Integer code = box.exitCode();
    if (code != null) {
      throw new LabFailure(
          otherwise,
          "the server %s: %s"
              .formatted(
                  code == 0 ? "ended, or left the foreground" : "exited with " + code, words()));
    }
    lab.requireTime();
  }

  /** What the library has said, or else the server. */
  String words() {
    String warning = box.warning();
    return warning.isEmpty() ? box.lastWords() : warning;
  }

  /** Call when the server listens, and before its end. */
  void lookAtFiles(Transcript transcript) {
    transcript.read(Printable.line(lab.keptFiles().look(box.processes(), box.output())));
  }

  @Override
  public void close() {
    cable.close();
    lab.end(box);
  }
}
