package io.quorate.operations.server;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.hosts.driver.FilesKeeper;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.data.DataFiles;
import io.quorate.operations.data.ServerFolder;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.plan.FolderMark;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.server.KeptServer;
import io.quorate.ovs.server.ServedHost;
import io.quorate.ovs.server.Server;
import io.quorate.ovs.server.ServerRequest;
import io.quorate.ovs.server.ServicePort;
import io.quorate.ovs.server.UserServers;
import io.quorate.ovs.topology.Deployment;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The user's servers on this machine, with their images and archives. Thread-safe. */
public final class MachineServers implements UserServers {

  /** Is found by the service loader. */
  public static final class Provided implements Provider {
    @Override
    public boolean hasEnvironment(Deployment live) {
      return new FirstEnvironment(live.runDirectory()).isStored();
    }

    @Override
    public List<String> withFolder(Deployment live, List<String> command) {
      return new FirstEnvironment(live.runDirectory()).withFolder(command, live.part().isWhole());
    }

    @Override
    public UserServers open(
        Deployment live,
        HostOptions options,
        Consumer<Runnable> asSwitch,
        @Nullable String command,
        @Nullable Path groupKey)
        throws IOException {
      return new MachineServers(live, options, asSwitch, command, groupKey);
    }
  }

  private final Deployment live;
  private final HostOptions options;
  private final @Nullable String command;
  private final SwitchFileAccess files;
  private final StateCommands states;
  private final PackedFiles packed;
  private final HeldServers held;
  private final Map<String, ServerImages> images = new LinkedHashMap<>();
  private final Map<String, UserServer> users = new LinkedHashMap<>();

  private MachineServers(
      Deployment live,
      HostOptions options,
      Consumer<Runnable> asSwitch,
      @Nullable String command,
      @Nullable Path groupKey)
      throws IOException {
    this.live = live;
    this.options = options;
    this.command = command;
    this.files = new SwitchFileAccess(live.runDirectory(), asSwitch);
    this.states = new StateCommands(live, options, files);
    this.packed =
        new PackedFiles(files, command == null || live.part().isWhole() ? null : groupKey);
    if (command != null) {
      new FirstFiles(live.runDirectory(), options.files()).keep();
      if (options.isDeterministic() && live.part().isWhole()) {
        new FirstEnvironment(live.runDirectory()).keep(command, options.criu() != null);
      } else if (!options.isDeterministic()) {
        Confinement.beginUnlessServed(live.runDirectory());
      }
      DataFiles folder = new DataFiles(live.runDirectory());
      folder.apply(
          folder.accept(DataPlan.beforeServers(folder.read(), packed.sharedKey() != null)).steps());
      prepareImages(packed.sharedKey());
    }
    boolean mayRestart = options.ownFiles().holdData() && options.upkeep().isOnDisk();
    this.held = new HeldServers(mayRestart ? Ballast.start(live) : null);
  }

  private void prepareImages(@Nullable Path sharedKey) throws IOException {
    Path criu = options.criu();
    if (options.ownFiles().holdData()) {
      var _ = ServerImages.sealOf(live.runDirectory(), sharedKey);
    }
    if (criu == null) {
      return;
    }
    ImageSeal seal = ServerImages.sealOf(live.runDirectory(), sharedKey);
    for (ServicePort each : ServicePort.here(live)) {
      images.put(each.host().name(), new ServerImages(each.host().name(), criu, seal, files));
    }
  }

  @Override
  public Supplier<Server> starter(ServicePort port, Runnable beforeStart) {
    UserServer user =
        new UserServer(live, port, Objects.requireNonNull(command), options, beforeStart);
    users.put(port.host().name(), user);
    return user::start;
  }

  @Override
  public void giveUpImage(ServicePort port) throws IOException {
    ServerImages image = images.get(port.host().name());
    if (image != null) {
      image.giveUp();
    }
  }

