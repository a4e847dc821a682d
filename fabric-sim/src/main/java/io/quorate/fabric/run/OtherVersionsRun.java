package io.quorate.fabric.run;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.scenario.ProgramVersion;

/**
 * A run directory from another version has content that this one cannot read. The message is one
 * line for the user.
 */
public final class OtherVersionsRun extends RuntimeException {
  private static final long serialVersionUID = 1L;

  OtherVersionsRun(String version, BadFile unknown) {
    super(
        "%s (the run was made by version %s, this is %s)"
            .formatted(unknown.getMessage(), version, ProgramVersion.current()),
        unknown);
  }
}
