package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostEvent.Kind;
import io.quorate.hosts.driver.HostOutput.Count;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.hosts.supervision.HostStatus;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A packet log on a disk, and the images that keep it short. */
@Tag("slow")
final class LastingLogTest {

  private static final List<String> HOSTS = List.of("h1", "h2", "h3");
  private static final List<String> MEMBERS = List.of("S1", "S2", "S3");
  private static final String FIRST_FILE = "log1-0000000000000000";

  private final Rack rack = Rack.stepped();
  private int count;

  LastingLogTest() {
    rack.upkeep = Upkeep.DEFAULT.on(Upkeep.Storage.LIMITED_DISK);
    rack.logBytes = 1 << 14;
    rack.canSave = true;
    rack.hasImages = true;
  }

  private void add(int requests) {
    for (int each = 0; each < requests; each++, count++) {
      rack.send("add");
      rack.run(10);
    }
  }

  private void startWithoutImages() {
    rack.upkeep = Upkeep.DEFAULT.on(Upkeep.Storage.DISK);
    rack.canSave = false;
    rack.started();
  }

  private void assertNothingIsLost() {
    rack.run(10_000);
    assertThat(rack.ask("add")).singleElement().asString().startsWith(++count + " ");
    rack.assertAllInStep();
  }

  /** S3 misses so much that the others' logs move on, and then begins to copy an image. */
  private void beginSlowCopy() {
    rack.started();
    add(150);
    rack.node("S3").isOff = true;
    add(2_000);
    rack.noteDelayNs = () -> 5 * Rack.MS;
    rack.node("S3").start();
    for (int ms = 0; ms < 5_000 && rack.node("S3").files.size("copying") == 0; ms++) {
      rack.run(1);
    }
    assertThat(rack.node("S3").files.size("copying")).isPositive();
  }

  @Test
  void imagesKeepTheLogShortAndNoClientWaitsForThem() {
    rack.saveNs = 100 * Rack.MS;
    rack.started();
    add(5);
    List.of("h2", "h3").forEach(host -> rack.server(host).restart());
    rack.run(1_000);
    while (count < 600) {
      add(1);
      assertThat(rack.replies).hasSize(count);
      assertThat(HOSTS).filteredOn(host -> rack.status(host).behind() > 0).hasSizeLessThan(2);
    }

    for (String member : MEMBERS) {
      assertThat(rack.node(member).images()).hasSize(2);
      assertThat(rack.node(member).log().bytes()).isLessThan(2 * rack.logBytes);
    }
  }

  @Test
  void aHostThatReplaysSlowlyGetsAFreshImageOfOneOtherHost() {
    rack.logBytes = HostSetup.LOG_BYTES_DEFAULT;
    HOSTS.forEach(host -> rack.server(host).stepNs = 7 * Rack.MS);
    rack.started();
    add(2_000);
    rack.server("h1").restart();
    add(300);

    assertThat(rack.status("h1").state()).isEqualTo(HostStatus.State.IN_STEP);
    assertThat(rack.events(Kind.SAVED)).hasSize(1);
    assertThat(rack.replies).hasSize(count);
    assertNothingIsLost();
  }

  @Test
  void anIdleServerIsSavedForItsTimersSake() {
    rack.logBytes = HostSetup.LOG_BYTES_DEFAULT;
    rack.started();
    add(1);
    rack.epochNs += 3_700_000 * Rack.MS;
    add(1);
    rack.run(2_000);

    assertThat(rack.events(Kind.SAVED)).hasSize(3);
  }

  @Test
  void theServiceSurvivesAPowerCutThatFindsAllNewestImagesDamaged() {
    rack.started();
    add(500);
    for (String member : MEMBERS) {
      rack.node(member).damage(rack.node(member).images().getLast());
      rack.node(member).startAfterPowerCut();
    }

    assertNothingIsLost();
    assertThat(rack.events(Kind.NEEDS_HELP)).contains("h1 cannot be loaded: it is damaged");
  }

  @Test
  void oneGoodImageIsEnoughForAllMembers() {
    rack.started();
    add(500);
    List.of("S1", "S2").forEach(name -> rack.node(name).images().forEach(rack.node(name)::damage));
    rack.node("S3").damage(rack.node("S3").images().getLast());
    MEMBERS.forEach(name -> rack.node(name).startAfterPowerCut());

    assertNothingIsLost();
  }

  @Test
  void aHostThatHasLongHadOnlyDamagedImagesLoadsANewImageAtOnce() {
    rack.started();
    add(500);
    rack.saveFailure = "no room";
    MEMBERS.forEach(name -> rack.node(name).images().forEach(rack.node(name)::damage));
    rack.server("h1").restart();
    rack.run(60_000);
    assertThat(rack.status("h1").state()).isNotEqualTo(HostStatus.State.IN_STEP);

    rack.saveFailure = "";
    rack.node("S2").start(); // S2 forgets its pause between failed saves.
    add(300);

    assertThat(rack.status("h1").state()).isEqualTo(HostStatus.State.IN_STEP);
  }

  @Test
  void anImageFromBeforeAGapInTheLogIsNeverLoaded() {
    beginSlowCopy();
    rack.node("S3").damagesNextCheckedImage = true;

    assertNothingIsLost();
    assertThat(rack.events(Kind.NEEDS_HELP)).contains("h3 cannot be loaded: it is damaged");
    assertThat(rack.failedProofs()).isEmpty();
  }

