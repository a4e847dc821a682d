package io.quorate.hosts.qualify;

import static io.quorate.hosts.qualify.PretendedLab.PORT;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.qualify.Lab.ClientRun;
import io.quorate.hosts.qualify.PretendedLab.Server;
import io.quorate.hosts.qualify.Verdict.Answer;
import io.quorate.hosts.qualify.Verdict.Cause;
import io.quorate.hosts.step.StepReport;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class QualificationTest {

  private @Nullable Pattern mayDiffer;

  private static PretendedLab lab(BiConsumer<Server, String> server) {
    return new PretendedLab(server, "set", "get");
  }

  /** A server that says "done" to "set", and this to "get". */
  private static PretendedLab answering(Function<Server, Object> value) {
    return lab(
        (server, request) -> server.reply(request.equals("get") ? value.apply(server) : "done"));
  }

  private Verdict qualify(PretendedLab lab, Function<Qualification, Verdict> way) {
    Verdict verdict = way.apply(new Qualification(lab, PORT, mayDiffer, PretendedLab.SECOND_NS));
    assertThat(lab.running).isZero();
    return verdict;
  }

  private Verdict plain(PretendedLab lab) {
    return qualify(lab, Qualification::plain);
  }

  private Verdict underLibrary(PretendedLab lab) {
    return qualify(lab, Qualification::underLibrary);
  }

  private static String is(Verdict verdict, Answer answer, Cause... causes) {
    String text = String.join("\n", verdict.lines());
    assertThat(verdict.answer()).as(text).isEqualTo(answer);
    assertThat(verdict.causes()).as(text).containsExactly(causes);
    return text;
  }

  @Test
  void aServerThatDependsOnlyOnItsRequestsIsFine() {
    is(plain(answering(_ -> "blue")), Answer.FINE);
    is(underLibrary(answering(_ -> "blue")), Answer.FINE);
  }

  @Test
  void theFirstReplyThatDiffersIsShownWithItsCause() {
    Verdict verdict = plain(answering(server -> "blue" + server.random()));

    assertThat(is(verdict, Answer.NEEDS_LIBRARY, Cause.RANDOMNESS))
        .contains("the reply to request 2 'get'", "|blue-1|", "|blue-2|", "helps");
    is(underLibrary(answering(Server::random)), Answer.FINE);
  }

  @Test
  void aCoinThatTwoSeedsTossAlikeIsStillRandomness() {
    is(
        plain(answering(server -> server.random() == -1 || server.random() == 5)),
        Answer.NEEDS_LIBRARY,
        Cause.RANDOMNESS);
  }

  @Test
  void theTimeInAReplyIsTheClock() {
    is(plain(answering(Server::seconds)), Answer.NEEDS_LIBRARY, Cause.CLOCK);
  }

  @Test
  void aSignatureThatExpiresIsFoundAlthoughItHoldsSecondsLater() {
    Verdict verdict = plain(answering(server -> server.seconds() < 1_800_000_300));

    assertThat(is(verdict, Answer.NEEDS_LIBRARY, Cause.CLOCK)).contains("when fed a day later");
  }

  private static PretendedLab expiring(int seconds) {
    return lab((server, _) -> {
      server.memory.putIfAbsent("set", server.seconds());
      server.reply(server.seconds() - server.memory.getOrDefault("set", 0L) < seconds);
    });
  }

  @Test
  void aKeyThatExpiresIsFoundWhetherOrNotTheClientWaitsForIt() {
    assertThat(is(plain(expiring(1)), Answer.NEEDS_LIBRARY, Cause.CLOCK)).contains("less time");
    assertThat(is(plain(expiring(3_600)), Answer.NEEDS_LIBRARY, Cause.CLOCK)).contains("more time");
  }

  @Test
  void threadsShowInOverlappingRequestsOrInCopiesThatOnlyTheLibraryMakesAgree() {
    is(plain(answering(Server::isBusy)), Answer.NEEDS_LIBRARY, Cause.THREADS);
    is(
        plain(answering(server -> server.conditions.underLibrary() ? 0 : server.serial)),
        Answer.NEEDS_LIBRARY,
        Cause.THREADS);
  }

  @Test
  void theOptionIsNotRecommendedForWhatAHostKnowsOfItself() {
    Verdict verdict = plain(answering(server -> server.conditions.name()));

    assertThat(is(verdict, Answer.CANNOT, Cause.HOST_NAME)).doesNotContain("helps");
    is(
        underLibrary(answering(server -> server.conditions.address())),
        Answer.CANNOT,
        Cause.HOST_ADDRESS);
    is(
        underLibrary(answering(server -> server.conditions.machine())),
        Answer.CANNOT,
        Cause.HOST_COUNTERS);
  }

  private static PretendedLab showing(int sign, Function<Server, Object> value) {
    return answering(server -> {
      server.transcript().showed(sign);
      return value.apply(server);
    });
  }

  @Test
  void theLibrarysSignsNameWhatNoExperimentCan() {
    Function<Server, Object> always = server -> server.serial;

    is(underLibrary(showing(StepReport.HOST_COUNTERS, always)), Answer.CANNOT, Cause.HOST_COUNTERS);
    is(underLibrary(showing(StepReport.UNCOVERED_CALL, always)), Answer.CANNOT, Cause.UNCOVERED);
    is(underLibrary(showing(StepReport.UNCOVERED_CALL, _ -> "blue")), Answer.UNKNOWN);
    is(underLibrary(showing(StepReport.HOST_COUNTERS, _ -> "blue")), Answer.FINE);
  }

  @Test
  void aReplyThatIsMissingOrOneTooManyDiffers() {
    for (int silent = 1; silent <= 2; silent++) {
      int host = silent;
      BiConsumer<Server, String> moody =
          (server, request) -> {
            if (request.equals("set") || server.conditions.name() != host) {
              server.reply("done");
            }
          };

      assertThat(is(plain(lab(moody)), Answer.CANNOT, Cause.HOST_NAME)).contains("sent nothing");
      is(underLibrary(lab(moody)), Answer.CANNOT, Cause.HOST_NAME);
    }
  }

  @Test
  void whatAPlainFabricDropsNeedsTheOption() {
    List<BiConsumer<Server, String>> servers =
        List.of(
            (server, _) -> server.send(1, PORT + 1, "from another port"),
            (server, _) -> server.send(9, PORT, "to a socket without requests"),
            (server, _) -> server.send(1, PORT, "to an observer"));

    for (BiConsumer<Server, String> each : servers) {
      is(plain(lab(each)), Answer.NEEDS_LIBRARY, Cause.ADDRESSING);
    }
  }

  @Test
  void repliesThatMayDifferAreNotComparedAndAreNoProof() {
    mayDiffer = Pattern.compile("get");
    is(plain(answering(server -> server.serial)), Answer.FINE);
    is(underLibrary(answering(server -> server.serial)), Answer.FINE);

    mayDiffer = Pattern.compile("et");
    is(plain(answering(_ -> "blue")), Answer.UNKNOWN);
  }

  @Test
  void nothingPassesThatWasNotCompared() {
    PretendedLab failing = answering(_ -> "blue");
    failing.client = new ClientRun("exited with 1", 0);
    PretendedLab byTcp = answering(_ -> "blue");
    byTcp.client = new ClientRun(null, 1);

    for (Function<PretendedLab, Verdict> way :
        List.<Function<PretendedLab, Verdict>>of(this::plain, this::underLibrary)) {
      is(way.apply(new PretendedLab((server, _) -> server.reply("blue"))), Answer.BAD_INPUT);
      assertThat(is(way.apply(lab((_, _) -> {})), Answer.UNKNOWN)).contains("never answered");
      is(way.apply(failing), Answer.UNKNOWN);
      assertThat(is(way.apply(byTcp), Answer.UNKNOWN)).contains("add --tcp");
    }
  }

  @Test
  void aServerThatTheLibraryCannotRunIsToldFromOneThatDoesNotStart() {
    PretendedLab lab = answering(_ -> "blue");
    lab.startsUnderLibrary = false;
    is(plain(lab), Answer.UNKNOWN);
    is(underLibrary(lab), Answer.CANNOT, Cause.UNREACHED);

    lab.startsPlain = false;
    is(plain(lab), Answer.BAD_INPUT);
    is(underLibrary(lab), Answer.BAD_INPUT);
  }

  @Test
  void aServerThatBreaksDownOnlyInDeterministicModeCannotBeReplicated() {
    PretendedLab lab =
        lab((server, _) -> {
          if (server.conditions.underLibrary()) {
            throw new LabFailure(LabFailure.Kind.BREAKDOWN, "the server hangs");
          }
          server.reply("blue");
        });

    assertThat(is(underLibrary(lab), Answer.CANNOT, Cause.UNLIKE_LINUX))
        .contains("the server hangs", "on plain Linux the client succeeded");
  }

  @Test
  void oneFailureOfTheClientIsNotBlamedOnDeterministicMode() {
    PretendedLab lab = answering(_ -> "blue");
    lab.timesOutAt = 1;

    assertThat(is(underLibrary(lab), Answer.UNKNOWN))
        .contains("client    timed out", "succeeded in a second run");
  }

  @Test
  void onePlainCopyThatStallsIsNotCalledDifferent() {
    PretendedLab healthy = answering(_ -> "blue");
    is(plain(healthy), Answer.FINE);

    for (int serial : new int[] {2, healthy.copies}) {
      PretendedLab lab = answering(_ -> "blue");
      lab.stallsAt = serial;

      assertThat(is(plain(lab), Answer.UNKNOWN)).contains("request 1 'set'", "--budget");
    }
  }

  @Test
  void aDifferenceStandsWhenTheSearchForItsCauseFails() {
    PretendedLab lab = answering(Server::random);
    lab.startsUnderLibrary = false;

    assertThat(is(plain(lab), Answer.CANNOT)).contains("differs").doesNotContain("helps");
  }

  @Test
  void anAnswerThatEveryRequestGetsIsQuoted() {
    assertThat(is(underLibrary(lab((server, _) -> server.reply("log in"))), Answer.FINE))
        .contains("only answer was 'log in'");
    assertThat(is(underLibrary(answering(_ -> "blue")), Answer.FINE)).doesNotContain("only answer");
  }

  @Test
  void aRefusedCallIsANoteAndHidesNoLaterWarning() {
    String refusal = "refused UDP_GRO (ENOPROTOOPT)";

    assertThat(is(underLibrary(printing(refusal)), Answer.FINE)).contains("note      " + refusal);
    assertThat(is(underLibrary(printing(refusal, "cannot reach sudo")), Answer.UNKNOWN))
        .contains("doubt     cannot reach sudo");
  }

  private static PretendedLab printing(String... lines) {
    return answering(server -> {
      server.transcript().warned(List.of(lines));
      return "blue";
    });
  }

  @Test
  void aSignIsNotCalledTheCauseAndNoAdviceHidesADifference() {
    Verdict verdict = underLibrary(showing(StepReport.HOST_COUNTERS, server -> server.serial));

    assertThat(verdict.lines())
        .contains("cause     not found")
        .noneMatch(each -> each.contains("--may-differ"));
  }
}
