package io.quorate.bench.sim;

import io.quorate.bench.Samples;
import java.util.List;

/**
 * A campaign with two jobs on two cores, beside the same seeds with one job on one core, by the
 * clock. The scenarios and checks are those of {@code quorate soak wan-three}, and each campaign
 * has new seeds. Unlike the command's, the JVM is warm. It needs {@code taskset} and an idle
 * machine.
 *
 * <p>Argument: the rounds. {@code -Dbench.seeds} sets the size of a campaign, and {@code
 * -Dbench.warmup} counts the campaigns before the first round.
 */
public final class CampaignSpeedup {

  private static final int SEEDS = Integer.getInteger("bench.seeds", 128);
  private static final int WARM_UP_CAMPAIGNS = Integer.getInteger("bench.warmup", 2);

  /** Those of the next campaign begin here. */
  private int firstSeed;

  private CampaignSpeedup() {}

  public static void main(String[] args) {
    new CampaignSpeedup().measure(args[0]);
  }

  private void measure(String rounds) {
    Samples samples = new Samples();
    try (WorkerProcess one = onCores("0");
        WorkerProcess two = onCores("0,1")) {
      for (int i = 0; i < WARM_UP_CAMPAIGNS; i++) {
        campaign(one, 1);
        campaign(two, 2);
        firstSeed += SEEDS;
      }
      Samples.repeat(
          rounds,
          () -> {
            samples.add("one", campaign(one, 1));
            samples.add("two", campaign(two, 2));
            firstSeed += SEEDS;
          });
    }
    samples.print(
        2,
        "cores",
        "seeds a second",
        "cores busy",
        "processor ms a seed",
        "collecting, %",
        "compiling, %");
    System.out.println(
        "two cores / one: " + samples.series("two", 0).over(samples.series("one", 0)).text(2));
  }

  private static WorkerProcess onCores(String cores) {
    return new WorkerProcess(WorkerProcess.THIS_CHECKOUT, List.of("taskset", "-c", cores));
  }

  private double[] campaign(WorkerProcess worker, int jobs) {
    long[] ms =
        worker.measure(
            "campaign wan-three " + firstSeed + " " + (firstSeed + SEEDS - 1) + " " + jobs);
    double elapsedMs = (double) ms[0];
    return new double[] {
      1e3 * SEEDS / elapsedMs,
      ms[1] / elapsedMs,
      (double) ms[1] / SEEDS,
      100 * ms[2] / elapsedMs,
      100 * ms[3] / elapsedMs
    };
  }
}
