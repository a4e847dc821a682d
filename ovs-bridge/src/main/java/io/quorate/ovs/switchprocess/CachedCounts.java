package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.AtomicFile;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.TopologyException;
import io.quorate.trunk.socket.ControlSocket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a switch's cache has counted for its flows. The counts are in a file, because flows outlive
 * the process. Not thread-safe.
 */
public final class CachedCounts {

  private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(10);

  private final Path file;
  private final Map<Flow.Key, CountedFlow> counts = new LinkedHashMap<>();
  private boolean changed;

  /** Reads the file, if it exists. */
  CachedCounts(Path file) {
    this.file = file;
    try {
      if (Files.exists(file)) {
        add(Files.readAllLines(file).stream().map(CountedFlow::parse).toList());
      }
    } catch (IOException | FlowSyntaxException e) {
      throw new TopologyException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  /** The current counts of a switch, or the last that its process saved if it does not answer. */
  public static CachedCounts of(Deployment live, String switchName) {
    SwitchFiles files = new SwitchFiles(live, switchName);
    if (Files.exists(files.cacheLease())) {
      try (ControlSocket.Client client = ControlSocket.Client.connect(files.control())) {
        var _ =
            client.send(new SwitchRequest.SaveCounts(), ControlSocket.Done.class, ANSWER_TIMEOUT);
      } catch (IOException silent) {
        // It saves them at each check of its flows, too.
      }
    }
    return new CachedCounts(files.cachedCounts());
  }

  /** Adds the cache's counts to those of the switch. */
  public CountedFlow plus(CountedFlow flow) {
    CountedFlow cached = counts.get(flow.flow().key());
    return cached == null
        ? flow
        : new CountedFlow(
            flow.flow(), flow.packets() + cached.packets(), flow.bytes() + cached.bytes());
  }

  void add(List<CountedFlow> more) {
    more.forEach(each -> counts.put(each.flow().key(), plus(each)));
    changed |= !more.isEmpty();
  }

  void forget(Predicate<Flow.Key> flows) {
    changed |= counts.keySet().removeIf(flows);
  }

  void save() throws IOException {
    if (changed) {
      AtomicFile.replace(
          file, counts.values().stream().map(each -> each + "\n").collect(Collectors.joining()));
      changed = false;
    }
  }
}
