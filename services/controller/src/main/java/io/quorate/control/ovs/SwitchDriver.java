package io.quorate.control.ovs;

import io.quorate.control.core.ControlCore;
import io.quorate.control.core.ControlLoop;
import io.quorate.openflow.OpenFlowException;
import io.quorate.openflow.OpenFlowListener;
import io.quorate.openflow.OpenFlowSwitch;
import io.quorate.openflow.OpenFlowVersion;
import io.quorate.openflow.SwitchSettings;
import io.quorate.openflow.ovsdb.Ovsdb;
import io.quorate.openflow.ovsdb.OvsdbBridge;
import io.quorate.openflow.ovsdb.OvsdbException;
import io.quorate.openflow.ovsdb.OvsdbListener;
import io.quorate.openflow.peer.Sockets;
import io.quorate.trunk.pem.RenewedTls;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/** Connects a {@link ControlCore} to real switches. */
public final class SwitchDriver implements AutoCloseable {

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final Duration REDIAL = Duration.ofMillis(250);
  private static final Duration COMPLAINT_INTERVAL = Duration.ofMinutes(1);
  private static final int COMPLAINTS_MAX = 1000;
  private static final Pattern PASSIVE = Pattern.compile("p(?:tcp|ssl):(\\d{1,5})(?::.*)?");

  /** A dead switch is found by probes; this time-out must suffice for the largest bundle. */
  private static final SwitchSettings SETTINGS =
      SwitchSettings.of(List.of(OpenFlowVersion.V13), Duration.ofMinutes(2)).withoutReconnection();

  private final DriverConfig config;
  private final @Nullable RenewedTls<SSLContext> tls;
  private final ControlLoop loop;
  private final SwitchPairs pairs;
  private final List<Thread> threads = new ArrayList<>();
  private @Nullable OpenFlowListener bridges;
  private @Nullable OvsdbListener databases;

  /** When each recent line was reported. Belongs to the core's thread. */
  private final Map<String, Long> complaintsNs = new LinkedHashMap<>();

  private SwitchDriver(DriverConfig config, String controller, ControlCore core, ControlLoop loop) {
    DriverConfig.PemPaths files = config.tls();
    this.config = config;
    this.tls =
        files == null ? null : SwitchTls.load(files.certificate(), files.key(), files.trust());
    this.loop = loop;
    this.pairs = new SwitchPairs(controller, core, loop, this::complain);
  }

  /**
   * Listens and dials. Switches wait until {@link #admit} is called.
   *
   * @throws IllegalStateException if an address is in use
   * @throws IllegalArgumentException if TLS is missing, or one of its files is wrong
   */
  public static SwitchDriver open(
      DriverConfig config, String controller, ControlCore core, ControlLoop loop) {
    config.requireTls();
    SwitchDriver driver = new SwitchDriver(config, controller, core, loop);
    try {
      driver.listen();
    } catch (OpenFlowException | OvsdbException e) {
      driver.close();
      throw new IllegalStateException("no switch can connect: " + e.getMessage(), e);
    }
    config.dialled().forEach(address -> driver.repeat(REDIAL, () -> driver.dial(address)));
    driver.repeat(TICK, driver::tick);
    return driver;
  }

  /** The core has read the store. */
  public void admit() {
    loop.execute(() -> pairs.setOpen(true));
  }

  private void listen() {
    SocketAddress openFlow = config.openFlow();
    SocketAddress ovsdb = config.ovsdb();
    if (openFlow != null && ovsdb != null) {
      bridges =
          OpenFlowListener.listen(
              openFlow,
              settings(openFlow),
              bridge ->
                  Thread.startVirtualThread(() -> {
                    var _ = BridgeSide.follow(bridge, pairs, loop);
                  }));
      bridges.onRefusal(line -> complain("OpenFlow: " + line));
      databases =
          OvsdbListener.listen(
              ovsdb, settings(ovsdb), each -> DatabaseSide.follow(each, pairs, loop));
      databases.onRefusal(line -> complain("OVSDB: " + line));
    }
  }

  private SwitchSettings settings(SocketAddress address) {
    return tls != null && address instanceof InetSocketAddress
        ? SETTINGS.withTls(tls::context)
        : SETTINGS;
  }

  private interface Task {
    void run() throws InterruptedException;
  }

  private void repeat(Duration pause, Task task) {
    threads.add(
        Thread.startVirtualThread(() -> {
          try {
            while (true) {
              task.run();
              Thread.sleep(pause);
            }
          } catch (InterruptedException _) {
            // The driver is closed.
          }
        }));
  }

  private void tick() {
    loop.execute(pairs::tick);
    if (tls != null) {
      tls.refresh(Instant.now()).ifPresent(this::complain);
    }
  }

  /** Connects to a database and its bridge, and returns when either connection has ended. */
  private void dial(SocketAddress address) throws InterruptedException {
    try (Ovsdb database = Ovsdb.connect(address, settings(address));
        OpenFlowSwitch bridge =
            OpenFlowSwitch.connect(bridgeOf(database, address), settings(address))) {
      CompletableFuture.anyOf(
              DatabaseSide.follow(database, pairs, loop).ended,
              BridgeSide.follow(bridge, pairs, loop))
          .get();
    } catch (OpenFlowException | OvsdbException | ExecutionException e) {
      if (!Thread.currentThread().isInterrupted()) {
        complain("the switch at " + Sockets.text(address) + " is not connected: " + e.getMessage());
      }
    }
  }

  /**
   * Beside a database's socket, or at the port on which the database tells the bridge to listen.
   */
  private static SocketAddress bridgeOf(Ovsdb database, SocketAddress address) {
    SwitchIdentity identity = SwitchIdentity.of(database.view());
    if (!identity.obstacle().isEmpty()) {
      throw new OvsdbException("it " + identity.obstacle());
    }
    if (address instanceof UnixDomainSocketAddress unix) {
      return UnixDomainSocketAddress.of(unix.getPath().resolveSibling(identity.bridge() + ".mgmt"));
    }
    return database
        .view()
        .bridge(identity.bridge())
        .map(OvsdbBridge::controllers)
        .orElse(List.of())
        .stream()
        .map(PASSIVE::matcher)
        .filter(Matcher::matches)
        .map(target -> Integer.parseInt(target.group(1)))
        .filter(port -> port <= 0xffff)
        .map(port -> new InetSocketAddress(((InetSocketAddress) address).getAddress(), port))
        .findFirst()
        .orElseThrow(() ->
            new OvsdbException(
                "its bridge does not listen; run quorate control join --listen there"));
  }

  /** Reports a line at most once a minute, since a switch retries every second. */
  private void complain(String line) {
    loop.execute(() -> {
      long nowNs = loop.nowNs();
      complaintsNs.values().removeIf(thenNs -> nowNs - thenNs > COMPLAINT_INTERVAL.toNanos());
      if (complaintsNs.size() < COMPLAINTS_MAX && complaintsNs.putIfAbsent(line, nowNs) == null) {
        loop.report(line);
      }
    });
  }

  /** Closes all connections. The switches keep their flows. */
  @Override
  public void close() {
    loop.execute(() -> pairs.setOpen(false));
    threads.forEach(Thread::interrupt);
    if (bridges != null) {
      bridges.close();
    }
    if (databases != null) {
      databases.close();
    }
  }
}
