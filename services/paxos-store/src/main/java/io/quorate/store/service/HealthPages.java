package io.quorate.store.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.quorate.store.http.HttpExchange;
import io.quorate.store.proto.AlarmMember;
import io.quorate.store.rpc.RpcRoutes;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The pages that probes and clients read: the version, and whether the member works. */
final class HealthPages {

  private static final String VERSION =
      "{\"etcdserver\":\"%1$s\",\"etcdcluster\":\"%1$s\",\"storage\":\"%1$s\"}"
          .formatted(MaintenanceService.ETCD_VERSION);

  private final Backend backend;

  HealthPages(Backend backend) {
    this.backend = backend;
  }

  void addTo(RpcRoutes routes) {
    routes.page("/version", exchange -> json(exchange, 200, VERSION));
    routes.page("/health", this::health);
    routes.page("/livez", exchange -> probe(exchange, true, reason -> plain(exchange, reason)));
    routes.page("/readyz", exchange -> probe(exchange, false, reason -> plain(exchange, reason)));
  }

  private void health(HttpExchange exchange) {
    Map<String, List<String>> query = new QueryStringDecoder(exchange.uri()).parameters();
    List<String> excluded = query.getOrDefault("exclude", List.of());
    Consumer<String> answer =
        reason ->
            json(
                exchange,
                reason.isEmpty() ? 200 : 503,
                "{\"health\":\"%s\",\"reason\":\"%s\"}".formatted(reason.isEmpty(), reason));
    for (AlarmMember alarm : backend.machine().cluster().alarms()) {
      if (!excluded.contains(alarm.getAlarm().name())) {
        answer.accept("ALARM " + alarm.getAlarm());
        return;
      }
    }
    probe(exchange, query.getOrDefault("serializable", List.of()).contains("true"), answer);
  }

  /**
   * Gives the reason why the member cannot read, or an empty one.
   *
   * @param isLocal whether it is enough that the member itself runs, without a majority
   */
  private void probe(HttpExchange exchange, boolean isLocal, Consumer<String> answer) {
    if (!isLocal && !backend.hasLeader()) {
      answer.accept("RAFT NO LEADER");
      return;
    }
    // A member that is still looking for its group has nothing to report, but it runs.
    if (isLocal && backend.group().status().voters().isEmpty() && !backend.failure().isDone()) {
      answer.accept("");
      return;
    }
    CompletableFuture<?> read = isLocal ? backend.group().report() : backend.group().barrier();
    var _ =
        read.whenCompleteAsync(
            (_, failure) ->
                answer.accept(
                    failure == null ? "" : "RANGE ERROR:" + backend.status(failure).getMessage()),
            exchange.channel().eventLoop());
  }

  private static void plain(HttpExchange exchange, String reason) {
    byte[] text = ((reason.isEmpty() ? "ok" : reason) + "\n").getBytes(UTF_8);
    exchange.respond(reason.isEmpty() ? 200 : 503, HttpHeaderValues.TEXT_PLAIN, text);
  }

  private static void json(HttpExchange exchange, int status, String text) {
    exchange.respond(status, HttpHeaderValues.APPLICATION_JSON, text.getBytes(UTF_8));
  }
}
