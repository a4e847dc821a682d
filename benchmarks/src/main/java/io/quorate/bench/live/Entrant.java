package io.quorate.bench.live;

import io.quorate.ovs.switchprocess.FastPathStatus;
import io.quorate.ovs.topology.Wait;

/**
 * A service with its clients. Its fabric is paused except while it is measured.
 *
 * @param usesGroup false if the fabric only forwards
 */
record Entrant(String title, Testbed testbed, LoadGenerator clients, boolean usesGroup) {

  private static final long WARM_UP_MS_MAX = Long.getLong("bench.warm-up.ms", 60_000);
  private static final long MEASURE_MS = Long.getLong("bench.ms", 700);
  private static final long SETTLE_MS = 200;
  private static final long DRAIN_MS = 30;
  private static final long TIMEOUT_NS = 500_000_000;

  /** A service is warm once its compilers take less than this part of a core for a second. */
  private static final double COMPILING_MAX = 0.05;

  /** So many clients, each with one request in flight, whose thread sleeps or polls. */
  record Clients(int count, boolean poll) {
    static final Clients ONE = new Clients(1, false);
    static final Clients ONE_POLLING = new Clients(1, true);
    static final Clients MANY = new Clients(64, false);

    @Override
    public String toString() {
      return count + (poll ? ", polling" : "");
    }
  }

  /**
   * One interval under load.
   *
   * @param busy the machine and the fabric
   * @param clients how many processors the clients' thread kept busy; most forwarding, and much of
   *     the fast path, happens in its system calls
   */
  record Reading(
      double perSecond,
      double p50Us,
      double meanUs,
      double p99Us,
      ProcessorUse.Busy busy,
      double clients) {

    /** The processor time of an answer, if so many processors were busy. */
    double usOf(double processors) {
      return 1e6 * processors / perSecond;
    }
  }

  /** Loads the service with many clients, one, and many again, each until it is warm. */
  void warmUp() {
    long endNs = System.nanoTime() + WARM_UP_MS_MAX * 1_000_000;
    for (Clients load : new Clients[] {Clients.MANY, Clients.ONE, Clients.MANY}) {
      begin(load);
      while (isCompiling()) {
        if (System.nanoTime() - endNs > 0) {
          System.err.println(title + " is still compiling, so it may be faster than measured");
          break;
        }
      }
    }
    pause();
  }

  private boolean isCompiling() {
    long beforeNs = ProcessorUse.ofCompilers(testbed.live);
    Wait.sleep(1_000);
    return ProcessorUse.ofCompilers(testbed.live) - beforeNs > COMPILING_MAX * 1e9;
  }

  Reading measure(Clients load) {
    begin(load);
    ProcessorUse use = ProcessorUse.of(testbed.live);
    var _ = clients.figures();
    Wait.sleep(MEASURE_MS);
    LoadGenerator.Figures seen = clients.figures();
    ProcessorUse.Busy busy = use.busy();
    if (usesGroup && !testbed.areHostsInStep()) {
      throw new IllegalStateException(title + " has lost a host: " + testbed.statuses());
    }
    pause();
    return new Reading(
        seen.answered() * 1e9 / seen.ns(),
        seen.latencies().getValueAtPercentile(50) / 1e3,
        seen.latencies().getMean() / 1e3,
        seen.latencies().getValueAtPercentile(99) / 1e3,
        busy,
        (double) seen.cpuNs() / seen.ns());
  }

  /** The part of the requests that the kernel orders during one interval. */
  double kernelShare(Clients load) {
    begin(load);
    FastPathStatus before = testbed.fastPath();
    Wait.sleep(MEASURE_MS);
    FastPathStatus after = testbed.fastPath();
    pause();
    return (double) (after.ordered() - before.ordered()) / (after.requests() - before.requests());
  }

  private void begin(Clients load) {
    testbed.resume();
    testbed.awaitLed();
    Wait.until("a host stays out of step", () -> !usesGroup || testbed.areHostsInStep());
    clients.ask(new LoadGenerator.Pace(load.count(), 0, TIMEOUT_NS, load.poll()));
    clients.awaitAnswers(load.count());
    Wait.sleep(SETTLE_MS);
    var _ = clients.figures();
    clients.awaitAnswers(load.count()); // After a long stop, a fabric may stall once more.
  }

  private void pause() {
    clients.ask(LoadGenerator.Pace.NONE);
    Wait.sleep(DRAIN_MS);
    clients.disconnect(); // A long pause looks like a dead edge, which loses its connections.
    Wait.sleep(DRAIN_MS);
    testbed.pause();
  }
}
