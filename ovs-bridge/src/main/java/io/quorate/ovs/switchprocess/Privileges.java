package io.quorate.ovs.switchprocess;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.pipeline.App;
import io.quorate.openflow.peer.Sockets;
import io.quorate.ovs.port.Capabilities;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunUser;
import io.quorate.ovs.topology.TopologyException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Limits a switch process to the capabilities that its start needs, and drops them once its port is
 * open. On shared switches it stays root, because their OpenFlow sockets belong to root and are
 * recreated whenever Open vSwitch restarts.
 */
public final class Privileges {

  /** For raw sockets with large buffers, entering the namespace and reading the class path. */
  private static final String START = "+net_raw,+net_admin,+sys_admin,+dac_read_search";

  /** For changing file owners and the user, or writing that user's files if the change fails. */
  private static final String CHANGE = ",+chown,+setuid,+setgid,+dac_override";

  private Privileges() {}

  /** A command prefix that drops all other capabilities. */
  public static List<String> before(boolean shared, boolean listens) {
    return List.of(
        "setpriv",
        "--bounding-set=-all,"
            + START
            + (shared ? "" : CHANGE)
            + (listens ? ",+net_bind_service" : ""),
        "--no-new-privs");
  }

  /** Becomes an ordinary user, unless that user cannot reach the run directory or the classes. */
  public static void on(Deployment site, List<String> switches, Consumer<String> logger) {
    if (site.isShared()) {
      return;
    }
    RunUser user = RunUser.of(site.runDirectory());
    String closed = user.closed(needed(site));
    if (!closed.isEmpty()) {
      logger.accept(
          "the process stays root, with its initial capabilities: user "
              + user.user()
              + " cannot read "
              + closed
              + "; run chmod o+rX on it");
      return;
    }
    switches.forEach(each -> user.ownAll(new SwitchFiles(site.runDirectory(), each).own()));
    openJars();
    var _ = Sockets.loop(); // Netty finds its logger by reopening a jar.

    Capabilities.becomeUser(user.user(), user.group());
  }

  /** Accesses the switch processes' files as their user, so that symlinks cannot mislead root. */
  public static void withTheirFiles(Deployment site, Runnable work) {
    if (site.isShared()) {
      work.run(); // On shared switches the processes stay root.
      return;
    }
    RunUser user = RunUser.of(site.runDirectory());
    if (user.closed(needed(site)).isEmpty()) {
      Capabilities.withFilesOf(user.user(), user.group(), work);
    } else {
      work.run();
    }
  }

  /** Directories that the process opens by path later. */
  private static List<Path> needed(Deployment site) {
    List<Path> needed = new ArrayList<>(jars(site.fabric()));
    needed.add(site.runDirectory().toAbsolutePath());
    needed.add(Path.of(System.getProperty("java.home")));
    for (String each : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
      Path path = Path.of(each).toAbsolutePath();
      if (Files.isDirectory(path)) {
        needed.add(path);
      }
    }
    return needed;
  }

  /** Looking up a missing resource opens every jar, and they stay open. */
  private static void openJars() {
    if (ClassLoader.getSystemResource("no/such/resource") != null) {
      throw new AssertionError("this resource was not expected to exist");
    }
  }

  private static List<Path> jars(Fabric fabric) {
    return fabric.apps().apps().stream().map(App::jar).filter(Objects::nonNull).toList();
  }

  /** Throws if the controller has dropped the privileges that it needs to read new jars. */
  public static void requireReadableJars(Deployment site, Fabric changed) {
    RunUser user = RunUser.of(site.runDirectory());
    String closed = user.closed(jars(changed));
    if (!closed.isEmpty() && user.closed(needed(site)).isEmpty()) {
      throw new TopologyException(
          "the controller runs as user %s and cannot open %s; run chmod o+rX on it"
              .formatted(user.user(), closed));
    }
  }
}
