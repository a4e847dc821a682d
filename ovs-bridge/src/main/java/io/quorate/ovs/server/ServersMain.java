package io.quorate.ovs.server;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.fabric.app.Application;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.hosts.driver.FilesKeeper;
import io.quorate.fabric.hosts.step.Step;
import io.quorate.fabric.hosts.step.SteppedServer;
import io.quorate.fabric.server.AnsweringProgram;
import io.quorate.fabric.stream.ServerStreams;
import io.quorate.net.socket.ControlSocket;
import io.quorate.ovs.process.LogLine;
import io.quorate.ovs.topology.DataFolder;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.ovs.topology.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The process that looks after the servers of all service hosts of a fabric. */
public final class ServersMain {

  private static final long FLUSH_MS = 100;

  /** The pauses of the {@link ServerWatch}es, while some server is new and otherwise. */
  private static final long CLOSE_WATCH_MS = 20;

  private static final long WATCH_MS = 250;

  /** {@code server} is null if the user starts it; {@code loaded} begins its log anew. */
  private record Served(
      ServicePort port, @Nullable KeptServer server, DatagramLog log, Runnable loaded) {}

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
  private final SwitchFileAccess files;
  private final StateCommands states;
  private final Map<String, ServerImages> images = new LinkedHashMap<>();
  private final Map<String, UserServer> users = new LinkedHashMap<>();
  private final Map<String, Served> hosts = new LinkedHashMap<>();
  private final List<ServerWatch> watches = new ArrayList<>();
  private final Map<String, Lock> turns = new ConcurrentHashMap<>();
  private volatile boolean isChecked;
  private PackedFiles packed;

  /** {@code asSwitch} runs work with the file permissions of the switch processes. */
  public ServersMain(Deployment live, HostOptions options, Consumer<Runnable> asSwitch) {
    this.live = live;
    this.options = options;
    this.files = new SwitchFileAccess(live.runDirectory(), asSwitch);
    this.packed = new PackedFiles(files, null);
    this.states = new StateCommands(live, options, files);
  }

  /** Call before the servers start, if no run follows. A later run starts them anew. */
  public static void leaveHostsUntapped(Deployment live) {
    var _ = UncheckedIo.get(() -> Files.createFile(RunFile.UNTAPPED.in(live.runDirectory())));
  }

  /** True if the packets of a user's servers are recorded. A fabric on disk has no runs. */
  public static boolean tapsHosts(Deployment live) {
    return !Files.exists(RunFile.UNTAPPED.in(live.runDirectory()))
        && DataFolder.of(live.runDirectory()).isEmpty();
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
    if (command != null) {
      new FirstFiles(live.runDirectory(), options.files()).keep();
      if (options.isDeterministic() && live.part().isWhole()) {
        new FirstEnvironment(live.runDirectory()).keep(command);
      }
      new OutsideFiles(live.runDirectory()).dropUnproved();
      packed = new PackedFiles(files, live.part().isWhole() ? null : groupKey);
      prepareImages(packed.sharedKey());
    }
    for (ServicePort port : ServicePort.here(live)) {
      hosts.put(port.host().name(), serve(port, command, application));
    }
    if (!watches.isEmpty()) {
      Thread.ofPlatform().daemon().name("watch").start(this::watch);
    }
    hosts.values().stream()
        .map(Served::server)
        .filter(Objects::nonNull)
        .forEach(KeptServer::awaitListening);
    Thread.ofPlatform().daemon().name("logs").start(this::flushLogs);
    Path socket = ServerRequest.socket(live.runDirectory());
    var _ = ControlSocket.listen(socket, ServerRequest.class, this::execute);
  }

  private void prepareImages(@Nullable Path sharedKey) throws IOException {
    Path criu = options.criu();
    if (options.ownFiles().holdData()) {
      var _ = ServerImages.sealOf(live.runDirectory(), sharedKey);
    }
    if (criu == null) {
      ServerImages.requireNone(live.runDirectory());
      return;
    }
    ImageSeal seal = ServerImages.sealOf(live.runDirectory(), sharedKey);
    for (ServicePort each : ServicePort.here(live)) {
      images.put(each.host().name(), new ServerImages(each.host().name(), criu, seal, files));
    }
  }

