package io.quorate.hosts.qualify;

import io.quorate.hosts.process.StartOptions;
import io.quorate.hosts.qualify.Feeds.Pace;
import io.quorate.hosts.qualify.Lab.ClientRun;
import io.quorate.hosts.qualify.Verdict.Answer;
import io.quorate.hosts.qualify.Verdict.Cause;
import io.quorate.hosts.step.StepReport;
import io.quorate.hosts.step.StepReport.Datagram;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says whether a server can be replicated, as far as one client's requests show it. */
public final class Qualification {

  /** Enough for a clock that counts seconds to show. */
  private static final long LATER_NS = 2_000 * Feeds.MS;

  private static final int RACES = 3;
  private static final int QUOTED_BYTES = 120;

  private static final String FINE = ", as far as this client shows";

  private record Trial(Transcript transcript, ClientRun client) {}

  private final Lab lab;
  private final int port;
  private final @Nullable Pattern mayDiffer;
  private final long patienceNs;

  /** Null if no recording is wanted, or once it is made. */
  private @Nullable Consumer<Recording> recordings;

  /**
   * @param port the service's
   * @param mayDiffer finds the requests whose replies are not compared; null for none
   * @param patienceNs how much longer than the first copy another may take for a reply
   */
  public Qualification(Lab lab, int port, @Nullable Pattern mayDiffer, long patienceNs) {
    this.lab = lab;
    this.port = port;
    this.mayDiffer = mayDiffer;
    this.patienceNs = patienceNs;
  }

  /** Asks for a recording of the client's first run. */
  public void recordTo(@Nullable Consumer<Recording> wanted) {
    recordings = wanted;
  }

  /** For a fabric with {@code --tcp} or {@code --deterministic}. */
  public Verdict underLibrary() {
    return concluded(findings -> underLibrary(findings, false));
  }

  /** For a fabric without it. The option is recommended only after it has been seen to help. */
  public Verdict plain() {
    return concluded(this::plain);
  }

  private static Verdict concluded(Function<Findings, Verdict> trials) {
    Findings findings = new Findings();
    try {
      return trials.apply(findings);
    } catch (LabFailure failure) {
      findings.say("stopped", failure.line());
      return findings.hasFault()
          ? cannot(findings)
          : findings.end(Answer.UNKNOWN, "unknown: the experiments could not be finished");
    }
  }

  private static Verdict cannot(Findings findings) {
    findings.advise();
    return findings.end(Answer.CANNOT, "cannot be replicated as it is");
  }

  /** A server's breakdown counts as a failure of the client's run. */
  private Trial record(Conditions conditions, Findings findings) {
    try (Copy copy = lab.start(conditions)) {
      ClientRun client = orBreakdown(() -> lab.runClient(copy));
      if (recordings != null && !copy.transcript().requests.isEmpty()) {
        Recorder recorder = new Recorder(copy.transcript(), port);
        recordings.accept(recorder.recording());
        recordings = null;
        if (recorder.leftOut() > 0) {
          findings.say(
              "note",
              "the recording lacks %s beside TCP or to further ports"
                  .formatted(Findings.count(recorder.leftOut(), "datagram")));
        }
      }
      return new Trial(copy.transcript(), client);
    }
  }

  private static ClientRun orBreakdown(Supplier<ClientRun> run) {
    try {
      return run.get();
    } catch (LabFailure failure) {
      if (failure.kind() != LabFailure.Kind.BREAKDOWN) {
        throw failure;
      }
      return new ClientRun("was cut off, since " + failure.line(), 0);
    }
  }

  /** Says how the client fares on plain Linux; true if the client succeeds. */
  private boolean succeedsOnLinux(Findings findings) {
    try {
      String failure = orBreakdown(lab::runOnLinux).failure();
      findings.say(
          "plain", "on plain Linux the client " + (failure == null ? "succeeded" : failure));
      return failure == null;
    } catch (LabFailure failure) {
      findings.say("plain", "on plain Linux " + failure.line());
      return false;
    }
  }

  /** The verdict if nothing can be learned from further copies. */
  private @Nullable Verdict unusable(Trial trial, Findings findings, BooleanSupplier worksOnLinux) {
    Transcript first = trial.transcript();
    String failure = trial.client().failure();
    int others = trial.client().otherPackets();
    if (first.requests.isEmpty() && others == 0) {
      return Findings.badInput(
          "--client: sent nothing to $SERVICE_ADDRESS"
              + (failure == null
                  ? "; let it send to that address and $SERVICE_PORT"
                  : ", and " + failure));
    }
    findings.say("recorded", summary(first));
    first.notes().forEach(each -> findings.say("note", each));
    if (failure != null) {
      findings.say("client", failure);
    }
    if (others > 0) {
      findings.say("refused", Findings.count(others, "packet") + " of TCP");
      return findings.end(Answer.UNKNOWN, "unknown: the client uses TCP; add --tcp");
    } else if (failure != null && worksOnLinux.getAsBoolean()) {
      return failedOnlyUnderLibrary(first, findings);
    } else if (replies(first) == 0) {
      return findings.end(
          Answer.UNKNOWN, "unknown: the server never answered, so nothing could be compared");
    } else if (failure != null) {
      return findings.end(
          Answer.UNKNOWN, "unknown: the client must succeed against a single server");
    } else if (first.sentAfter(0).stream().noneMatch(Transcript::isReply)) {
      return Findings.badInput(
          "the server sent %s to a new connection, and answered no request; let the server accept clients on other hosts, and let the client send requests"
              .formatted(firstAnswer(first)));
    } else if (new Comparison(first, mayDiffer).count() == 0) {
      return findings.end(
          Answer.UNKNOWN,
          "unknown: --may-differ names every request, so nothing could be compared");
    }
    if (answers(first).map(each -> ByteBuffer.wrap(Transcript.contentOf(each))).distinct().count()
        == 1) {
      findings.say("note", "the server's only answer was " + firstAnswer(first));
    }
    return null;
  }

