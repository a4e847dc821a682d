package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.NodeNames;
import io.quorate.fabric.Switch;
import io.quorate.hosts.ServiceHosts;
import io.quorate.ovs.edge.OutsideEdge;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The files of a switch process in the run directory:
 *
 * <pre>
 *   switches/S1/control.sock       the control socket
 *   switches/S1/ready              exists once its first start has installed the flows
 *   switches/S1/unused             see {@link UnusedMark}
 *   switches/S1/cache.lease        see {@link CacheLease}
 *   switches/S1/cache.counts       what its XDP cache has counted for each flow
 *   switches/S1/outside-ports1     the ports of the UDP clients of --listen
 *   switches/S1/0/starts           how often its member of service 0 was started
 *   switches/S1/0/log/             the member's write-ahead log
 *   switches/S1/0/registers        what its programs must not lose
 *   switches/S1/0/hosts/           the log of packets, and saved states of the service hosts
 *   switches/S1/0/host-notes.json  see {@link HostNotes}
 *   switches/S1/0-2/               all of these, for group 2, which replaced another
 *   inputs/S1-0-1.inputs           the inputs of the instance since its first start
 *   strains/S1                     its active faults, if any
 * </pre>
 */
public final class SwitchFiles {

  private static final String STARTS = "starts";
  private static final String LOG = "log";
  private static final String REGISTERS = "registers";
  private static final Pattern LATER = Pattern.compile("[0-9]+-([0-9]{1,5})");

  private final Path directory;
  private final String switchName;

  /** Group ids in service order; may be empty if no group was rebuilt. */
  private final List<Integer> groups;

  /** The names of all switches; empty if the groups are. */
  private final List<String> switches;

  private SwitchFiles(
      Path runDirectory, String switchName, List<Integer> groups, List<String> switches) {
    this.switches = switches;
    this.directory = runDirectory;
    this.switchName = switchName;
    this.groups = groups;
  }

  /** For a fabric in which no group was rebuilt. */
  public SwitchFiles(Path runDirectory, String switchName) {
    this(runDirectory, switchName, List.of(), List.of());
  }

  public SwitchFiles(Deployment live, String switchName) {
    this(live.runDirectory(), switchName, live.fabric());
  }

  public SwitchFiles(Path runDirectory, String switchName, Fabric fabric) {
    this(
        runDirectory,
        switchName,
        fabric.services().stream().map(each -> each.group().id()).toList(),
        fabric.switches().stream().map(Switch::name).toList());
  }

  Path runDirectory() {
    return directory;
  }

  /** Everything of the switch but its recorded inputs. */
  public Path own() {
    return RunFile.SWITCHES.in(directory).resolve(NodeNames.word(switchName));
  }

  /**
   * A rebuilt group has its own directory, so the description alone selects the current group. A
   * switch that has lost it sees it at the others, and does not go back to the former group's.
   */
  private Path instance(int serviceIndex) {
    String later = groups.isEmpty() ? "" : serviceIndex + "-" + groups.get(serviceIndex);
    Path all = RunFile.SWITCHES.in(directory);
    boolean isRebuilt =
        switches.stream()
            .anyMatch(each -> Files.isDirectory(all.resolve(NodeNames.word(each)).resolve(later)));
    return own().resolve(isRebuilt ? later : Integer.toString(serviceIndex));
  }

  /** Creates the files of a rebuilt group and returns the path for its log. */
  public Path begin(int serviceIndex, int group, int starts) throws IOException {
    Path later = own().resolve(serviceIndex + "-" + group);
    Files.createDirectories(later);
    if (Files.exists(registers(serviceIndex))) {
      Files.copy(
          registers(serviceIndex), later.resolve(REGISTERS), StandardCopyOption.REPLACE_EXISTING);
      FileTrees.sync(later.resolve(REGISTERS));
    }
    AtomicFile.replaceDurably(later.resolve(STARTS), starts + "\n");
    FileTrees.sync(own());
    return later.resolve(LOG);
  }

  /**
   * Copies the packet log and the saved states to the files of a rebuilt group, as far as they hold
   * slots below this one.
   *
   * @return true if they held later ones
   */
  public boolean copyPackets(int serviceIndex, SwitchFiles next, long slot) throws IOException {
    try (DiskHostFiles former = new DiskHostFiles(hosts(serviceIndex));
        DiskHostFiles copy = new DiskHostFiles(next.hosts(serviceIndex))) {
      for (String name : former.names()) {
        Files.copy(former.release(name), copy.release(name));
      }
      ServiceHosts.cutBack(copy, slot);
      ChangedFiles copied = new ChangedFiles(next.hosts(serviceIndex));
      copy.names().forEach(copied::add);
      copied.sync();
      return former.names().stream().anyMatch(name -> copy.size(name) < former.size(name));
    }
  }

