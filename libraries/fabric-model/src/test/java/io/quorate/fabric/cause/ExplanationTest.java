package io.quorate.fabric.cause;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.breach.Breach;
import io.quorate.fabric.breach.Invariant;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Timelines are written by hand, with apostrophes for quotation marks. */
final class ExplanationTest {
  private static final String B_DELIVERS =
      "{'time':900000,'node':'B','kind':'delivered','slot':7,'text':'delivered: no-op'}\n";

  @TempDir Path run;

  private CauseText failed(String what, String timeline) throws IOException {
    String violation = "{'invariant':'agreement','time-ns':900000,'what':'" + what + "'}";
    write("summary.json", "{'outcome':'violation','violations':[" + violation + "]}");
    write("timeline.jsonl", timeline);
    return CauseText.of(run);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(run.resolve(file), text.replace('\'', '"'));
  }

  @Tag("slow")
  @Test
  void theStoryFollowsAMessageAcrossHopsAndLeavesOutWhatHappenedBesideIt() throws IOException {
    CauseText explanation =
        failed(
            "slot 7 differs",
            """
            {'time':1000,'node':'A','kind':'state','role':'follower','text':'follower'}
            {'time':1000,'node':'W','kind':'state','role':'follower','text':'follower'}
            {'time':2000,'node':'A','kind':'timer','text':'time-out'}
            {'time':2000,'node':'A','kind':'state','role':'leader','state':'term 2'}
            {'time':2000,'node':'A','kind':'send','peer':'B','slot':7,'text':'Put x','from':'A','to':'B'}
            {'time':2000,'node':'A','kind':'send','peer':'C','slot':7,'text':'Put x','from':'A','to':'C'}
            {'time':2000,'node':'A','kind':'drop','peer':'C','slot':7,'text':'Put x: queue full','sent':2000,'from':'A','to':'C'}
            {'time':3000,'node':'W','kind':'state','role':'candidate','text':'candidate'}
            {'time':4000,'node':'W','kind':'receive','peer':'A','slot':7,'text':'Put x for B','sent':2000,'from':'A','to':'B'}
            {'time':5000,'node':'A','kind':'state','role':'follower','text':'follower'}
            {'time':6000,'node':'B','kind':'fault','text':'crashed'}
            {'time':7000,'node':'B','kind':'fault','text':'restarted'}
            {'time':900000,'node':'B','kind':'receive','peer':'W','slot':7,'text':'Put x','sent':4000,'from':'A','to':'B'}
            """
                + B_DELIVERS);

    assertThat(explanation.steps())
        .containsExactly(
            "Broken rule: agreement (all members deliver the same value in a slot): slot 7 differs.",
            "It is not known which of the faults before it are needed: at 0.000006 s B crashed.",
            "It goes wrong at 0.000900 s: B receives Put x from A; it delivers slot 7 = no-op,"
                + " although that message left at 0.000002 s, before B restarted.",
            "",
            "The run failed at 0.000900 s.",
            "0.000002 s  On a timer, A becomes leader (term 2) and sends Put x to B and C"
                + " (lost: queue full).",
            "0.000006 s  B crashes.",
            "0.000007 s  B restarts.",
            "0.000900 s  B receives Put x from A; it delivers slot 7 = no-op.");
    Cause cause = Objects.requireNonNull(Cause.of(SavedRun.open(run)));
    assertThat(cause.slot()).isEqualTo(7);
    assertThat(cause.events()).containsExactly(2, 3, 4, 5, 6, 8, 10, 11, 12, 13);
  }

  @Tag("slow")
  @Test
  void aRuleThatBreaksBetweenStepsBlamesTheLastWriteAndNamesAnOlderVote() throws IOException {
    CauseText explanation =
        failed(
            "slot 7 differs",
            """
            {'time':1000,'node':'B','kind':'disk','slot':7,'text':'writes vote [slot 7 = x, ballot 0.1]'}
            {'time':5000,'node':'B','kind':'receive','peer':'A','slot':7,'ballot':'1.3','text':'LEARN'}
            {'time':5000,'node':'B','kind':'disk','slot':7,'text':'writes decision [slot 7 = its own vote]'}
            """);

    assertThat(explanation.lines().get(2))
        .startsWith("It has gone wrong by 0.000005 s: B receives LEARN")
        .endsWith("although its own is the vote [slot 7 = x, ballot 0.1].");
  }

