package io.quorate.cli;

import io.quorate.base.json.JsonText;
import io.quorate.fabric.tally.Comparison;
import io.quorate.fabric.tally.Counting;
import io.quorate.ovs.run.LiveRunDirectory;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code quorate compare}: two runs of one scenario, such as a simulated and a live one. */
@Command(
    name = "compare",
    description = {
      "Either run may be simulated or live. Without faults and with a fixed number of requests,"
          + " they should agree; docs/run/live.md explains which counters may differ and why."
    },
    footer = {
      "  ./quorate run fabrics/calm/wan-three.yaml --workload kv:askers=1,clients=1,requests=100",
      "  sudo ./quorate live run fabrics/calm/wan-three.yaml --workload"
          + " kv:askers=1,clients=1,requests=100",
      "  ./quorate compare runs/wan-three-calm-1 runs/live-wan-three-calm"
    })
final class CompareVerb implements Callable<Integer> {

  private static final String NO_COUNTS =
      "not compared   the counts of flows, since the fast path sends other frames; for them, run"
          + " with --no-fast-path\n";

  private final Console console;

  @Parameters(index = "0", paramLabel = "RUN", description = "Directory of the first run.")
  private Path run = Path.of("");

  @Parameters(index = "1", paramLabel = "RUN", description = "Directory of the second run.")
  private Path other = Path.of("");

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  CompareVerb(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() {
    boolean comparesCounts =
        !LiveRunDirectory.usedFastPath(run) && !LiveRunDirectory.usedFastPath(other);
    Comparison found = Comparison.of(run, other, comparesCounts);
    if (json) {
      console.out().printJson(json(found, comparesCounts));
    } else {
      console.out().print(text(found, comparesCounts));
    }
    if (found.agrees()) {
      return ExitCode.FINE;
    }
    String version = RunVersions.of(run);
    String others = RunVersions.of(other);
    if (version.equals(others)) {
      return ExitCode.VIOLATION;
    }
    console.complain(
        ("the runs are from different versions and need not agree: %s made the first run, %s the"
                + " second")
            .formatted(version, others));
    return ExitCode.UNKNOWN;
  }

  private static String counts(Comparison found) {
    return """
    flows          %s entries that count requests; %s that count heartbeats too, %s
    not compared   %s for heartbeats only, %s for ARP and ping
    """
        .formatted(
            found.entries(Counting.REQUESTS),
            found.entries(Counting.BOTH),
            found.beatsEqual()
                ? "all compared, because the heartbeat counts are equal"
                : "not compared, because the heartbeat counts differ",
            found.entries(Counting.BEATS),
            found.entries(Counting.HOSTS));
  }

  private static String text(Comparison found, boolean comparesCounts) {
    StringBuilder text = new StringBuilder(comparesCounts ? counts(found) : NO_COUNTS);
    text.append(
        "slots          %s %s the same%n"
            .formatted(found.slots(), found.slots() == 1 ? "value" : "values"));
    found.differences().forEach(each -> text.append("DIFFERS        ").append(each).append('\n'));
    text.append("runs           ").append(found.agrees() ? "agree\n" : "DIFFER\n");
    return text.toString();
  }

  private static String json(Comparison found, boolean comparesCounts) {
    Map<String, Object> object = new LinkedHashMap<>();
    object.put("agree", found.agrees());
    object.put("counts-compared", comparesCounts);
    object.put("heartbeats-equal", found.beatsEqual());
    object.put("entries-of-requests", found.entries(Counting.REQUESTS));
    object.put("entries-of-both", found.entries(Counting.BOTH));
    object.put("entries-of-heartbeats", found.entries(Counting.BEATS));
    object.put("entries-of-hosts", found.entries(Counting.HOSTS));
    object.put("values-in-slots", found.slots());
    object.put("differences", found.differences());
    return JsonText.write(object) + "\n";
  }
}
