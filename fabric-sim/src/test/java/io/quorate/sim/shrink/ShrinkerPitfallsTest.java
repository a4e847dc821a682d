package io.quorate.sim.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.verdict.Budget;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.Disturbances;
import io.quorate.fabric.fault.Fault;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.fault.FrameHarm;
import io.quorate.fabric.fault.TimedFault;
import io.quorate.fabric.run.Disturbed;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fixture.Seeds;
import io.quorate.spi.TextService;
import java.util.Collections;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The ways in which shrinkers go wrong, tried on a small service. */
final class ShrinkerPitfallsTest {

  private static final long MS = 1_000_000;

  /** Has two bugs: "take" after "give", and a smaller one, "take" before any other request. */
  private static final class TwoBugs implements TextService {
    private boolean isUsed;
    private boolean isGiven;

    @Override
    public String answer(String request) {
      if (request.equals("take") && !isUsed) {
        throw new IllegalStateException("unused");
      }
      if (request.equals("take") && isGiven) {
        throw new IllegalStateException("given");
      }
      isUsed = true;
      isGiven |= request.equals("give");
      return "ok";
    }
  }

  private static final Scenario FAILED =
      scenario(
          Seeds.first(
              "the larger bug shows",
              seed -> run(scenario(seed)).problems().toString().contains("given")));

  private static Scenario scenario(long seed) {
    return new Scenario(
        TestFabrics.shipped("wan-three"),
        Workload.parse("kv:clients=1"),
        new FaultSchedule(List.of(new TimedFault(0, MS, new Fault.Delay("c1-WAN0", 1_000)))),
        seed,
        40 * MS,
        new OwnService(
            TwoBugs::new,
            random -> random.nextInt(3) > 0 ? "look" : random.nextBoolean() ? "give" : "take",
            null,
            null));
  }

  private static RunResult run(Scenario scenario) {
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime(), 45 * MS);
  }

  private static Shrunk shrunk(Scenario failed, Runner run, int runs) {
    return Shrinker.shrink(failed, run.run(failed), run, runs, Budget.unlimitedTime());
  }

  private static List<String> texts(Shrunk shrunk) {
    return FewerRequests.of(shrunk.scenario()).stream().map(ListedRequest::text).toList();
  }

  @Tag("long")
  @Test
  void faultsRequestsAndClientsAllShrinkWithoutSlippingToAnotherBug() {
    Shrunk shrunk = shrunk(FAILED, ShrinkerPitfallsTest::run, Shrinker.RUNS_MAX);

    assertThat(run(shrunk.scenario()).problems().getFirst()).contains("given");
    assertThat(texts(shrunk)).containsExactly("give", "take");
    assertThat(shrunk.describe()).startsWith("no fault, 2 requests by 1 client");
  }

  @Tag("slow")
  @Test
  void aSearchThatIsCutShortKeepsItsBestAndCanBeContinued() {
    long requests = run(FAILED).count(Figure.OPERATIONS);
    Shrunk partly = shrunk(FAILED, ShrinkerPitfallsTest::run, Perturbations.MANY + 30);
    Shrunk wholly = shrunk(partly.scenario(), ShrinkerPitfallsTest::run, Shrinker.RUNS_MAX);

    assertThat(partly.isFinished()).isFalse();
    assertThat(partly.scenario().faults().faults()).isEmpty();
    assertThat(run(partly.scenario()).count(Figure.OPERATIONS)).isLessThanOrEqualTo(requests);
    assertThat(texts(wholly)).containsExactly("give", "take");
  }

  @Tag("slow")
  @Test
  void disturbancesStayOnlyIfTheFailureNeedsThem() {
    Scenario failed = Disturbed.of(shrunk(FAILED, ShrinkerPitfallsTest::run, 300).scenario());
    RunResult fine = run(FewerRequests.with(FAILED, List.of()));
    Runner onlyDisturbed = each -> Disturbances.areIn(each.faults()) ? run(each) : fine;

    Shrunk without = shrunk(failed, ShrinkerPitfallsTest::run, Shrinker.RUNS_MAX);
    Shrunk with = shrunk(failed, onlyDisturbed, Shrinker.RUNS_MAX);

    assertThat(without.scenario().faults().faults()).isEmpty();
    assertThat(run(without.scenario()).digestText()).isEqualTo(without.result().digestText());
    assertThat(Disturbances.areIn(with.scenario().faults())).isTrue();
    assertThat(with.odds().failed()).isPositive();
  }

  @Test
  void aFailureThatDoesNotRecurIsReturnedAsItWas() {
    RunResult fine = run(FewerRequests.with(FAILED, List.of()));
    Shrunk shrunk =
        Shrinker.shrink(FAILED, run(FAILED), _ -> fine, Shrinker.RUNS_MAX, Budget.unlimitedTime());

    assertThat(shrunk.scenario()).isEqualTo(FAILED);
    assertThat(shrunk.odds().failed()).isZero();
  }

  @Test
  void anExceptionFromACandidateDoesNotHideTheFailure() {
    Runner fragile =
        scenario -> {
          if (!scenario.equals(FAILED)) {
            throw new IllegalStateException("the model did not expect this history");
          }
          return run(scenario);
        };

    assertThat(shrunk(FAILED, fragile, Shrinker.RUNS_MAX).scenario()).isEqualTo(FAILED);
  }

  @Test
  void aLongerRunThatFailsMoreOftenIsNotTheResult() {
    RunResult failed = run(FAILED);
    RunResult fine = run(FewerRequests.with(FAILED, List.of()));
    Runner byLength =
        each -> each.equals(FAILED) || each.durationNs() > FAILED.durationNs() ? failed : fine;

    assertThat(shrunk(FAILED, byLength, Shrinker.RUNS_MAX).scenario()).isEqualTo(FAILED);
  }

  /** Here the failure is a retry: one request that is sent twice. */
  @Test
  void aRandomLossBecomesTheFrameThatMustBeLost() {
    RunResult failed = run(FAILED);
    RunResult fine = run(FewerRequests.with(FAILED, List.of()));
    TimedFault loss = new TimedFault(0, TimedFault.UNTIL_HEALED, new Fault.Loss("c1-WAN0", 0.5));
    List<ListedRequest> two = Collections.nCopies(2, new ListedRequest("c1.0", 0, "look"));
    LongFunction<Scenario> losing =
        seed -> FewerRequests.with(scenario(seed), two).with(new FaultSchedule(List.of(loss)));
    Scenario lossy =
        losing.apply(
            Seeds.first(
                "a request is sent again",
                seed -> run(losing.apply(seed)).count(Figure.RETRIES) > 0));
    Runner retrying = each -> run(each).count(Figure.RETRIES) > 0 ? failed : fine;
    ShrinkSearch search =
        new ShrinkSearch(
            retrying,
            Failure.of(failed).orElseThrow(),
            lossy,
            failed,
            1_000,
            Budget.unlimitedTime());

    FewerFrames.name(search);

    assertThat(search.best().faults().faults().getFirst().fault())
        .isInstanceOfSatisfying(
            Fault.Frames.class,
            named -> {
              assertThat(named.harm()).isEqualTo(FrameHarm.DROP);
              assertThat(named.frames()).hasSize(1);
            });
  }
}
