package io.quorate.testkit.origin;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.run.RunDirectory;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.paxos.Durability;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The objects that a trial tests, which no saved file has.
 *
 * @param protocol null for Paxos
 */
public record TrialCode(Application application, @Nullable ProtocolCode protocol) {

  /** The fabric with this protocol, whose members keep their disks in a trial. */
  public Fabric applyTo(Fabric fabric) {
    return protocol == null
        ? fabric
        : fabric
            .withCode(protocol, null)
            .withGroups(each -> each.with(each.protocol(), Durability.DURABLE));
  }

  /** Reads a run that the trial has saved. */
  public RunDirectory.Recorded read(Path run) {
    return RunDirectory.read(run, application, this::applyTo);
  }
}
