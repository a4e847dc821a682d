package io.quorate.control.server;

import io.quorate.control.api.WebApi;
import io.quorate.control.core.ControlCore;
import io.quorate.control.ovs.SwitchDriver;
import io.quorate.control.records.Edit;
import io.quorate.control.store.ControlStore;
import io.quorate.control.web.Keystone;
import io.quorate.control.web.Tokens;
import io.quorate.control.web.WebServer;
import io.quorate.store.http.ServerTls;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.ConfigValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running controller. Thread-safe.
 *
 * {@snippet :
 * try (ControlServer server = ControlServer.open(ControlConfig.temporary())) {
 *   server.ready().get();
 *   String endpoint = server.endpoint();
 * }
 * }
 */
public final class ControlServer implements AutoCloseable {

  private static final int RESIGN_SECONDS_MAX = 2;

  private final CompletableFuture<String> failure = new CompletableFuture<>();
  private final Deque<Runnable> closers = new ArrayDeque<>();
  private final ThreadLoop loop;
  private final ControlCore core;
  private final CompletableFuture<Void> ready;
  private final String endpoint;

  private ControlServer(ControlConfig config) {
    ControlConfig.Settings settings = config.settings();
    loop = new ThreadLoop(settings.log, failure);
    closers.push(loop::close);
    try {
      ControlStore store = config.openStore(failure);
      closers.push(store::close);
      // Otherwise the loop would report that the closed store does not answer.
      closers.push(loop::close);
      core = new ControlCore(settings.name, settings.modules, store, loop);
      closers.push(this::resign);
      SwitchDriver switches =
          at(
              settings.switchesSource,
              () -> SwitchDriver.open(settings.switches, settings.name, core, loop));
      closers.push(switches::close);
      var _ = core.failure().thenAccept(failure::complete);
      WebApi api = new WebApi(settings.modules, core);
      endpoint = at(settings.listenSource, () -> serve(settings, api));
      // Last, because a start stops any other controller of this name.
      ready = loop.call(core::start).thenRun(switches::admit);
      var _ =
          failure.thenAccept(why -> ready.completeExceptionally(new IllegalStateException(why)));
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Reports a mistake at the line of the file that has the setting, if one has. */
  private static <T> T at(@Nullable ConfigValue source, Supplier<T> use) {
    return source == null ? use.get() : source.check(use);
  }

  /** Returns the endpoint. */
  private String serve(ControlConfig.Settings settings, WebApi api) {
    ServerTls tls = settings.tls.get();
    Keystone keystone = settings.keystone.apply(line -> loop.execute(() -> loop.report(line)));
    if (keystone != null) {
      closers.push(keystone::close);
    }
    WebServer web =
        new WebServer(
            settings.listen.resolve(),
            tls,
            new Tokens(settings.tokens, keystone),
            request -> loop.call(() -> api.handle(request)),
            PageFiles.all(),
            settings.log);
    closers.push(web::close);
    return (tls == null ? "http://" : "https://")
        + new Address(settings.listen.host(), web.address().getPort());
  }

  /**
   * Opens the store and starts serving. If a port, a file or a directory cannot be used, it throws
   * an unchecked exception whose message says why, and leaves nothing open.
   */
  public static ControlServer open(ControlConfig config) {
    return new ControlServer(config);
  }

  /** The URL of the API and the page, such as {@code http://127.0.0.1:9696}. */
  public String endpoint() {
    return endpoint;
  }

  /** Completes when the whole store has been read, however long that takes to answer. */
  public CompletableFuture<Void> ready() {
    return ready.copy();
  }

  /** Completes with the reason if the controller stops for good; then close it. */
  public CompletableFuture<String> failure() {
    return failure.thenApplyAsync(Function.identity());
  }

  /** Runs a transaction on the records, as the API does. Its code must not block. */
  public <T> CompletableFuture<T> transact(Function<Edit, T> transaction) {
    return loop.call(() -> core.transact(transaction)).whenCompleteAsync((_, _) -> {});
  }

  private void resign() {
    if (ready != null && ready.isDone() && !failure.isDone()) {
      loop.call(() -> core.resign().thenApply(_ -> true))
          .exceptionally(_ -> false)
          .completeOnTimeout(false, RESIGN_SECONDS_MAX, TimeUnit.SECONDS)
          .join();
    }
  }

  /** Hands its switches over, and frees ports, threads and the store. The flows stay. */
  @Override
  public synchronized void close() {
    while (!closers.isEmpty()) {
      closers.pop().run();
    }
  }
}
