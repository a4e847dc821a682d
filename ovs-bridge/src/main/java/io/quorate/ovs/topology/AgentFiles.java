package io.quorate.ovs.topology;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.json.JsonObject;
import io.quorate.base.json.JsonRecords;
import io.quorate.base.json.JsonText;
import io.quorate.base.text.Printable;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.FixedRouting;
import io.quorate.fabric.machines.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The files of the agent that keeps one machine's part of a fabric, in the run directory:
 *
 * <pre>
 *   agent/part.json        the machines, and which one this is
 *   agent/fabric.yaml      the description, also before the part is built
 *   agent/state.json       what the machine must still know after a reboot
 *   agent/links-down.json  the links that are down, as all machines report them
 *   agent/clear-frames     exists while another machine cannot decrypt frames
 *   agent/agent.sock       for the commands of root
 *   agent/peers.sock       for the switch processes
 *   agent/kept/            see {@link RunFile#KEPT}
 *   agent/clients/         the histories of a run's clients
 *   agent/counters/        the flow counters, when a run has asked for them
 * </pre>
 */
public record AgentFiles(Path runDirectory) {
  /** Unlike /run, it outlasts a reboot. */
  static final Path ROOT = Path.of("/var/lib/quorate");

  private static final long FORMAT = 1;

  private record StoredPart(long format, Part part) {}

  private record LinksDown(List<String> links) {}

  /** The directory that holds a run directory for each fabric that this machine has joined. */
  public static Path root() {
    String named = System.getenv(UpOptions.ROOT_VARIABLE);
    return named == null || named.isEmpty() ? ROOT : Path.of(named, ".joined");
  }

  public Path file(String name) {
    return RunFile.AGENT.in(runDirectory).resolve(name);
  }

  public Path socket() {
    return file("agent.sock");
  }

  public Path peersSocket() {
    return file("peers.sock");
  }

  public boolean exist() {
    return Files.exists(file("part.json"));
  }

  public void write(Fabric fabric, Part part) throws IOException {
    RunUser.closeToOthers(runDirectory);
    RunFiles.makeOpen(RunFile.AGENT.in(runDirectory));
    AtomicFile.replace(file("fabric.yaml"), FabricFile.write(fabric));
    JsonText.write(file("part.json"), new StoredPart(FORMAT, part));
    FileTrees.sync(file("fabric.yaml"));
    FileTrees.sync(file("part.json"));
  }

  public Fabric fabric() {
    // Releases up to 0.7.0 do not write the key.
    return FixedRouting.of(FabricFile.read(file("fabric.yaml")));
  }

  /** {@link Part#WHOLE} in a run directory without an agent. */
  public Part part() {
    return read("part.json", StoredPart.class).map(StoredPart::part).orElse(Part.WHOLE);
  }

  public void writeLinksDown(Set<String> links) throws IOException {
    JsonText.write(file("links-down.json"), new LinksDown(List.copyOf(links)));
  }

  Set<String> linksDown() {
    return Set.copyOf(
        read("links-down.json", LinksDown.class).map(LinksDown::links).orElse(List.of()));
  }

  public void writeClearFrames(boolean areNeeded) throws IOException {
    if (!areNeeded) {
      Files.deleteIfExists(file("clear-frames"));
    } else if (!needsClearFrames()) {
      Files.createFile(file("clear-frames"));
    }
  }

  public boolean needsClearFrames() {
    return Files.exists(file("clear-frames"));
  }

  /** Empty if there is no such file. */
  public <T extends Record> Optional<T> read(String name, Class<T> type) {
    Path file = file(name);
    try {
      if (!Files.exists(file)) {
        return Optional.empty();
      }
      JsonObject fields = JsonText.read(file);
      if (fields.has("format") && fields.number("format") != FORMAT) {
        throw new IllegalArgumentException("this version reads only format " + FORMAT);
      }
      return Optional.of(JsonRecords.of(type, fields));
    } catch (IOException | IllegalArgumentException e) {
      throw new TopologyException(
          file + " cannot be read: " + Printable.line(String.valueOf(e.getMessage())), e);
    }
  }
}