  private void flushLogs() {
    while (true) {
      Wait.sleep(FLUSH_MS);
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

  private Served serve(ServicePort port, @Nullable String command, Application application)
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
                () -> {
                  facts.publish();
                  Placement.SERVERS.join(
                      live.switches().size(),
                      line -> System.err.println(LogLine.of(name + " " + line)));
                });
          };
      return new Served(port, keep(port, builtIn), log, () -> log.clear(true));
    }
    Consumer<Boolean> clearLog =
        tapsHosts(live)
            ? new HostTap(namespace, port, log, options.isDeterministic())::clear
            : _ -> {};
    ServerWatch watch = new ServerWatch(live, port, !options.isDeterministic());
    watches.add(watch);
    if (command == null) {
      return new Served(port, null, log, () -> clearLog.accept(true));
    }
    UserServer user =
        new UserServer(
            live,
            port,
            command,
            options,
            () -> {
              clearLog.accept(false);
              watch.beforeStart();
            });
    users.put(name, user);
    return new Served(port, keep(port, user::start), log, () -> clearLog.accept(true));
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
    Served host = hosts.get(request.host());
    if (host == null) {
      throw new IllegalArgumentException(request.host() + " is not a service host");
    }
    try {
      return execute(request, host, images.get(request.host()));
    } catch (IOException e) {
      throw new TopologyException(String.valueOf(e.getMessage()), e);
    }
  }

  private Record execute(ServerRequest request, Served host, @Nullable ServerImages image)
      throws IOException {
    switch (request) {
      case ServerRequest.Restart _ -> inTurn(request, () -> restart(host, image));
      case ServerRequest.Flush _ -> host.log().flush();
      case ServerRequest.BeginRun _ -> isChecked = true;
      case ServerRequest.Check _ -> kept(host).requireSound();
      case ServerRequest.Reboot _ -> kept(host).reboot();
      case ServerRequest.Faults(String _, boolean crashed, boolean paused) ->
          kept(host).setFaults(crashed, paused);
      case ServerRequest.Save(String _, Path file) ->
          inTurn(request, () -> save(host, image, file));
      case ServerRequest.FinishSave(String _, Path file) ->
          Objects.requireNonNull(image, "the fabric has no images").finish(file);
      case ServerRequest.Load(String _, Path file) ->
          inTurn(request, () -> load(host, image, file));
      case ServerRequest.Backup backup -> inTurn(request, () -> backUp(host, backup));
      case ServerRequest.SaveFiles save -> inTurn(request, () -> saveFiles(host, save));
      case ServerRequest.CheckFiles(String _, long point, Path file) -> packed.check(point, file);
      case ServerRequest.CaughtUp(String _, long socket, boolean isProved) -> {
        if (users.containsKey(request.host())) {
          inTurn(
              request, () -> kept(host).withServer(socket, () -> user(request).caughtUp(isProved)));
        }
      }
      case ServerRequest.RestartFrom from -> {
        return restartFrom(host, from);
      }
    }
    return new ControlSocket.Done();
  }

  private void saveFiles(Served host, ServerRequest.SaveFiles save) throws IOException {
    if (!kept(host)
        .withServer(
            save.socket(), () -> packed.pack(user(save).finish(), save.point(), save.file()))) {
      throw new TopologyException("its server has ended or restarted");
    }
  }

  private void backUp(Served host, ServerRequest.Backup backup) throws IOException {
    Path target = backup.link(live.runDirectory()).toRealPath();
    long server = kept(host).pid();
    user(backup).flush();
    ImageScript.backup(target, server, backup.step());
  }

  private FilesKeeper.Started restartFrom(Served host, ServerRequest.RestartFrom from)
      throws IOException {
    UserServer user = user(from);
    Supplier<Server> next =
        from.point() == 0
            ? user::start
            : () ->
                user.start(
                    from.point(), folder -> packed.unpack(from.point(), from.file(), folder));
    AtomicLong socket = new AtomicLong();
    inTurn(from, () -> socket.set(kept(host).restartWith(next)));
    return new FilesKeeper.Started(socket.get(), "");
  }

  private UserServer user(ServerRequest request) {
    UserServer user = users.get(request.host());
    if (user == null) {
      throw new IllegalArgumentException("the fabric has no --server");
    }
    return user;
  }

  private static void restart(Served host, @Nullable ServerImages image) throws IOException {
    if (image != null) {
      image.giveUp();
    }
    kept(host).restart();
  }

  private void save(Served host, @Nullable ServerImages image, Path file) throws IOException {
    if (image == null) {
      states.save(host.port(), file);
    } else {
      image.take(kept(host).pid());
    }
  }

  private void load(Served host, @Nullable ServerImages image, Path file) throws IOException {
    if (image == null) {
      states.load(host.port(), file);
    } else {
      image.load(kept(host).pid(), file);
    }
    host.loaded().run();
  }

  /** A switch process that has died may have left a command running, which must end first. */
  private void inTurn(ServerRequest request, KeptServer.Work command) throws IOException {
    Lock turn = turns.computeIfAbsent(request.host(), _ -> new ReentrantLock(true));
    turn.lock();
    try {
      command.run();
    } finally {
      turn.unlock();
    }
  }

  private static KeptServer kept(Served host) {
    KeptServer server = host.server();
    if (server == null) {
      throw new IllegalArgumentException("its server was not started by Quorate");
    }
    return server;
  }
}
