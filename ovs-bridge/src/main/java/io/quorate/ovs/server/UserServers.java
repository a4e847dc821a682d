package io.quorate.ovs.server;

import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the user's own servers on one machine, and keeps their files and states. Thread-safe. */
public interface UserServers {

  /** The module {@code operations} provides it. Without that, only built-in servers run. */
  interface Provider {
    static Optional<Provider> find() {
      return ServiceLoader.load(Provider.class).findFirst();
    }

    static Provider require() {
      return find()
          .orElseThrow(
              () -> new TopologyException("--server and --save need the module operations"));
    }

    /** True if the servers' first environment is stored. */
    boolean hasEnvironment(Deployment live);

    /** Wraps the command of the servers' process, so that their working directory exists. */
    List<String> withFolder(Deployment live, List<String> command);

    /**
     * Prepares the files that all servers start from. Call in the servers' process.
     *
     * @param asSwitch runs work with the file permissions of the switch processes
     * @param command the user's server; null if the user only saves and loads states
     * @param groupKey null for none
     */
    UserServers open(
        Deployment live,
        HostOptions options,
        Consumer<Runnable> asSwitch,
        @Nullable String command,
        @Nullable Path groupKey)
        throws IOException;
  }

  /** Returns what starts a server on this host, with the first files. */
  Supplier<Server> starter(ServicePort port, Runnable beforeStart);

  /** Ends the taking of an image, before the server is killed. */
  void giveUpImage(ServicePort port) throws IOException;

  /** Returns the answer when the request is done. */
  Record execute(ServerRequest.OfState request, ServedHost host) throws IOException;
}
