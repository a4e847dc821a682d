package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Processor time of a fabric's processes, as the kernel counts it: in hundredths of a second. */
final class ProcessCpuTime {

  static final String SWITCH = "ovs-vswitchd";
  private static final long TICK_NS = 10_000_000;
  private static final int USER_TICKS = 11;

  private ProcessCpuTime() {}

  /**
   * Nanoseconds since each process began, with its threads and children. A shared process counts
   * once.
   */
  static Map<String, Long> by(LiveFabric live) {
    Map<String, Long> cpuBefore = new LinkedHashMap<>();
    Set<Long> seen = new HashSet<>();
    for (RunningProcess each : live.processes()) {
      if (seen.add(each.pid())) {
        Stream<Long> started =
            ProcessHandle.of(each.pid()).stream()
                .flatMap(ProcessHandle::descendants)
                .map(ProcessHandle::pid);
        cpuBefore.put(each.name(), ns(each.pid()) + started.mapToLong(ProcessCpuTime::ns).sum());
      }
    }
    return cpuBefore;
  }

  /** Nanoseconds that the compilers of the fabric's JVMs and of this one have taken. */
  static long ofCompilers(LiveFabric live) {
    return Stream.concat(
            live.processes().stream().map(RunningProcess::pid),
            Stream.of(ProcessHandle.current().pid()))
        .distinct()
        .map(pid -> Path.of("/proc", Long.toString(pid), "task"))
        .flatMap(tasks -> UncheckedIo.get(() -> FileTrees.list(tasks)).stream())
        .mapToLong(thread -> ns(thread, " Compiler"))
        .sum();
  }

  private static long ns(long pid) {
    return ns(Path.of("/proc", Long.toString(pid)), "");
  }

  /** The time of a process or thread if its name has this part, and otherwise 0. */
  private static long ns(Path task, String namePart) {
    try {
      String stat = Files.readString(task.resolve("stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      long ticks = Long.parseLong(fields[USER_TICKS]) + Long.parseLong(fields[USER_TICKS + 1]);
      return stat.contains(namePart) ? TICK_NS * ticks : 0;
    } catch (IOException ended) {
      return 0;
    }
  }

  static Map<String, Long> since(Map<String, Long> before, LiveFabric live) {
    Map<String, Long> now = by(live);
    now.replaceAll((name, ns) -> ns - before.getOrDefault(name, 0L));
    return now;
  }
}
