package io.quorate.fabric.machines;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.Machines;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RosterTest {
  private static final MachineReport.Setup SETUP = new MachineReport.Setup("1", "file", "no key");

  private final Fabric fabric = FabricFile.read(MachinesTest.SHIPPED);
  private final Machines machines = Machines.parse(TextFile.read(MachinesTest.SHIPPED));
  private final Roster first = new Roster(fabric, new Part(machines, "m1"), SETUP, 1, null);

  private static MachineReport report(MachineReport.Setup setup, long disk, String... linksDown) {
    return new MachineReport(setup, disk, null, List.of(), List.of(linksDown));
  }

  @BeforeEach
  void allIsWell() {
    first.portsChanged(new TreeSet<>());
    for (int disk = 2; disk <= 3; disk++) {
      first.heard("m" + disk, report(SETUP, disk));
      first.probed("m" + disk, true);
    }
    assertThat(first.founding()).isNotNull();
  }

  @ParameterizedTest
  @CsvSource({
    "2, file, no key, m2 runs version 2",
    "1, other, no key, m2 has another fabric file",
    "1, file, key, m2 has \"key\""
  })
  void anotherSetUpKeepsTheFabricFromBeginning(
      String version, String file, String options, String problem) {
    first.heard("m2", report(new MachineReport.Setup(version, file, options), 2));

    assertThat(first.founding()).isNull();
    assertThat(first.problems()).singleElement().asString().startsWith(problem);
  }

  @Test
  void anEmptyMachineSucceedsADeadOneOnlyIfAllThatServeHaveItsVersion() {
    Founding theirs = Founding.of(List.of(7L, 2L, 3L));
    MachineReport.Setup older = new MachineReport.Setup("0", "file", "no key");
    assertThat(first.objectionToSucceeding(theirs)).contains("has not heard");

    first.heard("m2", new MachineReport(SETUP, 2, theirs, List.of(), List.of()));
    first.heard("m3", new MachineReport(older, 3, theirs, List.of(), List.of()));
    assertThat(first.objectionToSucceeding(theirs)).startsWith("m3 runs version 0");

    first.heard("m3", new MachineReport(SETUP, 3, theirs, List.of(), List.of()));
    assertThat(first.objectionToSucceeding(theirs)).isEmpty();
    assertThat(first.founding()).as("it does not begin by itself").isNull();
  }

  @ParameterizedTest
  @CsvSource({"0.1.0-SNAPSHOT, true", "0.7.0, true", "0.8.0, false", "0.10.0, false"})
  void aMachineOfAReleaseBefore080IsRefused(String version, boolean isRefused) {
    first.heard("m2", report(new MachineReport.Setup(version, "file", "no key"), 2));

    assertThat(first.refusal().isPresent()).isEqualTo(isRefused);
  }

  @Test
  void framesStayClearUntilTheLastMachineOfAnEarlierReleaseIsBackUpgraded() {
    assertThat(new Roster(fabric, new Part(machines, "m1"), SETUP, 1, null).needsClearFrames())
        .as("silence is no reason")
        .isFalse();
    first.heard("m2", report(new MachineReport.Setup("0.8.0", "file", "key"), 2));
    first.heard("m3", report(new MachineReport.Setup("0.9.0", "file", "key"), 3));

    first.heard("m2", report(new MachineReport.Setup("0.10.0", "file", "key"), 2));
    first.lost("m3", "only its control connection may be down");
    assertThat(first.needsClearFrames()).isTrue();

    first.heard("m3", report(new MachineReport.Setup("1.0.0", "file", "key"), 3));
    assertThat(first.needsClearFrames()).isFalse();
  }

  @Test
  void aBlockedTunnelPortIsToldFromASmallMtu() {
    first.lost("m2", "reset");
    first.heard("m2", report(SETUP, 2));
    assertThat(first.problems()).singleElement().asString().contains("reaches UDP port 4789 of m1");

    first.probed("m2", false);
    assertThat(first.problems()).singleElement().asString().contains("packets of 1500 bytes");
    assertThat(first.founding()).isNull();

    first.lost("m2", "reset");
    first.heard("m2", report(SETUP, 2));
    assertThat(first.problems()).singleElement().asString().contains("packets of 1500 bytes");
  }

  @Test
  void aCutControlConnectionTakesNoLinkDownAndForgetsNoneThatIs() {
    first.heard("m2", report(SETUP, 2, "S2-S3"));
    assertThat(first.linksDown()).containsExactly("S2-S3");

    first.lost("m2", "silent");
    first.lost("m3", "silent");
    assertThat(first.linksDown()).containsExactly("S2-S3");

    first.heard("m3", report(SETUP, 3));
    assertThat(first.linksDown()).isEmpty();
  }
}
