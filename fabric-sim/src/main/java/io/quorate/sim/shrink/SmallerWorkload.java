package io.quorate.sim.shrink;

import io.quorate.fabric.Host;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.run.Figure;
import io.quorate.fabric.run.Scenario;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reduces client hosts, processes and requests, and simplifies the mix of requests. */
final class SmallerWorkload {

  /** The counts to reduce, in order. */
  private static final List<String> COUNTS = List.of("askers", "clients", "requests");

  /** The simplest value of each setting of the mix. */
  private static final List<String> PLAIN =
      List.of(
          "keys=1",
          "readers=0",
          "sharing=1",
          "bytes=0",
          "deletes=0",
          "cas=0",
          "appends=0",
          "reads=0");

  private final ShrinkSearch search;

  SmallerWorkload(ShrinkSearch search) {
    this.search = search;
  }

  void run() {
    Scenario now = search.best();
    long hosts =
        now.fabric().hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).count();
    if (now.workload().askers() > hosts) {
      search.acceptIfAsReliable(with("askers", hosts));
    }
    if (now.workload().requests() == 0) {
      search.acceptIfAsReliable(
          with("requests", Math.max(1, search.result().count(Figure.OPERATIONS))));
    }
    COUNTS.forEach(this::fewer);
    for (String each : PLAIN) {
      int equals = each.indexOf('=');
      search.acceptIfAsReliable(
          with(each.substring(0, equals), Long.parseLong(each.substring(equals + 1))));
    }
  }

  /** Tries one, then bisects to within a quarter. */
  private void fewer(String setting) {
    long least = 1;
    while (least + value(setting) / 4 < value(setting) && !search.isOver()) {
      long tried = least == 1 ? 1 : (least + value(setting)) / 2;
      least = search.acceptIfAsReliable(with(setting, tried)) ? least : tried + 1;
    }
  }

  private long value(String setting) {
    return value(search.best().workload(), setting);
  }

  /** One of the workload's counts. */
  static long value(Workload workload, String setting) {
    Matcher found = pattern(setting).matcher(workload.toString());
    return found.find() ? Long.parseLong(found.group(1)) : 0;
  }

  private Scenario with(String setting, long value) {
    return search.best().with(with(search.best().workload(), setting, value));
  }

  /** The workload with another value for one of its counts. */
  static Workload with(Workload workload, String setting, long value) {
    return Workload.parse(
        pattern(setting).matcher(workload.toString()).replaceFirst(setting + "=" + value));
  }

  /** Without think times, which are random, clients send at the same moments with every seed. */
  static Workload withoutPauses(Workload workload) {
    return Workload.parse(workload.toString().replaceFirst("think=[^,]*", "think=0ms"));
  }

  private static Pattern pattern(String setting) {
    return Pattern.compile("\\b" + setting + "=(\\d+)\\b");
  }
}
