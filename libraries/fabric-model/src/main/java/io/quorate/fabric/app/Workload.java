package io.quorate.fabric.app;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import io.quorate.fabric.Fabric;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The load that clients generate. Its text form is {@code kv:clients=2,keys=5,reads=50}; omitted
 * settings have defaults.
 *
 * @param protocol the name before the colon. With state-machine delivery, clients use the native
 *     protocol instead
 * @param processesPerClient {@code clients}: processes per client host, each with one outstanding
 *     request, 1..1000. With a rate, the most that a host may start, 1..4096
 * @param keys {@code keys}: distinct keys, 1..100000
 * @param readPercent {@code reads}: percentage of reads, 0..100
 * @param readers {@code readers}: the first n client hosts only read, 0..4096
 * @param askers {@code askers}: only the first n client hosts send requests, 1..4096
 * @param requests {@code requests}: requests per process, up to 1000000; 0 for no limit. With a
 *     rate, the requests of all clients of a service
 * @param puts {@code puts}: weight of puts among the writes, 0..1000
 * @param appends {@code appends}: weight of appends
 * @param compares {@code cas}: weight of compare-and-set
 * @param deletes {@code deletes}: weight of deletes; one of the four weights must be positive
 *     unless all requests are reads
 * @param thinkNs {@code think}: mean pause between a reply and the next request, uniform between 0
 *     and twice the mean; 0 with a rate
 * @param rate {@code rate}: requests a second that all clients of a service offer; 0 for a closed
 *     loop
 * @param timeoutNs {@code timeout}: time until the first retry; doubles with each retry
 * @param timeoutMaxNs {@code timeout-max}: maximum time between retries
 * @param sharing {@code sharing}: processes of a host per native session, and thus requests in
 *     flight per session, 1..32
 * @param valueBytes {@code bytes}: minimum length of written values, 0..1000; with memcached, up to
 *     60000, and with redis up to 16777216
 * @param listed the only requests that clients send; null to generate them from the settings. The
 *     text form omits them
 */