  /**
   * Blames deterministic mode only if the client fails there a second time. A single failure may be
   * the client's own timeout on a busy machine.
   */
  private Verdict failedOnlyUnderLibrary(Transcript first, Findings findings) {
    if (record(Conditions.underLibrary(lab.nowNs()), findings).client().failure() == null) {
      return findings.end(
          Answer.UNKNOWN,
          "unknown: the client failed once in this mode, and succeeded in a second run;"
              + " if the client has timed out, let it wait longer");
    }
    String said = first.warning().isEmpty() ? "" : " (" + first.warning() + ")";
    findings.cause(
        Cause.UNLIKE_LINUX, "the client succeeds on plain Linux, and fails in this mode" + said);
    return cannot(findings);
  }

  private static Stream<Datagram> answers(Transcript of) {
    return of.sentAfter(0).stream().filter(Transcript::hasContent);
  }

  private static String firstAnswer(Transcript of) {
    return Transcript.quoted(answers(of).findFirst().orElseThrow(), QUOTED_BYTES);
  }

  private static long replies(Transcript of) {
    return answers(of).count();
  }

  private String summary(Transcript first) {
    String server =
        first.conditions.underLibrary() ? "server in deterministic mode" : "plain server";
    if (!first.hasConnections()) {
      return "%s to a %s, and %s from it"
          .formatted(
              Findings.count(first.requests.size(), "request"),
              server,
              Findings.count(first.outputs.size(), "datagram"));
    }
    List<Recording.Event> events = new Recorder(first, port).recording().events();
    return "%s with %s to a %s"
        .formatted(
            Findings.count(
                events.stream().filter(each -> each.kind() == Recording.Kind.OPEN).count(),
                "connection"),
            Findings.count(events.stream().mapToLong(each -> each.bytes().length).sum(), "byte"),
            server);
  }

  /** The plain run comes last, since files that it leaves would hide those of the first copy. */
  private Verdict underLibrary(Findings findings, boolean startsPlain) {
    Trial trial;
    try {
      trial = record(Conditions.underLibrary(lab.nowNs()), findings);
    } catch (LabFailure failure) {
      return unreached(failure, findings, startsPlain);
    }
    Transcript first = trial.transcript();
    Verdict unusable = unusable(trial, findings, () -> startsPlain || succeedsOnLinux(findings));
    if (unusable != null) {
      return unusable;
    }
    lab.waitUntil(first.nowNs() + LATER_NS);
    Experiments experiments = experiments(first, findings);
    if (experiments.differsOn(2) || experiments.differsOn(3)) {
      return cannot(findings);
    }
    findings.say("equal", compared(first) + " on two other hosts, seconds later");
    noteSigns(first, findings);
    if (!startsPlain) {
      var _ = succeedsOnLinux(findings);
    }
    if (!experiments.doubt().isEmpty()) {
      findings.say("doubt", experiments.doubt());
      return findings.end(
          Answer.UNKNOWN, "unknown: the copies agreed, but other requests may show a difference");
    }
    String option = first.hasConnections() ? "--tcp" : "--deterministic";
    return findings.end(Answer.FINE, "can be replicated with " + option + FINE);
  }

  /** Only a plain start tells a server that the library cannot run from a wrong command. */
  private Verdict unreached(LabFailure failure, Findings findings, boolean startsPlain) {
    if (failure.kind() != LabFailure.Kind.NO_START) {
      throw failure;
    }
    try {
      if (!startsPlain) {
        var _ = orBreakdown(lab::runOnLinux);
      }
    } catch (LabFailure plain) {
      return notStarted(plain);
    }
    if (failure.line().contains(StartOptions.TIMEOUT_OPTION)) {
      // The server has timed out while starting. It may only be slow, so do not conclude that it
      // cannot be replicated.
      throw failure;
    }
    findings.cause(Cause.UNREACHED, failure.line());
    return cannot(findings);
  }

  private static Verdict notStarted(LabFailure failure) {
    if (failure.kind() != LabFailure.Kind.NO_START) {
      throw failure;
    }
    return Findings.badInput("--server: " + failure.line());
  }

