package io.quorate.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.measure.Measurement;
import io.quorate.fixture.Rounds;
import io.quorate.fixture.Seeds;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import io.quorate.spi.ServiceModel;
import io.quorate.spi.Step;
import io.quorate.spi.TextService;
import io.quorate.testkit.example.ChainReplication;
import io.quorate.testkit.example.Tickets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialTest {

  private static final int RUNS = Rounds.of(20);

  @TempDir Path runs;

  static Step<Long> next(Long last, String request) {
    return new Step<>(last + 1, Long.toString(last + 1));
  }

  private Trial quick(Trial trial) {
    return trial.runs(RUNS).keptIn(runs).shrinking(Duration.ofMillis(1));
  }

  @Tag("slow")
  @Test
  void aServiceThatDoesWhatItsModelSaysPasses() {
    TrialReport report =
        quick(Trial.service(Tickets::new))
            .requests(random -> "next")
            .model(0L, TrialTest::next)
            .check();

    assertThat(report.runs()).isEqualTo(RUNS);
    assertThat(report.answered()).isGreaterThan(100);
    assertThat(report.faults()).isPositive();
    assertThat(runs).isEmptyDirectory();
  }

  @Tag("slow")
  @Test
  void aServiceMayRunInsideTheSwitches() {
    TrialReport report =
        quick(Trial.service(Tickets::new)).on("wan-three-kv").model(0L, TrialTest::next).check();

    assertThat(report.answered()).isGreaterThan(100);
  }

  @Test
  void aMeasuredRunHasOnlyTheDelaysOfItsFabric() {
    Fabric line =
        Fabric.builder("line")
            .switches("E", "S")
            .clients("E", "c1")
            .link("E", "S", link -> link.latency(Duration.ofMillis(1)))
            .serviceHosts("S", "h1")
            .group("S")
            .build();

    Measurement measured =
        quick(Trial.service(Tickets::new))
            .on(Baseline.UNREPLICATED.of(line))
            .measure("clients=1,think=0", Duration.ofMillis(200));

    assertThat(measured.latencyNs(100)).isBetween(2_080_000L, 2_090_000L);
    assertThat(measured.answersPerSecond()).isBetween(478.0, 481.0);
    assertThat(measured.json()).contains("answers-per-second", "latency-ns", "longest-wait-ns");
  }

  @Tag("slow")
  @Test
  void aMeasuredRunIsChecked() {
    Trial trial = quick(Trial.service(() -> new Careless(20))).model(0L, TrialTest::next);

    assertThatThrownBy(() -> trial.measure("clients=1", Duration.ofMillis(500)))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("seed");
  }

  /** Gives the same ticket twice now and then. */
  static final class Careless implements TextService {
    private final int after;
    private int asked;

    Careless(int after) {
      this.after = after;
    }

    @Override
    public String answer(String request) {
      asked++;
      return Integer.toString(asked < after ? asked : asked - 1);
    }
  }

  @Tag("long")
  @Test
  void aServiceThatDoesNotDoWhatItsModelSaysIsFound() {
    assertThatThrownBy(
            quick(Trial.service(() -> new Careless(50)))
                    .named("careless")
                    .model(0L, TrialTest::next)
                    .shrinking(Duration.ofHours(1))
                ::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("careless on wan-three failed with seed ")
        .hasMessageContaining("not linearizable")
        .hasMessageContaining("The model refuses this in state 49: the right answer is \"")
        .hasMessageContaining("-Dquorate.seed=")
        .hasMessageContaining("Shrunk to no fault, ")
        .hasMessageNotContaining("ran out of time");
  }

  @Tag("long")
  @Test
  void aShrinkingThatRanOutOfTimeSaysSo() {
    Trial trial = quick(Trial.service(() -> new Careless(50))).model(0L, TrialTest::next);

    assertThatThrownBy(trial.shrinking(Duration.ofNanos(1))::check)
        .hasMessageContaining("Shrinking ran out of time; shrinking(Duration) gives it more.");
  }

  @Tag("slow")
  @Test
  void withoutAModelItIsHeldToWhatOneCopyAnswers() {
    assertThat(quick(Trial.service(() -> new Careless(50))).check().answered()).isGreaterThan(100);
  }

  @Test
  void aServiceThatDependsOnMoreThanItsRequestsIsNamedAsSuch() {
    AtomicLong clock = new AtomicLong();

    assertThatThrownBy(
            quick(Trial.service(() -> request -> Long.toString(clock.incrementAndGet())))::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("Seed 1 does not repeat")
        .hasMessageContaining("the first event that differs is")
        .hasMessageContaining("a clock");
  }

  /** Copies that know which they are answer differently, the same way in every run. */
  @Test
  void copiesThatAnswerDifferentlyAreFound() {
    AtomicInteger made = new AtomicInteger();

    assertThatThrownBy(
            quick(
                    Trial.service(() -> {
                      int number = made.getAndIncrement();
                      return request -> request + " by " + (number % 2);
                    }))
                ::check)
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void whatAServiceThrowsIsTheCause() {
    TextService broken =
        request -> {
          throw new IllegalStateException("no more tickets");
        };

    assertThatThrownBy(quick(Trial.service(() -> broken))::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("no more tickets")
        .hasRootCauseMessage("no more tickets");
  }

  @Tag("long")
  @Test
  void aRunThatFailedIsKeptAndTriedFirst() throws Exception {
    AtomicInteger after = new AtomicInteger(50);
    Trial trial =
        quick(Trial.service(() -> new Careless(after.get())))
            .named("careless")
            .model(0L, TrialTest::next);
    assertThatThrownBy(trial::check).hasMessageContaining("seed 1:");
    try (Stream<Path> kept = Files.list(runs)) {
      assertThat(kept).contains(runs.resolve("careless-1"), runs.resolve("careless-1-shrunk"));
    }

    assertThatThrownBy(trial.seed(100)::check)
        .hasMessageContaining("careless still fails as in ")
        .hasMessageContaining("careless-1-shrunk");

    after.set(Integer.MAX_VALUE);
    assertThat(trial.check().runs()).isEqualTo(RUNS);
  }

  @Tag("long")
  @Test
  void aTrialIgnoresTheSavedRunsOfAnotherWhoseNameBeginsAlike() {
    Trial trial =
        quick(Trial.service(() -> new Careless(2)))
            .model(0L, TrialTest::next)
            .shrinking(Duration.ZERO);
    assertThatThrownBy(trial.named("tickets-v2")::check).hasMessageContaining("failed with seed");

    assertThatThrownBy(trial.named("tickets")::check)
        .hasMessageContaining("failed with seed")
        .hasMessageNotContaining("tickets-v2");
  }

  @Tag("slow")
  @Test
  void aTrialThatCouldNotFailFails() {
    Trial brief =
        quick(Trial.service(Tickets::new))
            .requests(_ -> "next")
            .runs(1)
            .longestRun(Duration.ofMillis(1));
    long silent =
        Seeds.first(
            "no client sends a request", seed -> catchThrowable(brief.seed(seed)::check) != null);

    assertThatThrownBy(brief.seed(silent)::check)
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("is inconclusive: no request was answered");
    assertThat(quick(Trial.service(Tickets::new)).withoutFaults().check().faults()).isZero();
  }

  @Test
  void aFaultLaterThanTheLongestRunBegins() throws IOException {
    assertThat(following("{at: 50ms, crash: S3, for: 5ms}").check().faults()).isOne();
  }

  @Test
  void aFaultWhoseEventNeverComesMakesTheTrialInconclusive() throws IOException {
    Trial trial =
        following("{at: 5ms, crash: S3, for: 5ms}, {at: when slot 9000 is decided, crash: S1}");

    assertThatThrownBy(trial::check)
        .hasMessageContaining("is inconclusive: no run had every fault of mine.yaml: 1 of 2");
  }

  @Test
  void anInterruptedTrialDoesNotPass() {
    Trial trial = quick(Trial.service(Tickets::new)).longestRun(Duration.ofMillis(20));

    Thread.currentThread().interrupt();
    Throwable thrown = catchThrowable(trial::check);

    assertThat(Thread.interrupted()).isTrue();
    assertThat(thrown).hasMessageContaining("is inconclusive: it was interrupted after 0 runs");
  }

  private Trial following(String faults) throws IOException {
    return quick(Trial.service(Tickets::new))
        .runs(1)
        .longestRun(Duration.ofMillis(30))
        .faults(Files.writeString(runs.resolve("mine.yaml"), "faults: [" + faults + "]"));
  }

  @Tag("long")
  @Test
  void aModelTellsIndependentPartsApart() {
    ServiceModel<Long> counters =
        new ServiceModel<>() {
          @Override
          public Long initial() {
            return 0L;
          }

          @Override
          public Step<Long> next(Long count, String name) {
            return new Step<>(count + 1, name + " " + (count + 1));
          }

          @Override
          public Object part(String name) {
            return name;
          }
        };

    assertThat(
            quick(Trial.protocol(ChainReplication::new))
                .requests(random -> random.nextBoolean() ? "a" : "b")
                .runs(20)
                .model(counters)
                .check()
                .answered())
        .isGreaterThan(100);
  }

  @Test
  void aProtocolThatSkipsASlotIsTold() {
    OrderingProtocol hasty =
        new OrderingProtocol() {
          private ProtocolNode node;

          @Override
          public void start(ProtocolNode newNode, List<byte[]> saved) {
            node = newNode;
          }

          @Override
          public void receive(int from, byte[] frame) {
            node.decided(7, frame);
          }
        };

    assertThatThrownBy(quick(Trial.protocol(() -> hasty))::check)
        .hasMessageContaining("slot 7 was decided, the next one is 0");
  }

  @Test
  void whatCannotBeTriedIsRefused() {
    assertThatThrownBy(() -> Trial.service(Tickets::new).on("wan-tree"))
        .isInstanceOf(BadFile.class)
        .hasMessageContaining("did you mean \"wan-three\"?");
    assertThatIllegalArgumentException().isThrownBy(() -> Trial.service(Tickets::new).runs(0));
    assertThatIllegalArgumentException()
        .isThrownBy(Trial.protocol(ChainReplication::new).on("wan-three-kv")::check)
        .withMessageContaining("wan-three-kv has no service hosts");
  }

  @Test
  void faultsMayBeWritten() throws Exception {
    Path file = Files.writeString(runs.resolve("faults.yaml"), "faults: [{at: 10ms, crash: S2}]");

    TrialReport report =
        quick(Trial.protocol(ChainReplication::new))
            .runs(3)
            .longestRun(Duration.ofMillis(200))
            .faults(file)
            .check();

    assertThat(report.faults()).isEqualTo(3);
  }

  @Tag("long")
  @Test
  void anAnswerThatIsTooLongForAPacketIsToldAsSuch() {
    assertThatThrownBy(quick(Trial.service(() -> request -> "x".repeat(66_000)))::check)
        .hasMessageContaining("TrialTest.anAnswerThatIsTooLongForAPacketIsToldAsSuch on wan-three")
        .hasMessageContaining("answers fit a packet: ")
        .hasMessageContaining("are passed on");
    assertThat(
            quick(Trial.service(() -> request -> "x".repeat(2_000)))
                .requests(_ -> "any")
                .named("long")
                .check()
                .runs())
        .isEqualTo(RUNS);
  }

  @SuppressWarnings("NullAway") // As people write it who have no such linter.
  private static String none(String request) {
    return null;
  }

  @Test
  void anAnswerThatIsNoneIsTheServicesFault() {
    assertThatThrownBy(quick(Trial.service(() -> TrialTest::none))::check)
        .hasMessageContaining("your service answered null to the request \"request ");
  }

  @Tag("long")
  @Test
  void aProtocolThatFloodsTheFabricIsTold() {
    assertThatThrownBy(quick(Trial.protocol(Flood::new)).runs(1)::check)
        .hasMessageContaining("floods the fabric");
  }

  /** Answers each frame with two. */
  static final class Flood implements OrderingProtocol {
    private ProtocolNode node;

    @Override
    public void start(ProtocolNode newNode, List<byte[]> saved) {
      node = newNode;
    }

    @Override
    public void receive(int from, byte[] frame) {
      node.send(1 + node.id() % node.members(), frame);
      node.send(1 + node.id() % node.members(), frame);
    }
  }

  @Test
  void theShippedFabricsAreNamed() throws Exception {
    Path root = Path.of(System.getProperty("quorate.root", ".."));
    try (Stream<Path> files = Files.list(root.resolve("fabrics"))) {
      assertThat(
              files
                  .map(file -> file.getFileName().toString())
                  .filter(file -> file.endsWith(".yaml") && !file.equals("controller.yaml"))
                  .filter(file -> FabricFile.read(root.resolve("fabrics").resolve(file)).hasPaxos())
                  .map(file -> file.replace(".yaml", "")))
          .containsExactlyInAnyOrderElementsOf(ShippedFabrics.NAMES);
    }
    ShippedFabrics.NAMES.forEach(name -> assertThat(ShippedFabrics.read(name).name()).isNotEmpty());
  }
}
