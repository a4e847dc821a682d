package io.quorate.control.api;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.quorate.control.core.ControlCore;
import io.quorate.control.core.StoreStatus;
import io.quorate.control.inventory.ControllerRecord;
import io.quorate.control.records.RecordSet;
import io.quorate.control.resource.ApiException;
import io.quorate.control.resource.AttributeMap;
import io.quorate.control.resource.ResourceType;
import io.quorate.control.resource.ValueType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * For load balancers and Prometheus. Both answer from this controller's memory, so also while the
 * store is down.
 */
final class MonitoringRoutes {

  private final List<ResourceType> types;
  private final ControlCore core;
  private final SortedMap<Integer, Long> answersByStatus = new TreeMap<>();

  MonitoringRoutes(List<ResourceType> types, ControlCore core) {
    this.types = types;
    this.core = core;
  }

  List<ApiRoute> routes() {
    return List.of(
        new ApiRoute(
                "GET",
                "/healthcheck",
                "Tells whether this controller serves requests. It needs no token.",
                _ -> completedFuture(health()))
            .giving(200, OpenApi.wrapped("status", ValueType.oneOf("OK", "STORE_REFUSES")))
            .forProjects(),
        new ApiRoute(
                "GET",
                "/metrics",
                "Gives meters in Prometheus's format.",
                _ -> completedFuture(metrics()))
            .giving(200, OpenApi.STRING.schema())
            .asText());
  }

  void count(ApiResponse answer) {
    answersByStatus.merge(answer.status(), 1L, Long::sum);
  }

  private AttributeMap health() {
    StoreStatus store = core.status();
    if (store.problem() != null) {
      throw new ApiException(503, "ServiceUnavailable", store.problem());
    }
    return AttributeMap.of("status", store.isRefusing() ? "STORE_REFUSES" : "OK");
  }

  private String metrics() {
    StoreStatus store = core.status();
    RecordSet records = core.records();
    Map<String, Integer> resources = new LinkedHashMap<>();
    types.forEach(type -> resources.put(type.name(), records.under(type.key("")).size()));
    Map<String, Integer> switches = new TreeMap<>();
    List.of("UP", "BEHIND", "ISOLATED", "DOWN", "LOST").forEach(status -> switches.put(status, 0));
    SwitchRoutes.statuses(records).forEach(status -> switches.merge(status, 1, Integer::sum));
    return meter("healthy", "1 if it serves requests.", store.problem() == null ? 1 : 0)
        + meters("answers_total", "Answers of the API to known callers.", "code", answersByStatus)
        + meter("transactions_waiting", "Transactions that have no answer yet.", store.waiting())
        + meter("store_revision", "The revision of its copy of the store.", core.revision())
        + meter("store_refusing", "1 while the store refuses changes.", store.isRefusing() ? 1 : 0)
        + meter("store_commits_total", "Its commits.", store.commits())
        + meter(
            "store_conflicts_total",
            "Its commits that have lost against another's.",
            store.conflicts())
        + meter("store_refusals_total", "Its commits that the store has refused.", store.refusals())
        + meter(
            "store_upkeep_failures_total",
            "Compactions and snapshots that have failed.",
            store.failures())
        + meter("store_restores_total", "How often the store has gone back.", store.restores())
        + meter(
            "controllers", "Running controllers.", records.under(ControllerRecord.PREFIX).size())
        + meters("switches", "Switches of all controllers.", "status", switches)
        + meters("resources", "Resources of all projects.", "type", resources);
  }

  private static String meter(String name, String help, long value) {
    return head(name, help) + "quorate_control_%s %s\n".formatted(name, value);
  }

  /** The labels' values are words and numbers, which need no escapes. */
  private static String meters(String name, String help, String label, Map<?, ?> values) {
    StringBuilder text = new StringBuilder(head(name, help));
    values.forEach((key, value) ->
        text.append("quorate_control_%s{%s=\"%s\"} %s\n".formatted(name, label, key, value)));
    return text.toString();
  }

  private static String head(String name, String help) {
    return "# HELP quorate_control_%1$s %2$s\n# TYPE quorate_control_%1$s %3$s\n"
        .formatted(name, help, name.endsWith("_total") ? "counter" : "gauge");
  }
}
