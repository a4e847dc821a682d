package io.quorate.fabric.report;

import io.quorate.fabric.Costs;
import io.quorate.fabric.DiskModel;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.PaxosGroup;
import io.quorate.fabric.Reads;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.Service;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.app.ProvidedStore;
import io.quorate.fabric.app.RealServer;
import io.quorate.fabric.app.Workload;
import io.quorate.fabric.fastpath.FastPathChoice;
import io.quorate.fabric.switchprogram.ProtocolCode;
import io.quorate.spi.Feature;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The table of what a run ignores. A setting is named if it differs from its default and has no
 * effect. What a reader or a command refuses needs no row.
 *
 * @param workload null if no built-in clients run
 */
public record IgnoredSettings(
    Driver driver,
    Fabric fabric,
    @Nullable Workload workload,
    Application application,
    Set<Circumstance> circumstances) {

  private static final List<String> OF_WRITES =
      List.of("puts", "appends", "cas", "deletes", "bytes");
  private static final int LINKS_LISTED = 3;
  private static final long COUNTERS_NS_DEFAULT = 10_000_000_000L;

  /** Has the defaults of all keys. */
  private static final Fabric USUAL =
      Fabric.builder("usual")
          .switches("S")
          .clients("S", "c")
          .serviceHosts("S", "h")
          .group("S")
          .build();

  /** What runs the fabric. */
  public enum Driver {
    SIMULATOR,
    SIMULATED_NODES,
    LIVE_RUN,
    LIVE_UP,
    ATTACHED
  }

  /** What else decides, mostly options that were given. */
  public enum Circumstance {
    /** A campaign may have drawn the workload's and the group's settings. */
    MAY_BE_DRAWN,
    DIRECT_LINKS,
    DETERMINISTIC,
    STEP_TIMEOUT,
    NO_SKIP,
    NO_FAST_PATH,
    NO_RECORD,
    RAW_PORT
  }

  /** Ignores the {@code names} if it {@code applies}. */
  private record Row(boolean applies, String why, List<String> names) {}

  /** The line {@code ignored}. The JSON's list is there even if it is empty. */
  public Line line() {
    return line(List.of());
  }

  /** The same for a live fabric that has not emulated the short links with these names. */
  public Line line(List<String> shortLinks) {
    Set<String> all = new LinkedHashSet<>();
    List<String> texts = new ArrayList<>();
    for (Row row :
        Stream.of(List.of(ofShort(shortLinks)), ofFile(), ofGroups(), ofWorkload(), ofOptions())
            .flatMap(List::stream)
            .toList()) {
      List<String> names = row.names.stream().filter(name -> row.applies && all.add(name)).toList();
      if (!names.isEmpty()) {
        texts.add(String.join(", ", names) + ": " + row.why);
      }
    }
    return Line.each(Label.IGNORED, texts.isEmpty() ? texts : List.of(String.join("; ", texts)))
        .with("ignored", List.copyOf(all));
  }

  /** The latency is named even if it is the default, since a simulated run has it. */
  private Row ofShort(List<String> names) {
    List<Link> links = fabric.links().stream().filter(e -> names.contains(e.name())).toList();
    List<String> keys = changedOn(links, List.of("latency"));
    String listed = String.join(", ", names.subList(0, Math.min(names.size(), LINKS_LISTED)));
    String more =
        names.size() > LINKS_LISTED ? " and " + (names.size() - LINKS_LISTED) + " more" : "";
    return new Row(
        true,
        "links of at most 50us are direct without `--links emulated` (" + listed + more + ")",
        keys);
  }

  private List<Row> ofFile() {
    boolean hasCosts = !fabric.costs().equals(Costs.NONE);
    List<String> controller =
        named("controller.latency", !fabric.controllerLatency().equals(USUAL.controllerLatency()));
    Sampling sampling = fabric.sampling();
    return List.of(
        new Row(
            has(Circumstance.DIRECT_LINKS),
            "the links are direct",
            changedOn(fabric.links(), List.of())),
        new Row(
            isLive(),
            "a live fabric takes the time that it really needs",
            concat(named("cost", hasCosts), controller)),
        new Row(isLive(), "live members use this machine's disk", changedInGroups("disk")),
        new Row(
            driver == Driver.SIMULATED_NODES,
            "simulated nodes take no time",
            named("cost", hasCosts)),
        new Row(
            driver == Driver.SIMULATOR && fabric.pipeline() == null && !fabric.hasNetwork(),
            "the fabric has no apps for a controller",
            controller),
        new Row(
            isLive(),
            "only the simulator samples counters",
            named(
                "sampling.counters",
                sampling != null
                    && sampling.countersNs() != COUNTERS_NS_DEFAULT
                    && sampling.countersNs() != 0)),
        new Row(
            !isLive(),
            "simulated samples always have raw headers",
            named(
                "sampling.flows.copy",
                sampling != null
                    && sampling.flows().stream()
                        .anyMatch(each -> Boolean.FALSE.equals(each.copy())))),
        new Row(
            driver == Driver.LIVE_UP,
            "only a run sends samples",
            named("sampling.collector", sampling != null && sampling.collector() != null)));
  }

  private List<Row> ofGroups() {
    boolean isWritten = !has(Circumstance.MAY_BE_DRAWN) && fabric.hasPaxos();
    return List.of(
        new Row(
            isWritten && fabric.ownProtocol() != null,
            "your protocol has its own settings",
            changedInGroups("heartbeat", "retransmit", "batch", "sessions", "backup", "phase2")),
        new Row(
            fabric.ownProtocol() == null,
            "only a protocol of your own reads them",
            changedInGroups("settings")),
        new Row(
            isWritten && application != Protocol.KEY_VALUE,
            "only the reads of the built-in kv service can do without a slot",
            named("READS", ProtocolCode.features(fabric).contains(Feature.READS))),
        new Row(
            isWritten && !application.hasQuestions(),
            "the service has no requests that only read",
            changedInGroups("reads")));
  }

  private List<Row> ofWorkload() {
    if (workload == null || workload.listed() != null || has(Circumstance.MAY_BE_DRAWN)) {
      return List.of();
    }
    Set<String> set = changedIn(workload);
    Function<List<String>, List<String>> among =
        names -> names.stream().filter(set::contains).map(name -> "workload." + name).toList();
    List<String> mix = concat(List.of("reads", "readers"), OF_WRITES);
    Application spoken = RealServer.spokenBy(application);
    boolean hasScript = application instanceof RealServer real && real.script() != null;
    boolean hasClients =
        fabric.hasPaxos() && fabric.service().machine() != Service.Machine.CONTROLLER;
    return List.of(
        new Row(
            !hasClients, "the fabric has no clients of a service", among.apply(List.copyOf(set))),
        new Row(
            fabric.services().stream()
                .allMatch(each -> each.service().delivery() == Service.Delivery.PACKETS),
            "only the clients of a state machine have sessions",
            among.apply(List.of("sharing"))),
        new Row(
            application.hasStreams() && !hasScript,
            "clients on TCP never retry",
            among.apply(List.of("timeout", "timeout-max"))),
        new Row(spoken == Protocol.DNS, "DNS clients only ask for names", among.apply(mix)),
        new Row(
            spoken instanceof ProvidedStore,
            "the store's clients have their own mix of writes",
            among.apply(OF_WRITES)),
        new Row(
            !(spoken instanceof Protocol || spoken instanceof ProvidedStore),
            "the requests come from your service or your file",
            among.apply(concat(List.of("keys"), mix))),
        new Row(workload.readPercent() == 100, "all requests are reads", among.apply(OF_WRITES)));
  }

  private List<Row> ofOptions() {
    List<FastPathChoice> choices =
        fabric.perService().stream()
            .map(each ->
                FastPathChoice.of(
                    each,
                    each.group().leader(),
                    has(Circumstance.DETERMINISTIC),
                    driver == Driver.ATTACHED))
            .toList();
    String why =
        choices.isEmpty() ? "a plain network has no members" : choices.getFirst().obstacle();
    List<String> noFastPath = named("--no-fast-path", has(Circumstance.NO_FAST_PATH));
    return List.of(
        new Row(
            !has(Circumstance.DETERMINISTIC),
            "the servers are not in deterministic mode",
            concat(
                named("--step-timeout", has(Circumstance.STEP_TIMEOUT)),
                named("--no-skip", has(Circumstance.NO_SKIP)))),
        new Row(
            !fabric.hasPaxos(),
            "a plain network has no members",
            concat(
                named("--no-record", has(Circumstance.NO_RECORD)),
                named("--raw-port", has(Circumstance.RAW_PORT)))),
        new Row(
            choices.stream().noneMatch(FastPathChoice::isLoaded),
            "there is no fast path; " + why,
            noFastPath));
  }

  private boolean isLive() {
    return driver != Driver.SIMULATOR && driver != Driver.SIMULATED_NODES;
  }

  private boolean has(Circumstance circumstance) {
    return circumstances.contains(circumstance);
  }

  /** The keys that these links have changed, and those that are {@code always} named. */
  private List<String> changedOn(List<Link> links, List<String> always) {
    Set<Link> ofSwitches = new LinkedHashSet<>(fabric.switchLinks());
    return links.stream()
        .flatMap(link ->
            concat(always, link.changedKeys(!ofSwitches.contains(link))).stream()
                .map(key -> (ofSwitches.contains(link) ? "links." : "hosts.") + key))
        .distinct()
        .toList();
  }

  private List<String> changedInGroups(String... keys) {
    return Stream.of(keys)
        .filter(key -> fabric.services().stream().anyMatch(each -> isChanged(key, each.group())))
        .map(key -> "paxos." + key)
        .toList();
  }

  private static boolean isChanged(String key, PaxosGroup group) {
    PaxosGroup usual = USUAL.group();
    return switch (key) {
      case "disk" -> !group.disk().equals(DiskModel.DEFAULT);
      case "settings" -> !group.protocol().settings().isEmpty();
      case "heartbeat" -> group.heartbeatTicks() != usual.heartbeatTicks();
      case "retransmit" -> group.retransmitTicks() != usual.retransmitTicks();
      case "batch" -> group.limits().batchValues() != usual.limits().batchValues();
      case "sessions" -> group.limits().sessionsMax() != usual.limits().sessionsMax();
      case "backup" -> !group.backup().isEmpty();
      case "phase2" -> group.quorums().phase2() != group.acceptors().size() / 2 + 1;
      case "reads" -> group.reads().path() != Reads.Path.LOG;
      default -> throw new IllegalArgumentException(key);
    };
  }

  /** The defaults of some settings depend on the rate and on the timeout. */
  private static Set<String> changedIn(Workload workload) {
    List<String> usual =
        settings(Workload.parse(workload.rate() > 0 ? "kv:rate=" + workload.rate() : "kv"));
    Set<String> changed = new LinkedHashSet<>();
    settings(workload).stream()
        .filter(each -> !usual.contains(each) || each.startsWith("rate="))
        .forEach(each -> changed.add(each.substring(0, each.indexOf('='))));
    if (changed.contains("timeout")) {
      changed.remove("timeout-max");
    }
    return changed;
  }

  private static List<String> settings(Workload workload) {
    String text = workload.toString();
    return List.of(text.substring(text.indexOf(':') + 1).split(",", -1));
  }

  private static List<String> named(String name, boolean isSet) {
    return isSet ? List.of(name) : List.of();
  }

  private static List<String> concat(List<String> one, List<String> other) {
    return Stream.concat(one.stream(), other.stream()).toList();
  }
}
