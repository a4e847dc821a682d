package io.quorate.bench.live;

import io.quorate.ovs.launch.FabricProcesses;
import io.quorate.ovs.port.PortKind;
import io.quorate.ovs.switchprocess.InstanceStatus;
import io.quorate.ovs.switchprocess.LaunchOptions;
import io.quorate.ovs.topology.Wait;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;

/** Repeatedly kills the leader and measures how long clients get no answer. */
final class FailoverTrial {

  /** Six clients that pause for five milliseconds, and ask again after twenty. */
  private static final LoadGenerator.Pace PACE =
      new LoadGenerator.Pace(6, 5_000_000, 20_000_000, false);

  private static final long BEFORE_MS = 300;
  private static final long AFTER_MS = 300;

  /** More answers than can be in flight at the kill, so they prove recovery. */
  private static final long ANSWERS = 30;

  private static final long BEHIND_MAX = 50;

  private final Testbed testbed;
  private final LoadGenerator clients;

  /** One for each switch, so that a leader can be killed alone. */
  private final FabricProcesses processes;

  FailoverTrial(Testbed testbed, LoadGenerator clients) {
    this.testbed = testbed;
    this.clients = clients;
    this.processes = new FabricProcesses(testbed.live, new LaunchOptions(PortKind.FFM, 1, true));
  }

  /** Formats median, p90, maximum and minimum. */
  private static String line(double[] of) {
    double[] sorted = of.clone();
    Arrays.sort(sorted);
    int n = sorted.length;
    return String.format(
        Locale.ROOT,
        "median %.0f ms, p90 %.0f, max %.0f (min %.0f)",
        sorted[n / 2],
        sorted[Math.min(n - 1, n * 9 / 10)],
        sorted[n - 1],
        sorted[0]);
  }

  /** Starts the switches, kills the leader {@code count} times and returns a summary line. */
  String run(int count) {
    double[] silence = new double[count];
    double[] worst = new double[count];
    processes.start();
    testbed.awaitLed();
    clients.ask(PACE);
    for (int i = 0; i < count; i++) {
      Wait.sleep(BEFORE_MS);
      String leader = testbed.leader();
      var _ = clients.figures();
      processes.kill(leader);
      clients.awaitAnswers(ANSWERS);
      Wait.sleep(AFTER_MS);
      LoadGenerator.Figures seen = clients.figures();
      silence[i] = seen.silence() / 1e6;
      worst[i] = seen.latencies().getMaxValue() / 1e6;
      System.err.printf(
          Locale.ROOT,
          "kill %s, of %s: %.1f ms without an answer, longest request %.1f ms, %s answers%n",
          i + 1,
          leader,
          silence[i],
          worst[i],
          seen.answered());
      processes.startSwitch(leader);
      Wait.until(leader + " has not caught up", this::isWhole);
    }
    clients.ask(LoadGenerator.Pace.NONE);
    return count
        + " kills: without an answer to anybody "
        + line(silence)
        + "; longest request "
        + line(worst);
  }

  /** True if all members answer, one leads and none lags. */
  private boolean isWhole() {
    Map<String, InstanceStatus> statuses = testbed.statuses();
    long most = statuses.values().stream().mapToLong(each -> each.nextSlot()).max().orElse(0);
    return statuses.size() == testbed.live.fabric().group().members().size()
        && statuses.values().stream().anyMatch(each -> each.leads())
        && statuses.values().stream().noneMatch(each -> each.recovering())
        && statuses.values().stream().allMatch(each -> each.nextSlot() > most - BEHIND_MAX);
  }
}
