package io.quorate.ovs.server;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.server.AnsweringProgram;
import io.quorate.hosts.step.Step;
import io.quorate.hosts.step.SteppedServer;
import io.quorate.hosts.stream.ServerStreams;
import io.quorate.ovs.limits.FileLimits;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.UserFailure;
import io.quorate.ovs.topology.Wait;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The process that looks after the servers of all service hosts of a fabric. */
public final class ServersMain {

  private static final long FLUSH_MS = 100;

  /** The pauses of the {@link ServerWatch}es, while some server is new and otherwise. */
  private static final long CLOSE_WATCH_MS = 20;

  private static final long WATCH_MS = 250;

  /** The built-in server under the log's clock, whose two services share no data. */
  private record BothProtocols(SteppedServer.Program byUdp, SteppedServer.Program byTcp)
      implements SteppedServer.Program {

    @Override
    public boolean received(Step request, SteppedServer server) {
      return byUdp.received(request, server);
    }

    @Override
    public ServerStreams.@Nullable Program streams(SteppedServer server) {
      return byTcp.streams(server);
    }
  }

  private final Deployment live;
  private final HostOptions options;
  private final FileLimits limits;
  private final Consumer<Runnable> asSwitch;
  private final Map<String, ServedHost> hosts = new LinkedHashMap<>();
  private final List<ServerWatch> watches = new ArrayList<>();
  private volatile boolean isChecked;

  /** Null unless the user has given a command. */
  private @Nullable UserServers users;

  /** {@code asSwitch} runs work with the file permissions of the switch processes. */
  public ServersMain(
      Deployment live, HostOptions options, FileLimits limits, Consumer<Runnable> asSwitch) {
    this.limits = limits;
    this.live = live;
    this.options = options;
    this.asSwitch = asSwitch;
  }

  /** Call before the servers start, if no run follows. A later run starts them anew. */
  public static void leaveHostsUntapped(Deployment live) {
    var _ = UncheckedIo.get(() -> Files.createFile(RunFile.UNTAPPED.in(live.runDirectory())));
  }

  /** True if the packets of a user's servers are recorded. */
  public static boolean tapsHosts(Deployment live) {
    return !Files.exists(RunFile.UNTAPPED.in(live.runDirectory()));
  }

  /** True if the built-in servers answer this protocol. */
  public static boolean speaks(Protocol protocol) {
    return protocol == Protocol.KEY_VALUE || protocol == Protocol.REDIS;
  }

  /**
   * Starts the servers, and opens the control socket once all listen.
   *
   * @param command the user's server; null for built-in ones, which run the application's service
   * @param groupKey null for none
   */
  public void start(@Nullable String command, Application application, @Nullable Path groupKey)
      throws IOException {
    if (command != null || options.save() != null) {
      users = UserServers.Provider.require().open(live, options, asSwitch, command, groupKey);
    }
    for (ServicePort port : ServicePort.here(live)) {
      hosts.put(port.host().name(), serve(port, command, application));
    }
    if (!watches.isEmpty()) {
      Thread.ofPlatform().daemon().name("watch").start(this::watch);
    }
    hosts.values().stream()
        .map(ServedHost::server)
        .filter(Objects::nonNull)
        .forEach(KeptServer::awaitListening);
    Thread.ofPlatform().daemon().name("logs").start(this::flushLogs);
    Path socket = ServerRequest.socket(live.runDirectory());
    var _ = ControlSocket.listen(socket, ServerRequest.class, this::execute);
  }

  private void flushLogs() {
    while (true) {
      Wait.sleep(FLUSH_MS);
      if (RunFile.HOSTS.in(live.runDirectory()).toFile().getUsableSpace()
          < limits.deleteBelowBytes()) {
        hosts.values().forEach(each -> each.log().giveWay());
      }
      hosts.values().forEach(each -> each.log().flush());
      hosts
          .keySet()
          .forEach(each -> ServerOutput.limit(ServerOutput.fileOf(live.runDirectory(), each)));
    }
  }

