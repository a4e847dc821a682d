package io.quorate.fabric.fault;

import io.quorate.base.file.Entry;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.TopologyChange;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Objects;

/** Reads the value of {@code reload}: the path of a fabric file, or such a file's contents. */
final class ReloadReader {
  static final String KEY = "reload";

  private ReloadReader() {}

  static Fabric read(Entry entry, Fabric running) {
    if (running.hasPaxos()) {
      throw entry.bad("a reload is for plain networks", "use reconfigure to change a Paxos group");
    }
    Fabric changed = FabricFile.parseChanged(entry.isTable() ? entry : file(entry), running);
    if (changed.hasPaxos() || !Objects.equals(running.sampling(), changed.sampling())) {
      throw entry.bad("a reload cannot change \"paxos\" or \"sampling\"", "leave them as they are");
    }
    var _ = TopologyChange.between(running, changed);
    return changed;
  }

  /** A relative path starts at the directory of the fault file. */
  private static Entry file(Entry entry) {
    String text = entry.text("the path of a fabric file");
    try {
      return YamlFile.parse(TextFile.read(Path.of(entry.file()).resolveSibling(text)));
    } catch (InvalidPathException e) {
      throw entry.bad(Entry.quoted(text) + " is not a path", "write one like campus-2.yaml");
    }
  }
}