  @Test
  void theSlotComesFromWhatTheViolationCarriesAndNotFromItsSentence() throws IOException {
    var _ = failed("slot 3 differs", B_DELIVERS.replace("900000", "800000"));
    assertThat(Objects.requireNonNull(Cause.of(SavedRun.open(run))).slot()).isEqualTo(3);

    Breach breach = Invariant.AGREEMENT.broken("slot 3 differs").inSlot(7);
    ViolationFile.write(run.resolve(ViolationFile.NAME), 900_000, breach);

    assertThat(Objects.requireNonNull(Cause.of(SavedRun.open(run))).slot()).isEqualTo(7);
  }

  @Test
  void aViolationInTheReplayOfALiveRunIsExplainedWithItsRuleAndTime() throws IOException {
    write("live.json", "{'outcome':'violation','duration-ns':5000000}");
    write("timeline.jsonl", B_DELIVERS);
    write(
        ViolationFile.NAME,
        "{'format':1,'invariant':'agreement','time-ns':900000,'what':'they differ','group':0,"
            + "'members':[],'nodes':[],'slots':[7],'requests':[]}");

    assertThat(CauseText.of(run).lines())
        .anyMatch(line -> line.startsWith("Broken rule: agreement (all members deliver"))
        .anyMatch(line -> line.startsWith("It goes wrong at 0.000900 s: B delivers slot 7"));
  }

  @Test
  void aViolationFileThatIsDamagedOrOfALaterFormatIsRefusedByName() throws IOException {
    write("summary.json", "{'outcome':'violation'}");
    for (String text : List.of("{'format':2}", "{'format':1}", "[")) {
      write(ViolationFile.NAME, text);
      assertThatThrownBy(() -> SavedRun.open(run))
          .isInstanceOf(BadFile.class)
          .hasMessageContaining(ViolationFile.NAME);
    }
  }

  @Test
  void anElectionIsShownWithAllItsAnswers() throws IOException {
    CauseText explanation =
        failed(
            "slot 7 differs",
            """
            {'time':1000,'node':'B','kind':'state','role':'follower'}
            {'time':2000,'node':'B','kind':'state','role':'candidate'}
            {'time':3000,'node':'B','kind':'receive','peer':'A','text':'Vote'}
            {'time':900000,'node':'B','kind':'receive','peer':'A','text':'Vote'}
            {'time':900000,'node':'B','kind':'state','role':'leader'}
            """
                + B_DELIVERS);

    assertThat(explanation.lines())
        .contains(
            "0.000900 s  Since it became a candidate at 0.000002 s, B has had Vote from A and Vote"
                + " from A.");
  }

  @Test
  void aStallOfAllMembersNamesTheLostProposal() throws IOException {
    write(
        "summary.json",
        "{'outcome':'violation','violations':[{'invariant':'liveness','time-ns':900000,'what':'x'}]}");
    write(
        "timeline.jsonl",
        """
        {'time':1000,'node':'A','kind':'delivered','slot':6,'text':'delivered: no-op'}
        {'time':2000,'node':'A','kind':'send','peer':'B','slot':7,'text':'ACCEPT [slot 7]','from':'A','to':'B'}
        {'time':2000,'node':'A','kind':'drop','peer':'B','slot':7,'text':'ACCEPT: queue full','sent':2000,'from':'A','to':'B'}
        """);

    assertThat(String.join("\n", CauseText.of(run).lines()))
        .contains("Progress stops at 0.000001 s")
        .contains("A sent ACCEPT [slot 7] only once, at 0.000002 s (lost: queue full)");
  }

  @Test
  void aHostsRestartIsSetBesideWhatItsSwitchNotedAfterwards() throws IOException {
    var _ =
        failed(
            "x",
            """
            {'time':1000,'node':'A','kind':'delivered','slot':6,'text':'delivered: no-op'}
            {'time':1500,'node':'A','kind':'note','text':'h1 is silent'}
            {'time':2000,'node':'h1','kind':'fault','text':'reboot h1'}
            {'time':3000,'node':'A','kind':'note','text':'h10 is silent'}
            """);
    EventGraph graph = EventGraph.read(SavedRun.open(run), Suspects.none(null, 0, 900_000));

    assertThat(HostHistories.of(graph, Set.of("h1", "h2")))
        .isEqualTo(
            "h1: the server lost all its state in a reboot, after the delivery of slot 6; since then"
                + " the switch has noted nothing about it.");
  }