  /** Ids of rebuilt groups that have a directory, complete or not. */
  public List<Integer> laterGroups() throws IOException {
    if (!Files.isDirectory(own())) {
      return List.of();
    }
    return FileTrees.list(own()).stream()
        .map(each -> LATER.matcher(each.getFileName().toString()))
        .filter(Matcher::matches)
        .map(each -> Integer.parseInt(each.group(1)))
        .toList();
  }

  public Path control() {
    return own().resolve("control.sock");
  }

  Path ready() {
    return own().resolve("ready");
  }

  Path cacheLease() {
    return own().resolve("cache.lease");
  }

  Path cachedCounts() {
    return own().resolve("cache.counts");
  }

  public Path faults() {
    return RunFile.PROCESS_FAULTS.in(directory).resolve(NodeNames.word(switchName));
  }

  /** The intact log, saved during a log-lost fault. */
  public Path keptLog(int serviceIndex) {
    return instance(serviceIndex).resolve("log.whole");
  }

  /** The copy that a disk-set-back fault restores. */
  public Path logImage(int serviceIndex) {
    return instance(serviceIndex).resolve("log.image");
  }

  public Path log(int serviceIndex) {
    return instance(serviceIndex).resolve(LOG);
  }

  public Path registers(int serviceIndex) {
    return instance(serviceIndex).resolve(REGISTERS);
  }

  Path hosts(int serviceIndex) {
    return instance(serviceIndex).resolve("hosts");
  }

  Path hostNotes(int serviceIndex) {
    return instance(serviceIndex).resolve("host-notes.json");
  }

  /** Creates the registers and the count of starts, so that a missing file is a lost one. */
  public void create(int serviceIndex, int count) {
    create(serviceIndex, count, 0);
  }

  /** The same for a switch that counts as having started so often. */
  public void create(int serviceIndex, int count, int starts) {
    try {
      Files.createDirectories(instance(serviceIndex));
      Files.write(registers(serviceIndex), new byte[count * Long.BYTES]);
      Files.writeString(instance(serviceIndex).resolve(STARTS), starts + "\n");
    } catch (IOException e) {
      throw BadFile.whole(
          registers(serviceIndex).toString(),
          "cannot be written: " + e,
          "check that the disk has room");
    }
  }

  /** A switch that began again from zero would repeat packets, their numbers and incarnations. */
  public void requireIntact(int serviceIndex) {
    for (Path file : List.of(registers(serviceIndex), instance(serviceIndex).resolve(STARTS))) {
      if (!Files.exists(file)) {
        throw BadFile.whole(
            file.toString(),
            "is lost, so the switch does not know what it has done before",
            "for a fabric on disk on one machine, run `quorate live down` and the same `live up`; on several machines, use `quorate live replace`");
      }
    }
  }

  /**
   * True if a switch's stored counters for one service have survived: the count of starts is
   * readable, and the file of persistent registers has the expected {@code count} entries.
   */
  public boolean isIntact(int serviceIndex, int count) {
    try {
      return Files.size(registers(serviceIndex)) == (long) count * Long.BYTES
          && Files.readString(instance(serviceIndex).resolve(STARTS)).matches("\\d{1,10}\\s*");
    } catch (IOException lost) {
      return false;
    }
  }

  public MappedRegisters openRegisters(int serviceIndex, int count) {
    requireIntact(serviceIndex);
    return MappedRegisters.open(registers(serviceIndex), count);
  }

  /**
   * Maps the file that stores the ports of {@code --listen}'s UDP clients. A new file is filled
   * with zeros first, because a write to a sparse mapping fails on a full disk.
   */
  MappedRegisters openOutsidePorts() {
    Path file = own().resolve("outside-ports1");
    int bytes = OutsideEdge.REGISTERS * Long.BYTES;
    if (file.toFile().length() != bytes) {
      UncheckedIo.run(() -> Files.write(file, new byte[bytes]));
    }
    return MappedRegisters.open(file, OutsideEdge.REGISTERS);
  }

  Path inputs(int serviceIndex, int start) {
    String name = NodeNames.word(switchName) + "-" + serviceIndex + "-" + start + ".inputs";
    return RunFile.INPUTS.in(directory).resolve(name);
  }

  /** Durably increments and returns the incarnation number, which starts at 1. */
  public int countStart(int serviceIndex) {
    Path file = instance(serviceIndex).resolve(STARTS);
    try {
      Files.createDirectories(instance(serviceIndex));
      Files.createDirectories(RunFile.INPUTS.in(directory));
      int start = Files.exists(file) ? Integer.parseInt(Files.readString(file).strip()) + 1 : 1;
      if (Files.exists(file)) {
        // Within one sector this is atomic too, and it works on a full disk.
        Files.writeString(file, start + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
      } else {
        AtomicFile.replaceDurably(file, start + "\n");
      }
      return start;
    } catch (IOException | NumberFormatException e) {
      throw BadFile.whole(
          file.toString(),
          "cannot be updated: " + e,
          "check that the disk has room, and no errors");
    }
  }
}
