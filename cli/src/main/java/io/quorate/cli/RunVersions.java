package io.quorate.cli;

import io.quorate.fabric.run.RunDirectory;
import io.quorate.ovs.run.LiveRunDirectory;
import java.nio.file.Path;

/** Handles runs recorded by another version, whose results may legitimately differ. */
final class RunVersions {

  private RunVersions() {}

  /** The version that made a run, simulated or live. */
  static String of(Path run) {
    return LiveRunDirectory.isOne(run) ? LiveRunDirectory.version(run) : RunDirectory.version(run);
  }
}
