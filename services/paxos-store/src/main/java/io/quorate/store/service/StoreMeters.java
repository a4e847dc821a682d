package io.quorate.store.service;

import com.google.protobuf.Descriptors.MethodDescriptor;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.quorate.node.GroupStatus;
import io.quorate.node.Node;
import io.quorate.store.http.HttpServer;
import io.quorate.store.keys.KeyRange;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.status.Code;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member's meters, beside those of its node. Where etcd has a meter with the same meaning, the
 * name is etcd's, so that dashboards and alerts keep working. Not thread-safe.
 */
public final class StoreMeters {

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Backend backend;
  private final CallCounts calls;
  private final AlertMeters alerts;
  private final Set<Tags> registered = new HashSet<>();

  public StoreMeters(Node node, Backend backend, CallCounts calls, HttpServer server) {
    this.backend = backend;
    this.calls = calls;
    this.alerts = new AlertMeters(node, registry, calls);
    node.bindTo(registry);
    new JvmMemoryMetrics().bindTo(registry);
    addLeader();
    addKeys();
    gauge("quorate.store.connections", "Open connections of clients", server::connections);
    gauge("quorate.store.clients.bytes", "The memory that clients take", server::memoryBytes);
    FunctionCounter.builder("quorate.store.clients.dropped", server, HttpServer::dropped)
        .description("Connections and requests that were refused or dropped at a limit")
        .register(registry);
    FunctionCounter.builder("etcd.server.proposals.failed", backend, Backend::failedCommands)
        .description("Commands that were refused by the log, or got no answer from it")
        .register(registry);
    gauge(
        "quorate.store.alarms", "Active alarms", () -> backend.machine().cluster().alarms().size());
  }

  private void addLeader() {
    gauge("etcd.server.has.leader", "1 if a leader is known", () -> backend.hasLeader() ? 1 : 0);
    gauge(
        "etcd.server.is.leader",
        "1 if this member leads",
        () -> backend.group().status().isLeader() ? 1 : 0);
    gauge(
        "etcd.server.is.learner",
        "1 if this member does not vote",
        () ->
            backend.group().status().learners().contains(backend.group().status().self()) ? 1 : 0);
    FunctionCounter changes = registry.get("quorate.leader.changes").functionCounter();
    FunctionCounter.builder("etcd.server.leader.changes.seen", changes, FunctionCounter::count)
        .description("New leaders that this member has seen")
        .register(registry);
  }

  private void addKeys() {
    ofKeys(
        "quorate.store.keys", "Keys that exist", keys -> keys.count(KeyRange.ALL, keys.revision()));
    ofKeys("etcd.debugging.mvcc.current.revision", "The applied revision", Keyspace::revision);
    ofKeys(
        "etcd.debugging.mvcc.compact.revision",
        "The revision of the last compaction",
        keys -> Math.max(0, keys.compacted()));
    for (String size : List.of("size", "size.in.use")) {
      ofKeys(
          "etcd.mvcc.db.total." + size + ".in.bytes",
          "The memory of keys and their history",
          Keyspace::bytes);
    }
    gauge(
        "etcd.server.quota.backend.bytes",
        "The memory at which puts fail",
        () -> backend.limits().memoryBytes());
  }

  private void ofKeys(String name, String description, ToLongFunction<Keyspace> value) {
    gauge(name, description, () -> value.applyAsLong(backend.machine().keys()));
  }

  private void gauge(String name, String description, DoubleSupplier value) {
    Gauge.builder(name, value::getAsDouble).description(description).register(registry);
  }

  String scrape() {
    calls.byMethod().forEach(this::addCalls);
    GroupStatus status = backend.group().status();
    return registry.scrape()
        + alerts.scrape(
            Stream.concat(status.voters().stream(), status.learners().stream()).toList());
  }

  /** Adds those counters of a method that have left zero since the last scrape. */
  private void addCalls(MethodDescriptor method, CallCounts.Counts counts) {
    Tags tags =
        Tags.of("grpc_service", method.getService().getFullName())
            .and("grpc_method", method.getName())
            .and("grpc_type", typeOf(method));
    if (registered.add(tags)) {
      FunctionCounter.builder("grpc.server.started", counts, each -> each.started().get())
          .description("Calls that have begun, as gRPC or as JSON")
          .tags(tags)
          .register(registry);
    }
    for (Code code : Code.values()) {
      Tags ofCode = tags.and("grpc_code", nameOf(code));
      if (counts.ended().get(code.number()) > 0 && registered.add(ofCode)) {
        FunctionCounter.builder(
                "grpc.server.handled", counts, each -> each.ended().get(code.number()))
            .description("Calls that have ended, as gRPC or as JSON")
            .tags(ofCode)
            .register(registry);
      }
    }
  }

  private static String typeOf(MethodDescriptor method) {
    if (method.isClientStreaming()) {
      return "bidi_stream";
    }
    return method.isServerStreaming() ? "server_stream" : "unary";
  }

  /** As Go's gRPC spells it. */
  private static String nameOf(Code code) {
    return switch (code) {
      case OK -> "OK";
      case CANCELLED -> "Canceled";
      default ->
          Stream.of(code.name().split("_", -1))
              .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
              .collect(Collectors.joining());
    };
  }
}
