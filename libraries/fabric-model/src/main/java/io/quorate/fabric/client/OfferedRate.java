package io.quorate.fabric.client;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Host;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.OwnMachine;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;

/**
 * How a workload's rate is shared among the client hosts of a service. Each host that asks has an
 * equal part of the rate, of the requests and of the processes.
 *
 * @param hosts the client hosts that send requests
 */
public record OfferedRate(Workload workload, int hosts) {

  private static final int PORTS = 65_536 - ClientProcesses.FIRST_PORT;
  private static final long PLANNED_MAX = 100_000_000;

  public static OfferedRate of(Workload workload, Fabric fabric) {
    long clients = fabric.hosts().stream().filter(each -> each.role() == Host.Role.CLIENT).count();
    return new OfferedRate(workload, Math.clamp(clients, 1, workload.askers()));
  }

  /**
   * Refuses a rate that the clients of this run cannot offer.
   *
   * @throws BadFile with the reason
   */
  public static void requirePossible(
      Workload workload, int services, Application application, long durationNs) {
    if (workload.rate() == 0) {
      return;
    }
    String what = "rate=" + workload.rate();
    if (application instanceof OwnMachine) {
      throw BadFile.whole(what, "the callers of nodes wait for each result", "set think instead");
    }
    if (application instanceof RealServer server && server.script() != null) {
      throw BadFile.whole(
          what, "the requests of a file are sent one after another", "set think instead");
    }
    int clientsMax = PORTS / Math.max(1, services);
    if (workload.processesPerClient() > clientsMax) {
      throw BadFile.whole(
          what, "a host has too few ports for so many services", "add clients=" + clientsMax);
    }
    if (workload.requests() == 0 && workload.rate() * (durationNs / 1e9) > PLANNED_MAX) {
      throw BadFile.whole(
          what, "plans more than 100,000,000 requests", "lower the rate or the duration");
    }
  }

  /** The most processes that a host runs, and so the most requests that it has under way. */
  public int processesMax() {
    return workload.isOpenLoop()
        ? Math.clamp(Workload.POOL_MAX / hosts, 1, workload.processesPerClient())
        : workload.processesPerClient();
  }

  /**
   * The times at which a host plans its requests. Equal arguments give equal times.
   *
   * @param random the run's generator
   * @param host its place among the client hosts
   * @param service its place among the fabric's services
   */
  public Arrivals arrivals(SeededRandom random, int host, int service) {
    int total = workload.requests();
    long count = total == 0 ? Long.MAX_VALUE : total / hosts + (host < total % hosts ? 1 : 0);
    return new Arrivals(
        random.split("arrivals/" + host + "/" + service),
        1e9 * hosts / workload.rate(),
        host < hosts ? count : 0);
  }

  /** A Poisson process, read in order. It stores nothing, so a backlog takes no memory. */
  public static final class Arrivals {
    private final SeededRandom random;
    private final double meanGapNs;
    private long left;
    private long nextNs;

    private Arrivals(SeededRandom random, double meanGapNs, long count) {
      this.random = random;
      this.meanGapNs = meanGapNs;
      this.left = count;
      this.nextNs = gapNs();
    }

    public boolean hasNext() {
      return left > 0;
    }

    /** When the next request is planned, from the start of the host's clients. */
    public long nextNs() {
      return nextNs;
    }

    public void advance() {
      assert hasNext();
      left--;
      nextNs += gapNs();
    }

    private long gapNs() {
      return Math.round(meanGapNs * random.nextExponential());
    }
  }
}
