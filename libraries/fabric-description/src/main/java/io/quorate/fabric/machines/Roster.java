package io.quorate.fabric.machines;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.Link;
import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * What one machine knows of the others, and what follows from that. The driver reports events, and
 * sends {@link #report} to all others. There is no master. Not thread-safe.
 *
 * <ul>
 *   <li>A fabric begins when all machines answer and none has found a problem. After that no
 *       machine waits for another.
 *   <li>A silent machine may only have lost its control connection, so silence takes no link down
 *       that has BFD. If the machine is dead, its neighbours' ports say so.
 * </ul>
 */
public final class Roster {
  private final Fabric fabric;
  private final Part part;
  private final MachineReport.Setup setup;
  private final long disk;

  /** The latest report of each machine that is connected. */
  private final Map<String, MachineReport> reports = new LinkedHashMap<>();

  private final Map<String, String> silences = new LinkedHashMap<>();

  /** The machines whose probes have arrived, and whether one had the size of the longest frame. */
  private final Map<String, Boolean> probes = new LinkedHashMap<>();

  /** The version that each machine has reported last, also if it is silent now. */
  private final Map<String, String> versions = new LinkedHashMap<>();

  private final Set<String> down = new TreeSet<>();
  private @Nullable Founding founding;
  private List<String> obstacles = List.of();
  private List<String> ownDown = List.of();

  /** {@code disk} and {@code founding} are what the machine has stored. */
  public Roster(
      Fabric fabric, Part part, MachineReport.Setup setup, long disk, @Nullable Founding founding) {
    this.fabric = fabric;
    this.part = part;
    this.setup = setup;
    this.disk = disk;
    this.founding = founding;
    partStopped();
  }

  /** Returns false if the machine has said the same before. */
  public boolean heard(String machine, MachineReport report) {
    versions.put(machine, report.setup().version());
    return !report.equals(reports.put(machine, report));
  }

  /** The control connection has ended, or could not be made. */
  public void lost(String machine, String reason) {
    if (reports.remove(machine) != null) {
      probes.remove(machine, true); // A success must be shown again; a known fault stays known.
    }
    silences.put(machine, reason.replace(';', ','));
  }

  /** A datagram of that machine has reached the tunnel port. */
  public void probed(String machine, boolean isLongest) {
    probes.merge(machine, isLongest, Boolean::logicalOr);
  }

  /** What is wrong with this machine itself. */
  public void obstaclesChanged(List<String> all) {
    obstacles = List.copyOf(all);
  }

  /** The part is not built, as at first, so none of its ports is live. */
  public void partStopped() {
    ownDown =
        part.links(fabric).stream().filter(fabric.switchLinks()::contains).map(Link::name).toList();
  }

  /** The links whose port here is not live. */
  public void portsChanged(Set<String> links) {
    ownDown = List.copyOf(new TreeSet<>(links));
  }

  /** The driver has stored this founding durably. */
  public void founded(Founding stored) {
    founding = stored;
  }

  public MachineReport report() {
    return new MachineReport(setup, disk, founding, ownProblems(), ownDown);
  }

  /** The founding for which the machine may build its part now; null while it must wait. */
  public @Nullable Founding founding() {
    if (founding != null) {
      return founding;
    }
    for (MachineReport each : reports.values()) {
      if (each.setup().equals(setup) && each.founding() != null && namesOwnDisk(each.founding())) {
        return each.founding();
      }
    }
    if (!problems().isEmpty()) {
      return null;
    }
    return Founding.of(
        part.machines().names().stream()
            .map(name ->
                name.equals(part.name()) ? disk : Objects.requireNonNull(reports.get(name)).disk())
            .toList());
  }

  /**
   * Why this machine cannot replace a dead one of the fabric with that founding; empty if it can.
   */
  public String objectionToSucceeding(Founding theirs) {
    if (founding != null) {
      return founding.equals(theirs) ? "" : part.name() + " has logs of another group";
    }
    if (!obstacles.isEmpty()) {
      return obstacles.getFirst();
    }
    return reports.entrySet().stream()
        .filter(each -> theirs.equals(each.getValue().founding()))
        .map(each -> difference(each.getKey(), each.getValue().setup()).orElse(""))
        .max(Comparator.naturalOrder())
        .orElse(part.name() + " has not heard from the other machines yet");
  }

  /** Why this machine must stop: another one runs a release before 0.8.0. */
  public Optional<String> refusal() {
    return reports.entrySet().stream()
        .filter(each -> each.getValue().setup().version().matches("0\\.[1-7]\\..*"))
        .findFirst()
        .map(each ->
            "%s runs version %s, with which %s cannot work; stop all machines, and upgrade them together"
                .formatted(each.getKey(), each.getValue().setup().version(), setup.version()));
  }

  /**
   * True while a machine is known to run a release before 0.10.0, which cannot decrypt frames. Only
   * its own report, which comes over TLS, makes this true.
   */
  public boolean needsClearFrames() {
    return versions.values().stream().anyMatch(each -> each.matches("0\\.[1-9]\\..*"));
  }

  private boolean namesOwnDisk(Founding other) {
    return other.disks().indexOf(disk) == part.machines().names().indexOf(part.name());
  }

  /**
   * What this machine has found, or else what the connected ones have. A remedy follows the first
   * semicolon.
   */
  public List<String> problems() {
    List<String> own = ownProblems();
    return own.isEmpty()
        ? reports.values().stream().flatMap(each -> each.problems().stream()).distinct().toList()
        : own;
  }

  private List<String> ownProblems() {
    List<String> problems = new ArrayList<>(obstacles);
    for (Machine each : part.machines().all()) {
      if (!each.name().equals(part.name())) {
        problem(each).ifPresent(problems::add);
      }
    }
    return problems;
  }

  private Optional<String> problem(Machine other) {
    MachineReport report = reports.get(other.name());
    if (report == null) {
      return Optional.of(
          "%s does not answer %s at %s:%s (%s); check that `quorate live join` runs there with keys of the same set, and that the TCP port is open"
              .formatted(
                  other.name(),
                  part.name(),
                  other.address(),
                  part.machines().controlPort(),
                  silences.getOrDefault(other.name(), "not connected yet")));
    }
    return difference(other.name(), report.setup())
        .or(() -> foreignFounding(other.name(), report.founding()))
        .or(() ->
            founding == null && report.founding() == null
                ? tunnelProblem(other)
                : Optional.empty());
  }

  private Optional<String> difference(String other, MachineReport.Setup theirs) {
    if (!theirs.version().equals(setup.version())) {
      return Optional.of(
          "%s runs version %s, and %s runs %s; install the same on all machines, one at a time if they serve"
              .formatted(other, theirs.version(), part.name(), setup.version()));
    }
    if (!theirs.file().equals(setup.file())) {
      return Optional.of(
          "%s has another fabric file than %s; copy one to all machines"
              .formatted(other, part.name()));
    }
    if (!theirs.options().equals(setup.options())) {
      return Optional.of(
          "%s has \"%s\", and %s has \"%s\"; give all machines the same"
              .formatted(other, theirs.options(), part.name(), setup.options()));
    }
    return Optional.empty();
  }

  private Optional<String> foreignFounding(String other, @Nullable Founding theirs) {
    String remedy =
        "; `quorate live down NAME --delete-data` on any machine erases all, and they can then join again";
    if (theirs == null || theirs.equals(founding)) {
      return Optional.empty();
    }
    if (founding != null) {
      return Optional.of(
          "%s and %s have logs of different groups".formatted(other, part.name()) + remedy);
    }
    return namesOwnDisk(theirs)
        ? Optional.empty()
        : Optional.of(
            "%s no longer has the files with which the fabric began, so it stays out; run `quorate live replace %<s` on another machine"
                .formatted(part.name()));
  }

  private Optional<String> tunnelProblem(Machine other) {
    Boolean longest = probes.get(other.name());
    if (Boolean.TRUE.equals(longest) || !part.tunnelPeers(fabric).contains(other)) {
      return Optional.empty();
    }
    return Optional.of(
        longest == null
            ? "no datagram of %s reaches UDP port %s of %s; open that port for the tunnels"
                .formatted(other.name(), part.machines().tunnelPort(), part.name())
            : "the network from %s to %s does not carry packets of %s bytes; raise its MTU, or set the fabric's \"mtu\" %s bytes below it"
                .formatted(
                    other.name(),
                    part.name(),
                    fabric.mtuBytes() + Machines.TUNNEL_BYTES,
                    Machines.TUNNEL_BYTES));
  }

  /** The links between switches that are down. One whose ends are both silent stays as it was. */
  public Set<String> linksDown() {
    for (Link link : fabric.switchLinks()) {
      List<Machine> ends = part.machines().of(link);
      List<List<String>> known =
          ends.stream().map(this::portsDown).flatMap(Optional::stream).toList();
      boolean isUnwatched = known.size() < ends.size() && link.bfdIntervalNs() == 0;
      if (isUnwatched || known.stream().anyMatch(each -> each.contains(link.name()))) {
        down.add(link.name());
      } else if (!known.isEmpty()) {
        down.remove(link.name());
      }
    }
    return new TreeSet<>(down);
  }

  private Optional<List<String>> portsDown(Machine machine) {
    return machine.name().equals(part.name())
        ? Optional.of(ownDown)
        : Optional.ofNullable(reports.get(machine.name())).map(MachineReport::linksDown);
  }
}
