package io.quorate.fabric.planted;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.TestFabrics;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fault.FaultSchedule;
import io.quorate.fabric.report.Report;
import io.quorate.fabric.run.Outputs;
import io.quorate.fabric.run.Progress;
import io.quorate.fabric.run.Run;
import io.quorate.fabric.run.RunResult;
import io.quorate.fabric.run.Scenario;
import io.quorate.fabric.run.SimulatedReport;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * A run without faults, in which all servers falsify their replies alike. Takes the workload, a
 * word of the requests, a pattern for a part of their replies, and the replacement of that part.
 * Gives the run's outcome, the number of falsified replies, and the summary.
 */
public final class FalsifyingTrial implements BiFunction<List<String>, Long, List<String>> {

  private static final String CALL = FalsifyingTrial.class.getName() + ".falsified";

  /** Passes the reply of every built-in server through {@link #falsified}. */
  static final PlantedBug PATCH =
      PlantedBug.named("falsified-replies", "All servers falsify a field alike.")
          .in(
              "fabric/server/KeyValueService",
              "public byte @Nullable [] answer(byte[] request) {",
              wrapper())
          .in(
              "fabric/server/MemcachedService",
              "public byte @Nullable [] answer(byte[] request) {",
              wrapper())
          .in(
              "fabric/server/DnsZone",
              "public byte @Nullable [] answer(byte[] request) {",
              wrapper())
          .in("fabric/server/RedisService", "public byte[] answer(byte[] request) {", wrapper());

  private static final long DURATION_NS = 250_000_000;
  private static final AtomicReference<List<String>> RULE = new AtomicReference<>(List.of());
  private static final AtomicInteger FALSIFIED = new AtomicInteger();

  private static String wrapper() {
    return "public byte[] answer(byte[] request) { return "
        + CALL
        + "(request, honest(request)); }"
        + " private byte[] honest(byte[] request) {";
  }

  /** DNS messages are matched as hexadecimal text. */
  public static byte @Nullable [] falsified(byte[] request, byte @Nullable [] reply) {
    List<String> rule = Objects.requireNonNull(RULE.get());
    if (reply == null || !new String(request, ISO_8859_1).contains(rule.get(1))) {
      return reply;
    }
    boolean isBinary = rule.getFirst().startsWith("dns");
    String honest = isBinary ? HexFormat.of().formatHex(reply) : new String(reply, ISO_8859_1);
    String text = honest.replaceFirst("(?s)" + rule.get(2), rule.get(3).replace("~", "\r\n"));
    FALSIFIED.addAndGet(text.equals(honest) ? 0 : 1);
    return isBinary ? HexFormat.of().parseHex(text) : text.getBytes(ISO_8859_1);
  }

  @Override
  public List<String> apply(List<String> rule, Long seed) {
    RULE.set(rule);
    FALSIFIED.set(0);
    Workload workload = Workload.parse(rule.getFirst());
    Scenario scenario =
        new Scenario(
            TestFabrics.shipped("wan-three"),
            workload,
            FaultSchedule.NONE,
            seed,
            DURATION_NS,
            workload.protocol());
    RunResult result = Run.execute(scenario, Outputs.NONE, Progress.NONE, Budget.unlimitedTime());
    if (!Boolean.getBoolean("quorate.short") && result.verdict() instanceof Verdict.Invalid wrong) {
      OneVerdict.require(scenario, wrong);
    }
    Report report = SimulatedReport.of(scenario, result);
    return List.of(report.outcome().name(), FALSIFIED.toString(), report.text());
  }
}