  @Override
  public Record execute(ServerRequest.OfState request, ServedHost host) throws IOException {
    ServerImages image = images.get(request.host());
    switch (request) {
      case ServerRequest.Save(String _, Path file) -> host.inTurn(() -> save(host, image, file));
      case ServerRequest.FinishSave(String _, Path file) ->
          Objects.requireNonNull(image, "the fabric has no images").finish(file);
      case ServerRequest.CheckImage(String _, Path file) ->
          Objects.requireNonNull(image, "the fabric has no images").check(file);
      case ServerRequest.Load(String _, Path file) -> host.inTurn(() -> load(host, image, file));
      case ServerRequest.Backup backup -> host.inTurn(() -> backUp(host, backup));
      case ServerRequest.SaveFiles save when save.socket() == FilesKeeper.CHOSEN_FILES ->
          saveChosen(save);
      case ServerRequest.SaveFiles save -> withServer(host, save.socket(), () -> saveFiles(save));
      case ServerRequest.CheckFiles(String _, long point, Path file) -> packed.check(point, file);
      case ServerRequest.CaughtUp(String _, long socket, boolean isProved) -> {
        if (users.containsKey(request.host())) {
          withServer(host, socket, () -> user(request).caughtUp(isProved));
          Thread.ofPlatform().daemon().start(() -> dropLastFiles(host, socket, user(request)));
        }
      }
      case ServerRequest.ForRestart step -> {
        return held.execute(step, host, user(step));
      }
      case ServerRequest.RestartFrom from -> {
        return restartFrom(host, from);
      }
    }
    return new ControlSocket.Done();
  }

  private static void withServer(ServedHost host, long socket, KeptServer.Work work)
      throws IOException {
    host.inTurn(() -> {
      if (!host.kept().withServer(socket, work)) {
        throw new OperationFailure("its server has ended or restarted");
      }
    });
  }

  /** This takes time in proportion to the data, so the host's votes do not wait for it. */
  private static void dropLastFiles(ServedHost host, long socket, UserServer user) {
    UncheckedIo.run(() -> host.inTurn(() -> host.kept().withServer(socket, user::dropLastFiles)));
  }

  private void saveFiles(ServerRequest.SaveFiles save) throws IOException {
    user(save).requireRoomForRestart();
    Path folder = user(save).finish();
    user(save).folder().mark(FolderMark::saved);
    packed.pack(folder, save.point(), save.file());
  }

  private void saveChosen(ServerRequest.SaveFiles save) throws IOException {
    Optional<String> elsewhere = new OutsideFiles(live.runDirectory()).describeWritten();
    if (elsewhere.isPresent()) {
      throw new OperationFailure(elsewhere.orElseThrow());
    }
    ServedHost host = held.chosen();
    ServerFolder folder = new ServerFolder(live.runDirectory(), host.port().host().name());
    host.inTurn(() -> packed.pack(folder.bestPath(), save.point(), save.file()));
  }

  private void backUp(ServedHost host, ServerRequest.Backup backup) throws IOException {
    Path target = backup.link(live.runDirectory()).toRealPath();
    if (host.kept().pid() != backup.server()) {
      throw new OperationFailure("its server has just been restarted; try again");
    }
    ImageScript.run(_ -> {}, "backup", target, user(backup).finish());
  }

  private FilesKeeper.Started restartFrom(ServedHost host, ServerRequest.RestartFrom from)
      throws IOException {
    UserServer user = user(from);
    Supplier<Server> next =
        from.point() == 0
            ? user::start
            : () ->
                user.start(
                    from.point(), folder -> packed.unpack(from.point(), from.file(), folder));
    AtomicLong socket = new AtomicLong();
    host.inTurn(() -> socket.set(host.kept().restartWith(next)));
    held.started(host, from.point());
    return new FilesKeeper.Started(socket.get(), "");
  }

  private UserServer user(ServerRequest request) {
    UserServer user = users.get(request.host());
    if (user == null) {
      throw new IllegalArgumentException("the fabric has no --server");
    }
    return user;
  }

  private void save(ServedHost host, @Nullable ServerImages image, Path file) throws IOException {
    if (image == null) {
      states.save(host.port(), file);
    } else {
      image.take(host.kept().pid());
    }
  }

  private void load(ServedHost host, @Nullable ServerImages image, Path file) throws IOException {
    if (image == null) {
      states.load(host.port(), file);
    } else {
      ServerFolder folder = new ServerFolder(live.runDirectory(), host.port().host().name());
      // The library in an image of release 0.7.0 marks no steps.
      folder.mark(mark -> FolderMark.fresh(mark.point()));
      image.load(host.kept().pid(), file);
      folder.syncFilled();
    }
    host.loaded().run();
  }
}
