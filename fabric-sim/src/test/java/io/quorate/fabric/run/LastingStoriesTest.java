package io.quorate.fabric.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.TestFabrics;
import io.quorate.fixture.Seeds;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A service on disks outlasts slow images, bad and lost disks, and an absent member. */
@Tag("slow")
final class LastingStoriesTest {

  private static final long MS = 1_000_000;
  private static final List<String> MACHINES = List.of("S1", "S2", "S3");

  private static final Fabric SMALL =
      TestFabrics.parse(
          "fabric: small",
          "paxos: {members: [S1, S2, S3], window: 16}",
          "switches: [S1, S2, S3]",
          "hosts:",
          "  - {client: c1, on: S1}",
          "  - {service-host: h1, on: S1}",
          "  - {service-host: h2, on: S2}",
          "  - {service-host: h3, on: S3}",
          "links: [{between: [S1, S2]}, {between: [S2, S3]}, {between: [S1, S3]}]");

  private static Story with(String... habits) {
    Story story = Story.scenario(SMALL).asking("clients=2,think=10ms");
    List.of(habits).forEach(habit -> story.at("0s", "servers: " + habit));
    return story;
  }

  private static Story cutPower(Story story, String time) {
    MACHINES.forEach(each -> story.at(time, "crash: " + each, "for: 10ms"));
    return story;
  }

  @Test
  void clientsDoNotWaitForSlowImages() {
    RunResult run = with("slow-images", "unlimited-log", "short-log").lasting("3s").isFine();

    assertThat(run.count(Figure.HOSTS_SAVED)).isGreaterThanOrEqualTo(MACHINES.size());
    assertThat(run.latency().maxNs()).isLessThan(50 * MS);
  }

  @Tag("long")
  @Test
  void theOperatorSkipsAFatalRequestWhileAMemberIsAway() {
    var _ =
        Seeds.first(
            "the service goes on before the member is back",
            seed -> {
              RunResult run =
                  with("on-disk", "fatal-requests")
                      .asking("clients=1,think=50ms")
                      .seed(seed)
                      .at("1ms", "crash: S3")
                      .lasting("6s")
                      .isFine();
              return run.count(Figure.REQUESTS_SKIPPED) == 1
                  && IntStream.range(0, run.history().size())
                      .mapToObj(run.history()::operation)
                      .anyMatch(each ->
                          each.returnedNs() - each.invokedNs() > 1_000 * MS
                              && each.returnedNs() < 6_000 * MS);
            });
  }

  @Test
  void theDataOutlastsARestartFromFilesAndAPowerCut() {
    var _ =
        Seeds.first(
            "the servers restart from files",
            seed ->
                cutPower(with("on-disk", "restarts").seed(seed), "1s")
                        .lasting("1.2s")
                        .isFine()
                        .count(Figure.RESTARTS_FROM_FILES)
                    > 0);
  }

  @Test
  void theEdgeOfAReplacedMachineRepeatsNoReply() {
    with("on-disk").at("300ms", "disk-lost: S1").lasting("0.6s").isFine();
  }

  @Test
  void aReplacedMachineDoesNotJoinTheGroupOfAForeignDisk() {
    with("on-disk")
        .at("100ms", "partition: {from: [S2], to: [S1, S3]}", "for: 200ms")
        .at("110ms", "disk-lost: S2")
        .at("200ms", "disk-foreign: S2", "for: 50ms")
        .lasting("0.4s")
        .isFine();
  }

  @Test
  void aMemberWithABadDiskGetsItsFilesFromTheOthers() {
    var _ =
        Seeds.first(
            "an image of the member is refused",
            seed ->
                cutPower(with("bad-disk", "images", "short-log"), "900ms")
                        .seed(seed)
                        .isFine()
                        .count(Figure.IMAGES_REFUSED)
                    > 0);
  }

  /**
   * S3 has voted for the last requests, but has not heard that they are chosen. S2 comes back from
   * so far behind that it gets a snapshot, and then S1 loses the only packet log with those
   * requests.
   */
  @Test
  void aLostDiskTakesNoRequestThatAnotherMemberHasSkipped() {
    Story story =
        with("on-disk")
            .seed(361040007)
            .asking("clients=5,think=2ms")
            .at("10ms", "crash: S2", "for: 90ms")
            .at("60ms", "slow-disk: {on: S3, times: 16}")
            .at("80ms", "crash: S3");
    cutPower(story, "176ms").at("176ms", "disk-lost: S1").lasting("0.196s").isFine();
  }
}
