package io.quorate.bench.live;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.ovs.topology.LiveFabric;
import io.quorate.ovs.topology.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Measures how many processors the machine, and each process of a fabric, keep busy. */
final class ProcessorUse {

  private static final long TICK_NS = 10_000_000;

  // The fields of a processor's line in /proc/stat
  private static final int IDLE = 4;
  private static final int IO_WAIT = 5;
  private static final int STOLEN = 8;

  /**
   * Numbers of processors.
   *
   * @param machine all that is not idle: also interrupts, the kernel's threads and other programs
   * @param processes the fabric's processes and their children, with their system calls
   * @param busiest the one of those processes that took most
   */
  record Busy(double machine, double processes, double busiest) {}

  private final long[] pids;
  private final long[] beforeNs;
  private final long beganNs;
  private final long machineBeforeNs;

  private ProcessorUse(long... pids) {
    this.pids = pids;
    beforeNs = Arrays.stream(pids).map(pid -> ns(pid, "")).toArray();
    beganNs = System.nanoTime();
    machineBeforeNs = machineNs();
  }

  /** Begins to measure the machine and a fabric. */
  static ProcessorUse of(LiveFabric live) {
    return new ProcessorUse(
        live.processes().stream()
            .flatMap(each -> ProcessHandle.of(each.pid()).stream())
            .flatMap(each -> Stream.concat(Stream.of(each), each.descendants()))
            .mapToLong(ProcessHandle::pid)
            .distinct()
            .toArray());
  }

  /** The averages since the beginning. */
  Busy busy() {
    double machine = (double) (machineNs() - machineBeforeNs) / (System.nanoTime() - beganNs);
    double[] each = new double[pids.length];
    Arrays.setAll(each, i -> Math.max(0, ns(pids[i], "") - beforeNs[i]));
    long wallNs = System.nanoTime() - beganNs;
    return new Busy(
        machine, Arrays.stream(each).sum() / wallNs, Arrays.stream(each).max().orElse(0) / wallNs);
  }

  /**
   * A clock that counts the time in which processors are busy, in steps of 10 ms. It subtracts the
   * idle time, which Linux measures, whereas the other times in /proc/stat are only sampled.
   */
  static long machineNs() {
    List<String> lines = UncheckedIo.get(() -> Files.readAllLines(Path.of("/proc/stat")));
    long processors = lines.stream().filter(each -> each.startsWith("cpu")).count() - 1;
    String[] all = lines.getFirst().split(" +", -1);
    long unused = Stream.of(IDLE, IO_WAIT, STOLEN).mapToLong(i -> Long.parseLong(all[i])).sum();
    return processors * System.nanoTime() - TICK_NS * unused;
  }

  /** Nanoseconds that the compilers of the fabric's JVMs and of this one have taken. */
  static long ofCompilers(LiveFabric live) {
    return Stream.concat(
            live.processes().stream().map(RunningProcess::pid),
            Stream.of(ProcessHandle.current().pid()))
        .distinct()
        .mapToLong(pid -> ns(pid, " Compiler"))
        .sum();
  }

  /** The time of those threads of a process whose names have this part. */
  private static long ns(long pid, String namePart) {
    try {
      return FileTrees.list(Path.of("/proc", Long.toString(pid), "task")).stream()
          .map(thread -> "task/" + thread.getFileName())
          .filter(each -> namePart.isEmpty() || read(pid, each, "comm").contains(namePart))
          .map(each -> read(pid, each, "schedstat").split(" ", 2)[0])
          .mapToLong(text -> text.isEmpty() ? 0 : Long.parseLong(text))
          .sum();
    } catch (IOException ended) {
      return 0;
    }
  }

  private static String read(long pid, String thread, String file) {
    return RunningProcess.read(pid, thread + "/" + file);
  }
}
