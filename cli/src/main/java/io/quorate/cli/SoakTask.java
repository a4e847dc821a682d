package io.quorate.cli;

import io.quorate.base.random.TextDigest;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.campaign.SavedSoak;
import io.quorate.fabric.campaign.SoakPart;
import io.quorate.fabric.scenario.ProgramVersion;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * All that another machine needs to run seeds of a campaign, apart from the program.
 *
 * @param fabric the text of a fabric file that names no other file
 * @param faults {@code random}, {@code none} or the name of a file
 * @param faultFile the text of that file, if there is one
 * @param options those of {@link ScenarioOptions}
 */
record SoakTask(
    String fabric, String faults, @Nullable String faultFile, boolean knobs, List<String> options) {

  static SoakTask of(Console console, Scenarios scenarios, boolean knobs, ScenarioOptions options) {
    String faults = scenarios.faultsName();
    boolean isFile = !List.of(ScenarioOptions.RANDOM, ScenarioOptions.NONE).contains(faults);
    return new SoakTask(
        FabricFile.write(scenarios.fabric()),
        faults,
        isFile ? new ProjectFiles(console.home()).faults(faults).text() : null,
        knobs,
        options.words());
  }

  SavedSoak saved(Scenarios scenarios, SoakPart part) {
    long digest = TextDigest.of(fabric + (faultFile == null ? faults : faultFile));
    return new SavedSoak(
        SavedSoak.FORMAT,
        ProgramVersion.ofJarWith(SoakTask.class),
        scenarios.fabric().name(),
        scenarios.fabricName(),
        faults,
        scenarios.settings(),
        HexFormat.of().toHexDigits(digest),
        part);
  }
}