  @Test
  void aTimelineWithoutTheOptionalFieldsStillHasAStory() throws IOException {
    CauseText explanation =
        failed(
            "slot 7 differs",
            """
            {'time':1000,'node':'A','kind':'election','ballot':'1.1','text':'leads'}
            {'time':2000,'node':'A','kind':'delivered','slot':7,'text':'delivered: executed'}
            {'time':900000,'node':'B','kind':'receive','peer':'A','slot':7,'ballot':'1.1','text':'LEARN'}
            """
                + B_DELIVERS);

    assertThat(String.join("\n", explanation.steps()))
        .containsSubsequence(
            "A leads in ballot 1.1.",
            "A delivers slot 7 = executed.",
            "B receives LEARN for slot 7 in ballot 1.1 from A; it delivers slot 7 = no-op.");
  }

  @Tag("slow")
  @Test
  void aLongStoryIsCutToFortyLinesAndKeepsItsEnd() throws IOException {
    String notes =
        IntStream.range(0, 5_000)
            .mapToObj(i ->
                "{'time':%d,'node':'B','kind':'disk','slot':7,'text':'writes %d'}\n"
                    .formatted(i, i))
            .collect(Collectors.joining());

    List<String> lines = failed("slot 7 differs", notes + B_DELIVERS).steps();

    assertThat(lines).hasSizeBetween(30, 40);
    assertThat(lines.getLast()).endsWith("B delivers slot 7 = no-op.");
  }

  @Test
  void repeatedStepsAreCounted() throws IOException {
    String again =
        IntStream.range(0, 50)
            .mapToObj(i ->
                "{'time':%d,'node':'B','kind':'disk','slot':7,'text':'writes x'}\n".formatted(i))
            .collect(Collectors.joining());

    assertThat(failed("slot 7 differs", again + B_DELIVERS).steps())
        .hasSize(8)
        .contains("0.000000 s  B writes x; this happens 49 more times.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''  | 0 | true  | The failure needs no fault.
          ''  | 2 | true  | The failure needs none of the run's faults.
          a   | 1 | true  | The failure needs the run's one fault: a.
          a b | 2 | true  | The failure needs each of the run's 2 faults: a; b.
          a   | 3 | true  | The failure needs just 1 of the run's 3 faults: a.
          a b | 3 | false | The failure needs just 2 of the run's 3 faults, or perhaps fewer: a; b.
          a b | 2 | false | No fault is recorded before it.
          """)
  void theSecondSentenceClaimsOnlyWhatRepetitionsHaveShown(
      String faults, int among, boolean isMinimal, String sentence) throws IOException {
    List<String> needed = faults.isEmpty() ? List.of() : List.of(faults.split(" "));
    new NeededFaults(needed, among, isMinimal).saveIn(run);

    assertThat(failed("slot 7 differs", B_DELIVERS).lines().get(1)).isEqualTo(sentence);
  }

  @Test
  void nodesHaveTheirNamesAndValuesStayAsTheyAre() {
    String text = "nodes [1, 2] and node 9: 'node 1' (a1:5), 'node 1' (a1:6), 'x' (a1:7)";

    assertThat(Words.ofViolation(text, List.of("A", "B")))
        .isEqualTo("A and B and node 9: 'node 1' (packet 5), 'node 1' (packet 6), 'x'");
  }

  @Test
  void whatUsersWroteStaysText() throws IOException {
    String note = "{'time':5,'node':'B','kind':'disk','slot':7,'text':'writes \\u001b[2J\\nx'}\n";

    List<String> lines = failed("slot 7: \\u0007\\r", note + B_DELIVERS).lines();

    assertThat(lines).anyMatch(line -> line.contains("[2J"));
    assertThat(String.join("", lines).chars()).noneMatch(Character::isISOControl);
  }

  @Test
  void sentencesAreWrappedBetweenWords() {
    assertThat(CauseText.wrapped(List.of("one two three averylongword four", "", "end"), 10))
        .isEqualTo("one two\n    three\n    averylongword\n    four\n\nend\n");
  }

  @Test
  void aRunThatPassedHasNoCause() throws IOException {
    write("summary.json", "{'outcome':'fine'}");

    assertThat(Cause.of(SavedRun.open(run))).isNull();
    assertThat(CauseText.of(run).lines())
        .containsExactly("The run passed, so there is nothing to explain.");
  }

  @Test
  void aLiveRunWithoutATimelineNamesItsProblem() throws IOException {
    write("live.json", "{'outcome':'violation','duration-ns':5000,'problems':['h1 died']}");

    assertThat(CauseText.of(run).lines())
        .contains("The run has no timeline, so the members' steps are not known.")
        .startsWith("Broken rule: h1 died.");
  }
}