public record Workload(
    Protocol protocol,
    int processesPerClient,
    int keys,
    int readPercent,
    int readers,
    int askers,
    int requests,
    int puts,
    int appends,
    int compares,
    int deletes,
    long thinkNs,
    int rate,
    long timeoutNs,
    long timeoutMaxNs,
    int sharing,
    int valueBytes,
    @Nullable List<ListedRequest> listed) {

  public static final Workload DEFAULT =
      new Workload(
          Protocol.KEY_VALUE,
          2,
          5,
          50,
          0,
          Fabric.HOSTS_MAX,
          0,
          5,
          1,
          3,
          1,
          1_000_000,
          0,
          20_000_000,
          160_000_000,
          1,
          0,
          null);

  /** With a rate, the most processes of a service. A {@code kv} server remembers no more. */
  public static final int POOL_MAX = 4_096;

  private static final int RATE_MAX = 10_000_000;

  static final long TIME_NS_MAX = 3_600_000_000_000L;

  /** Half of a session's deduplication window. */
  private static final int SHARING_MAX = 32;

  public Workload {
    listed = listed == null ? null : List.copyOf(listed);
    require(processesPerClient, 1, rate > 0 ? POOL_MAX : 1_000, "clients");
    require(keys, 1, 100_000, "keys");
    require(readPercent, 0, 100, "reads");
    require(readers, 0, Fabric.HOSTS_MAX, "readers");
    require(askers, 1, Fabric.HOSTS_MAX, "askers");
    require(requests, 0, 1_000_000, "requests");
    require(puts, 0, 1_000, "puts");
    require(appends, 0, 1_000, "appends");
    require(compares, 0, 1_000, "cas");
    require(deletes, 0, 1_000, "deletes");
    if (readPercent < 100 && puts + appends + compares + deletes == 0) {
      throw new IllegalArgumentException(
          "puts, appends, cas and deletes are all 0, but reads is not 100");
    }
    require(rate, 0, RATE_MAX, "rate");
    requireTime(thinkNs, 0, "think");
    if (rate > 0 && thinkNs > 0) {
      throw new IllegalArgumentException("a workload has a rate or a pause, and not both");
    }
    requireTime(timeoutNs, 1, "timeout");
    requireTime(timeoutMaxNs, timeoutNs, "timeout-max");
    require(sharing, 1, SHARING_MAX, "sharing");
    require(valueBytes, 0, protocol.valueBytesMax(), "bytes");
  }

  /** True if clients send at the rate. Listed requests have their own times instead. */
  public boolean isOpenLoop() {
    return rate > 0 && listed == null;
  }

  /** Returns a copy with the same request mix but different concurrency and timing. */
  public Workload withPace(
      int processes, int reading, int keyCount, long think, long timeout, long timeoutMax) {
    Map<String, Long> settings = settings();
    settings.put("clients", (long) processes);
    settings.put("readers", (long) reading);
    settings.put("keys", (long) keyCount);
    settings.remove("rate");
    settings.put("think", think);
    settings.put("timeout", timeout);
    settings.put("timeout-max", timeoutMax);
    return of(protocol, settings, listed);
  }

  /** Returns a copy with this many processes on each client host. */
  public Workload withProcesses(int processes) {
    Map<String, Long> settings = settings();
    settings.put("clients", (long) processes);
    return of(protocol, settings, listed);
  }

  /** Returns a copy with this many processes per session. */
  public Workload withSharing(int processes) {
    Map<String, Long> settings = settings();
    settings.put("sharing", (long) processes);
    return of(protocol, settings, listed);
  }

  /** Returns a copy with this minimum value length and no appends. */
  public Workload withLongValues(int bytes) {
    Map<String, Long> settings = settings();
    settings.put("appends", 0L);
    settings.put("bytes", (long) bytes);
    return of(protocol, settings, listed);
  }

  /** Returns a copy with the same settings in another protocol. */
  public Workload withProtocol(Protocol other) {
    return of(other, settings(), listed);
  }

  /** Returns a copy whose clients send exactly these requests. */
  public Workload listing(List<ListedRequest> list) {
    return of(protocol, settings(), list);
  }

  private static void require(long value, long min, long max, String setting) {
    if (value < min || value > max) {
      throw new IllegalArgumentException(
          setting + " is out of range; write a value from " + min + " to " + max);
    }
  }

  private static void requireTime(long ns, long minNs, String setting) {
    if (ns < minNs || ns > TIME_NS_MAX) {
      throw new IllegalArgumentException(
          setting + " is out of range; write a value from " + Units.times(minNs, TIME_NS_MAX));
    }
  }

  /**
   * Parses a workload.
   *
   * @param text {@code kv}, {@code kv:setting=value,…}, or the same with another protocol
   * @throws BadFile if the text is invalid
   */
  public static Workload parse(String text) {
    return WorkloadParser.parse(text);
  }

  static Workload of(
      Protocol protocol, Map<String, Long> settings, @Nullable List<ListedRequest> listed) {
    Long rate = settings.get("rate");
    if (rate != null) {
      require(rate, 1, RATE_MAX, "rate");
    }
    return new Workload(
        protocol,
        count(settings, "clients"),
        count(settings, "keys"),
        count(settings, "reads"),
        count(settings, "readers"),
        count(settings, "askers"),
        count(settings, "requests"),
        count(settings, "puts"),
        count(settings, "appends"),
        count(settings, "cas"),
        count(settings, "deletes"),
        rate == null ? settings.getOrDefault("think", 0L) : 0,
        count(settings, "rate"),
        settings.getOrDefault("timeout", 0L),
        settings.getOrDefault("timeout-max", 0L),
        count(settings, "sharing"),
        count(settings, "bytes"),
        listed);
  }

  private static int count(Map<String, Long> settings, String name) {
    // A clamped value still fails the range check.
    return (int) Math.min(Integer.MAX_VALUE, settings.getOrDefault(name, 0L));
  }

  Map<String, Long> settings() {
    Map<String, Long> settings = new LinkedHashMap<>();
    settings.put("clients", (long) processesPerClient);
    settings.put("keys", (long) keys);
    settings.put("reads", (long) readPercent);
    settings.put("readers", (long) readers);
    settings.put("askers", (long) askers);
    settings.put("requests", (long) requests);
    settings.put("puts", (long) puts);
    settings.put("appends", (long) appends);
    settings.put("cas", (long) compares);
    settings.put("deletes", (long) deletes);
    settings.put(rate == 0 ? "think" : "rate", rate == 0 ? thinkNs : rate);
    settings.put("timeout", timeoutNs);
    settings.put("timeout-max", timeoutMaxNs);
    settings.put("sharing", (long) sharing);
    settings.put("bytes", (long) valueBytes);
    return settings;
  }

  /** The text that {@link #parse} reads as this workload, every setting written out. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder(protocol.text());
    char separator = ':';
    for (Map.Entry<String, Long> setting : settings().entrySet()) {
      long value = setting.getValue();
      text.append(separator).append(setting.getKey()).append('=');
      text.append(
          WorkloadParser.isTime(setting.getKey()) ? Units.time(value) : Long.toString(value));
      separator = ',';
    }
    return text.toString();
  }
}
