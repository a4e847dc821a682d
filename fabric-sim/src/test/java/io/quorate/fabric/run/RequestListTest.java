package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.base.file.BadFile;
import io.quorate.check.verdict.Budget;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.ListedRequest;
import io.quorate.fabric.app.OwnService;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Scenarios that list their requests. */
final class RequestListTest {

  private static final long MS = 1_000_000;

  @TempDir Path temp;

  private static Scenario calm(String fabric, String workload) {
    return new Scenario(
        TestFabrics.shipped(fabric), Workload.parse(workload), FaultSchedule.NONE, 1, 30 * MS);
  }

  private static Scenario listing(List<ListedRequest> requests) {
    return calm("wan-three", "kv").with(Workload.DEFAULT.listing(requests));
  }

  private static RunResult run(Scenario scenario) {
    return Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
  }

  private Path saved(Scenario scenario) {
    try (RunDirectory directory = RunDirectory.create(temp.resolve("run"), scenario)) {
      directory.finish(run(scenario));
      return directory.place();
    }
  }

  @Tag("slow")
  @ParameterizedTest
  @CsvSource({"wan-three, kv", "wan-three, memcached", "wan-three-kv-leases, kv:sharing=2"})
  void theListOfARunRepeatsIt(String fabric, String workload) {
    Scenario generated = calm(fabric, workload);
    RunResult result = run(generated);
    List<ListedRequest> requests = RequestList.of(generated, result);
    Scenario listed = generated.with(generated.workload().listing(requests));

    assertThat(requests).hasSizeGreaterThan(20);
    assertThat(RunDirectory.read(saved(listed)).scenario().workload()).isEqualTo(listed.workload());
    assertThat(run(listed).history().events()).isEqualTo(result.history().events());
  }

  @Test
  void aRequestWaitsForItsTimeAndForThePreviousOneOfItsClient() {
    RunResult result =
        run(
            listing(
                List.of(
                    new ListedRequest("c1.0", 5 * MS, "put a 1"),
                    new ListedRequest("c1.0", 0, "get a"))));

    assertThat(result.history().size()).isEqualTo(2);
    assertThat(result.history().operation(0).invokedNs()).isEqualTo(5 * MS);
    assertThat(result.history().operation(1).invokedNs())
        .isEqualTo(result.history().operation(0).returnedNs());
    assertThat(result.history().call(1).output()).isEqualTo("1");
  }

  @Test
  void anyTextSurvivesTheFile() {
    OwnService echo = new OwnService(() -> _ -> "ok", _ -> "", null, null);
    List<ListedRequest> odd =
        Stream.of("", " a: {b} #", "null", "~", "\"\\\n\t", "\u00e9\ud83d\ude00\u2028", "007", "%s")
            .map(text -> new ListedRequest("c1.0", 1_234_567_891, text))
            .toList();

    assertThat(
            RunDirectory.read(saved(listing(odd).with(echo)), echo, same -> same)
                .scenario()
                .workload()
                .listed())
        .isEqualTo(odd);
  }

  @ParameterizedTest
  @CsvSource({
    "c1.0, c9.0, this run has no client \"c9.0\"",
    "get a, put a, \"put a\" is not a request of this service",
    "at: 1ms, when: 1ms, when"
  })
  void aMistakeInAnEditedListIsNamed(String written, String edited, String complaint)
      throws IOException {
    Path run = saved(listing(List.of(new ListedRequest("c1.0", MS, "get a"))));
    Path file = run.resolve("scenario.yaml");
    Files.writeString(file, Files.readString(file).replace(written, edited));

    assertThatThrownBy(() -> RunDirectory.read(run))
        .isInstanceOf(BadFile.class)
        .hasMessageContainingAll("scenario.yaml", complaint);
  }
}
