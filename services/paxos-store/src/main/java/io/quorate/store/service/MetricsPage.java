package io.quorate.store.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.util.AsciiString;
import io.quorate.store.http.HttpExchange;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Serves the meters in Prometheus's text format. They are loaded at the first scrape. */
public final class MetricsPage implements Consumer<HttpExchange> {

  private static final AsciiString TEXT_FORMAT =
      AsciiString.cached("text/plain; version=0.0.4; charset=utf-8");

  private final Supplier<StoreMeters> loader;
  private final Executor scraper;
  private @Nullable StoreMeters meters;

  /**
   * Loads nothing yet.
   *
   * @param scraper runs the scrapes, or throws the status that says it is busy
   */
  public MetricsPage(Supplier<StoreMeters> loader, Executor scraper) {
    this.loader = loader;
    this.scraper = scraper;
  }

  @Override
  public void accept(HttpExchange exchange) {
    var _ =
        CompletableFuture.completedFuture(exchange)
            .thenApplyAsync(_ -> scrape(), scraper)
            .whenCompleteAsync(
                (text, failure) -> {
                  if (failure == null) {
                    exchange.respond(200, TEXT_FORMAT, text.getBytes(UTF_8));
                  } else {
                    byte[] reason = (failure.getCause() + "\n").getBytes(UTF_8);
                    exchange.respond(503, HttpHeaderValues.TEXT_PLAIN, reason);
                  }
                },
                exchange.channel().eventLoop());
  }

  private synchronized String scrape() {
    if (meters == null) {
      meters = loader.get();
    }
    return meters.scrape();
  }
}