  private Experiments experiments(Transcript first, Findings findings) {
    return new Experiments(first, new Feeds(lab, first, patienceNs), mayDiffer, findings);
  }

  private String compared(Transcript first) {
    int count = new Comparison(first, mayDiffer).count();
    long spared = replies(first) - count;
    return Findings.count(count, first.hasConnections() ? "answer" : "datagram")
        + (spared == 0 ? "" : " (" + spared + " more may differ)");
  }

  private static void noteSigns(Transcript first, Findings findings) {
    if (first.hasShown(StepReport.HOST_COUNTERS)) {
      findings.say(
          "note", "the server reads its host's own counters; no compared reply has shown them");
    }
    if (first.hasShown(StepReport.NO_SOCKET)) {
      findings.say("note", "a request went to a port on which the server had no socket");
    }
  }

  private Verdict plain(Findings findings) {
    Trial trial;
    try {
      trial = record(Conditions.PLAIN, findings);
    } catch (LabFailure failure) {
      return notStarted(failure);
    }
    Verdict unusable = unusable(trial, findings, () -> false);
    if (unusable != null) {
      return unusable;
    }
    Transcript first = trial.transcript();
    Addressing.check(first, port, findings);
    String untested = findings.hasFault() ? "" : feedPlain(first, findings);
    if (findings.hasFault()) {
      return withRemedy(findings);
    }
    if (!untested.isEmpty()) {
      return findings.end(Answer.UNKNOWN, "unknown: the copies agreed, but " + untested);
    }
    return findings.end(Answer.FINE, "can be replicated" + FINE);
  }

  /** Returns what could not be tested; empty for nothing. */
  private String feedPlain(Transcript first, Findings findings) {
    Feeds feeds = new Feeds(lab, first, patienceNs);
    Comparison comparison = new Comparison(first, mayDiffer);
    lab.waitUntil(first.nowNs() + LATER_NS);
    Transcript second = feeds.plain(Conditions.PLAIN.on(2), Pace.BACK_TO_BACK, comparison);
    Mismatch seen = comparison.bySocket(second);
    if (seen == null) {
      findings.say("equal", compared(first) + " on another host, seconds later and back to back");
    } else {
      findings.differs(seen, "on another host, seconds later and back to back");
    }
    String untested = vary(first, feeds, seen, findings);
    if (seen != null && findings.causes().isEmpty() && untested.isEmpty()) {
      findings.suspect(
          Cause.THREADS,
          "plain copies differ, but not with any time or seed in deterministic mode, which"
              + " fixes the order of threads and the process id");
    } else if (!findings.hasFault()) {
      race(first, feeds, findings);
    }
    return untested;
  }

  private void race(Transcript first, Feeds feeds, Findings findings) {
    if (first.requests.size() == 1) {
      findings.say("untested", "races between threads, which take several requests");
      return;
    }
    Comparison comparison = new Comparison(first, mayDiffer);
    for (int i = 0; i < RACES; i++) {
      Mismatch raced =
          comparison.bySocket(feeds.plain(Conditions.PLAIN, Pace.TOGETHER, comparison));
      if (raced != null) {
        findings.differs(raced, "when requests come together, as from several clients");
        findings.cause(Cause.THREADS, "the overlap of requests alone changes that reply");
        return;
      }
    }
    findings.say(
        "equal", "in " + RACES + " tries with requests that overlap; a rare race can remain");
  }

  /** Feeds a plain server's requests under the library; returns what could not be tested. */
  private String vary(Transcript first, Feeds feeds, @Nullable Mismatch seen, Findings findings) {
    Transcript base;
    try {
      base = feeds.onTime(Conditions.underLibrary(first.startNs));
    } catch (LabFailure failure) {
      findings.say(
          "untested", "the clock and randomness: in deterministic mode, " + failure.line());
      return "only deterministic mode could show what a later restart does";
    }
    Experiments experiments = experiments(base, findings);
    if (seen == null) {
      Addressing.checkCauses(base, findings);
    } else {
      experiments.explain(seen);
    }
    if (findings.causes().isEmpty() && !experiments.differsOn(2)) {
      experiments.varySeedAndTime();
    }
    if (new Comparison(base, mayDiffer).count() < new Comparison(first, mayDiffer).count()) {
      return "in deterministic mode the server sent fewer datagrams, so not all were tested";
    }
    return seen == null ? experiments.doubt() : "";
  }

  private Verdict withRemedy(Findings findings) {
    Verdict remedy = concluded(own -> underLibrary(own, true));
    if (remedy.answer() == Answer.FINE) {
      findings.say(
          "helps", "deterministic mode, in which the client succeeded and three copies agreed");
      findings.advise();
      return findings.end(Answer.NEEDS_LIBRARY, "cannot be replicated with --no-deterministic");
    }
    if (!remedy.causes().isEmpty() && remedy.causes().equals(findings.causes())) {
      findings.say("tried", "deterministic mode, in which copies differ for the same cause");
    } else {
      findings.say("tried", "deterministic mode, which was not seen to help:");
      findings.quote(remedy);
    }
    return cannot(findings);
  }
}
