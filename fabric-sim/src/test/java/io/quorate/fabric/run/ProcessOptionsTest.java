package io.quorate.fabric.run;

import static io.quorate.fabric.run.Story.scenario;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.sim.SwitchNode;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class ProcessOptionsTest {

  private static final long RUN_NS = 60_000_000;

  /** Requests gather while the leader is paused, and are proposed in one turn. */
  private static Story withAPause(long seed) {
    return scenario("wan-three-volatile").seed(seed).at("20ms", "pause: S1", "for: 10ms");
  }

  private static RunContext run(Story story) {
    RunContext run = new RunContext(story.scenario(), Outputs.NONE);
    run.start();
    run.simulator.runUntil(RUN_NS);
    assertThat(run.violations).isEmpty();
    assertThat(run.counts().answered()).isPositive();
    return run;
  }

  private static long sum(RunContext run, ToLongFunction<SwitchNode> count) {
    return run.fabric.switches().values().stream().mapToLong(count).sum();
  }

  private static List<Boolean> havePrograms(RunContext run) {
    return run.fabric.members(0).stream().map(each -> each.fastPathCounts().frames() > 0).toList();
  }

  @Test
  void anEvenSeedSharesFrames() {
    assertThat(sum(run(withAPause(8)), SwitchNode::framesSaved)).isPositive();
  }

  @Test
  void theDefaultSeedHasAFrameForEachMessage() {
    assertThat(sum(run(withAPause(1)), SwitchNode::framesSaved)).isZero();
  }

  @Test
  void aRunWithoutFaultsIsPlainWhateverItsSeed() {
    RunContext run = run(scenario("wan-three-volatile").seed(6));

    assertThat(sum(run, SwitchNode::framesSaved)).isZero();
    assertThat(havePrograms(run)).containsOnly(false);
  }

  @Test
  void withAKeyDamagedMessagesAreRefusedByTheirCode() {
    RunContext run = run(withAPause(7).at("30ms", "corruption: {link: S1-S2, probability: 50%}"));

    assertThat(sum(run, SwitchNode::framesRefused)).isPositive();
    assertThat(havePrograms(run)).containsOnly(false);
  }

  @Test
  void someGroupsMixMembersWithAndWithoutTheProgram() {
    assertThat(
            LongStream.iterate(3, seed -> seed + 8)
                .limit(8)
                .mapToObj(seed -> havePrograms(run(withAPause(seed))))
                .anyMatch(each -> each.contains(true) && each.contains(false)))
        .isTrue();
  }
}