  private void watch() {
    while (true) {
      long young = watches.stream().filter(ServerWatch::update).count();
      Wait.sleep(young > 0 ? CLOSE_WATCH_MS : WATCH_MS);
    }
  }

  private ServedHost serve(ServicePort port, @Nullable String command, Application application)
      throws IOException {
    String name = port.host().name();
    Path namespace = live.hostNamespace(name);
    DatagramLog log =
        new DatagramLog(
            RunFile.HOSTS.in(live.runDirectory()), name, () -> live.isShared() || isChecked);
    if (command == null && !options.ownServers()) {
      BuiltInFacts facts = new BuiltInFacts(live, port);
      Supplier<Server> builtIn =
          () -> {
            facts.withdraw();
            log.clear(false);
            return new KeyValueServer(
                namespace,
                port,
                options.isDeterministic()
                    ? KeyValueServer.stepped(new SteppedServer(program(application, port)), log)
                    : KeyValueServer.plain(application.service(), log),
                new UserFailure(live.runDirectory()),
                () -> {
                  facts.publish();
                  Placement.SERVERS.join(
                      live.switches().size(),
                      line -> System.err.println(LogLine.of(name + " " + line)));
                });
          };
      return new ServedHost(port, keep(port, builtIn), log, () -> log.clear(true));
    }
    Consumer<Boolean> clearLog =
        tapsHosts(live)
            ? new HostTap(namespace, port, log, options.isDeterministic())::clear
            : _ -> {};
    ServerWatch watch = new ServerWatch(live, port, !options.isDeterministic());
    watches.add(watch);
    if (command == null) {
      return new ServedHost(port, null, log, () -> clearLog.accept(true));
    }
    Supplier<Server> starter =
        Objects.requireNonNull(users)
            .starter(
                port,
                () -> {
                  clearLog.accept(false);
                  watch.beforeStart();
                });
    return new ServedHost(port, keep(port, starter), log, () -> clearLog.accept(true));
  }

  private static SteppedServer.Program program(Application application, ServicePort port) {
    SteppedServer.Program program = AnsweringProgram.of(application, port.port());
    return application == Protocol.KEY_VALUE
        ? new BothProtocols(program, AnsweringProgram.of(Protocol.REDIS, port.port()))
        : program;
  }

  private KeptServer keep(ServicePort port, Supplier<Server> starter) {
    return new KeptServer(port, PortSockets.open(live, port), options.start(), starter);
  }

  private Record execute(ServerRequest request) {
    ServedHost host = hosts.get(request.host());
    if (host == null) {
      throw new IllegalArgumentException(request.host() + " is not a service host");
    }
    try {
      return execute(request, host);
    } catch (IOException e) {
      throw new TopologyException(String.valueOf(e.getMessage()), e);
    }
  }

  private Record execute(ServerRequest request, ServedHost host) throws IOException {
    switch (request) {
      case ServerRequest.Restart _ -> host.inTurn(() -> restart(host));
      case ServerRequest.Flush _ -> host.log().flush();
      case ServerRequest.BeginRun _ -> isChecked = true;
      case ServerRequest.Check _ -> host.kept().requireSound();
      case ServerRequest.Reboot _ -> host.kept().reboot();
      case ServerRequest.Faults(String _, boolean crashed, boolean paused) ->
          host.kept().setFaults(crashed, paused);
      case ServerRequest.OfState ofState -> {
        if (users != null) {
          return users.execute(ofState, host);
        }
        if (!(ofState instanceof ServerRequest.CaughtUp)) {
          throw new IllegalArgumentException("the fabric has no --server");
        }
      }
    }
    return new ControlSocket.Done();
  }

  private void restart(ServedHost host) throws IOException {
    if (users != null) {
      users.giveUpImage(host.port());
    }
    host.kept().restart();
  }
}
