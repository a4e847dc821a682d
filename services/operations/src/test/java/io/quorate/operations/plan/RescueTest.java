package io.quorate.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RescueTest {
  private static final long ORDERED = 10_000;

  private static Rescue.Folder at(String host, long step) {
    return new Rescue.Folder(host, new FolderMark(step, 0, -1, false), false);
  }

  private static Rescue.Folder with(String host, FolderMark mark) {
    return new Rescue.Folder(host, mark, false);
  }

  private static Rescue of(Rescue.Folder... folders) {
    return new Rescue(List.of(folders), List.of(), ORDERED);
  }

  private static String choice(Rescue rescue) {
    return rescue.choice().orElseThrow().host();
  }

  @Test
  void theHostThatHasComeFurthestLosesOnlyWhatWasInMemory() {
    Rescue rescue = of(at("h1", 998), at("h2", 1_000), at("h3", 999));

    assertThat(choice(rescue)).isEqualTo("h2");
    assertThat(rescue.risks()).singleElement().asString().contains("only in memory");
  }

  @Test
  void aServerThatHasSavedItsDataLosesNothing() {
    Rescue rescue = of(at("h1", 7), with("h2", at("h2", 7).mark().saved()), at("h3", 7));

    assertThat(choice(rescue)).isEqualTo("h2");
    assertThat(rescue.risks()).isEmpty();
  }

  @Test
  void aServerThatAloneHasComeFurthestIsNotSavedUnasked() {
    Rescue.Folder running = new Rescue.Folder("h2", at("h2", 8).mark(), true);

    assertThat(of(at("h1", 7), running, at("h3", 7)).doubt())
        .hasValue("no other host has come as far, to confirm the files of h2");
    assertThat(of(at("h1", 8), running).doubt()).isEmpty();
    assertThat(of(running).doubt()).as("a service with one host").isEmpty();
  }

  @Test
  void aLaterStepVoidsAnEarlierSave() {
    assertThat(new FolderMark(8, 0, 7, false).isSaved()).isFalse();
  }

  @Test
  void aDoubtedHostWinsOnlyAgainstOneThatIsFarBehind() {
    Rescue.Folder doubted = with("h1", at("h1", 9_000).mark().doubted());

    assertThat(choice(of(doubted, at("h2", 8_999)))).isEqualTo("h2");
    assertThat(of(doubted, at("h2", 8_999)).risks())
        .anyMatch(each -> each.contains("h1 may have come further"));
    assertThat(choice(of(doubted, at("h2", 8_999 - Rescue.OVERSHOOT)))).isEqualTo("h1");
    assertThat(of(doubted).risks()).anyMatch(each -> each.contains("not proved"));
  }

  @Test
  void aSilentHostMayHaveAnsweredAlone() {
    assertThat(new Rescue(List.of(at("h1", 40)), List.of("h3"), 45).risks())
        .contains("the writes of steps 41 to 45 may be lost, because h3 may have come further");
    assertThat(new Rescue(List.of(at("h1", 45)), List.of("h3"), 45).risks()).hasSize(1);
  }

  @Test
  void foldersOfAnEarlierReleaseCannotBeCompared() {
    Rescue rescue = of(with("h1", FolderMark.UNKNOWN), with("h2", FolderMark.UNKNOWN));

    assertThat(rescue.risks()).anyMatch(each -> each.contains("may be lost"));
  }

  @Test
  void onlyFoldersOfOneStepAreComparedAndASavedOneIsNot() {
    Rescue.Folder saved = with("h4", at("h4", 7).mark().saved());

    assertThat(of(at("h1", 7), at("h2", 6), at("h3", 7), saved).peers())
        .containsExactly(List.of("h1", "h3"));
  }

  @Test
  void aContradictedHostIsNotChosen() {
    FolderVote vote =
        new FolderVote(List.of("h2", "h3"), Map.of("h1", "h1 lacks table"), Optional.empty());
    Rescue rescue = of(at("h1", 7), at("h2", 7), at("h3", 7)).with(List.of(vote));

    assertThat(choice(rescue)).isEqualTo("h2");
    assertThat(rescue.risks()).singleElement().asString().contains("only in memory");
  }

  @Test
  void savedFoldersThatDifferAreARisk() {
    FolderMark saved = at("h1", 7).mark().saved();
    FolderVote tie = new FolderVote(List.of("h1", "h2"), Map.of(), Optional.of("they differ"));

    assertThat(of(with("h1", saved), with("h2", saved)).with(List.of(tie)).risks())
        .containsExactly("they differ");
  }

  @Test
  void aStoredMarkIsRead() {
    String stored = "00000000000003e8\n0000000000000040\nffffffffffffffff\n0000000000000001\n";

    assertThat(FolderMark.parse(stored)).isEqualTo(new FolderMark(1_000, 64, -1, true));
    assertThat(FolderMark.parse(stored).text()).isEqualTo(stored);
    assertThat(FolderMark.parse(stored.substring(0, 20))).isEqualTo(FolderMark.UNKNOWN);
  }

  @Test
  void foldersWithoutAStepAreNotComparedWithEachOther() {
    assertThat(of(at("h1", 0), at("h2", 0), at("h3", 5)).peers()).isEmpty();
  }

  @Test
  void aServerThatHasSavedAlreadyNeedsNoConfirmation() {
    Rescue.Folder saved = new Rescue.Folder("h2", at("h2", 8).mark().saved(), true);

    assertThat(of(at("h1", 7), saved).doubt()).isEmpty();
  }

  @Test
  void aComparisonOfOtherHostsDoesNotRuleOutTheHostThatIsAhead() {
    FolderVote vote = new FolderVote(List.of("h1", "h3"), Map.of(), Optional.empty());

    assertThat(choice(of(at("h1", 7), at("h2", 8), at("h3", 7)).with(List.of(vote))))
        .isEqualTo("h2");
  }
}