  /** The log is trimmed behind the images that a member keeps. */
  @Test
  void anImageThatArrivesDamagedIsNotKept() {
    beginSlowCopy();
    rack.node("S3").damage("copying");

    assertNothingIsLost();
    assertThat(rack.events(Kind.NEEDS_HELP)).doesNotContain("h3 cannot be loaded: it is damaged");
  }

  @Test
  void aCopyBeginsAgainAfterARestartAndLeavesNothingBehind() {
    beginSlowCopy();
    rack.node("S3").start();

    assertThat(rack.node("S3").files.names()).doesNotContain("copying");
    assertNothingIsLost();
  }

  @Test
  void aCopyEndsAlthoughItsSourceSavesAndTrimsMeanwhile() {
    beginSlowCopy();
    for (int ms = 0; ms < 1_000 && rack.server("h3").loads == 0; ms++, count += 10) {
      for (int each = 0; each < 10; each++) {
        rack.send("add");
      }
      rack.run(1);
    }

    assertThat(rack.server("h3").loads).isOne();
    assertNothingIsLost();
  }

  @Test
  void aCopyThatFillsTheDiskIsDeleted() {
    beginSlowCopy();
    rack.node("S3").isDiskFull = true;
    rack.run(100);

    assertThat(rack.node("S3").files.names()).doesNotContain("copying");
    rack.node("S3").isDiskFull = false;
    assertNothingIsLost();
  }

  @Test
  void aMemberWithoutFilesGetsAnImageAndTheLog() {
    rack.started();
    add(500);
    rack.node("S2").files.names().forEach(rack.node("S2").files::delete);
    rack.node("S2").startAfterPowerCut();

    assertNothingIsLost();
  }

  @Test
  void aMemberWhoseHostStaysDownShortensItsLogByTheOthersImages() {
    rack.canRestart = false;
    rack.started().server("h3").socket = 0;
    add(1_500);

    assertThat(rack.node("S3").log().bytes()).isLessThan(3 * rack.logBytes);
    assertThat(rack.node("S3").log().canReplay()).isTrue();
  }

  @Test
  void whileSavesFailTheLogGrowsAndNoDraftStays() {
    rack.saveFailure = "no room";
    rack.started();
    add(500);
    assertThat(rack.node("S1").files.names()).noneMatch(name -> name.startsWith("saving"));
    MEMBERS.forEach(name -> rack.node(name).startAfterPowerCut());

    assertNothingIsLost();
  }

  @Test
  void withoutImagesTheLogGrowsAndTellsTheTimeOfAReplay() {
    startWithoutImages();
    add(500);

    LogStatus log = rack.node("S1").log();
    assertThat(log.bytes()).isGreaterThan(2 * rack.logBytes);
    assertThat(log.replayNs())
        .isBetween(log.replaySteps() * Rack.MS / 10, log.replaySteps() * Rack.MS / 8);
    assertThat(rack.events).isEmpty();
  }

  @Test
  void logsThatAreDamagedInDifferentPlacesRepairEachOther() {
    startWithoutImages();
    add(500);
    for (String member : MEMBERS) {
      rack.node(member).files.write(FIRST_FILE, 500L * MEMBERS.indexOf(member), new byte[200]);
    }
    MEMBERS.forEach(name -> rack.node(name).startAfterPowerCut());

    assertNothingIsLost();
    assertThat(rack.count(Count.ENTRY_REPAIRED)).isGreaterThan(3);
  }

  @Test
  void oldDamageThatNobodyCanRepairIsNamedAndStopsOnlyTheReplay() {
    startWithoutImages();
    add(500);
    MEMBERS.forEach(name -> rack.node(name).damage(FIRST_FILE));
    rack.server("h1").restart();
    rack.run(1_000);
    long bytes = rack.node("S1").log().bytes();

    assertThat(rack.ask("add")).hasSize(1);
    assertThat(rack.node("S1").log().bytes()).isGreaterThan(bytes);
    assertThat(rack.events(Kind.NEEDS_HELP)).singleElement().asString().contains(FIRST_FILE);
  }

  @Test
  void aFullDiskHoldsRequestsBackAndKeepsThemInTheJournal() {
    startWithoutImages();
    MEMBERS.forEach(name -> rack.node(name).isDiskFull = true);
    add(50);
    AtomicBoolean mayTrim = new AtomicBoolean();
    rack.node("S1").act(hosts -> hosts.secure(() -> mayTrim.set(true)));
    rack.run(1_000);

    assertThat(rack.replies).isEmpty();
    assertThat(mayTrim).isFalse();
    assertThat(rack.events(Kind.DISK_FULL)).hasSize(3);
    MEMBERS.forEach(name -> rack.node(name).isDiskFull = false);
    assertNothingIsLost();
    assertThat(mayTrim).isTrue();
  }

  @Test
  void deliveriesThatFitNowhereAreAskedForAgain() {
    startWithoutImages();
    MEMBERS.forEach(name -> rack.node(name).isDiskFull = true);
    for (int each = 0; each < 300; each++) {
      rack.order(new byte[60_000]);
    }
    assertThat(rack.node("S1").hosts.needsDeliveriesAgain()).isFalse();
    rack.node("S1").isDiskFull = false;
    rack.run(100);

    assertThat(rack.node("S1").hosts.needsDeliveriesAgain()).isTrue();
  }

  @Test
  void anEdgeThatHasLostPowerPassesNoReplyOnTwice() {
    startWithoutImages();
    rack.server("h3").stall(true);
    add(3);
    rack.node("W").startAfterPowerCut();
    rack.server("h3").stall(false);
    rack.run(1_000);

    assertThat(rack.replies).hasSize(3);
    assertNothingIsLost();
  }
}
