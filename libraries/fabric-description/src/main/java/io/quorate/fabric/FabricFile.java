package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import io.quorate.fabric.pipeline.PipelineFile;
import io.quorate.fabric.pipeline.PipelineSource;
import java.nio.file.Path;
import java.util.Locale;

/** Reads and writes fabric files ({@code docs/files/fabric-file.md}). Thread-safe. */
public final class FabricFile {

  private FabricFile() {}

  /**
   * Reads and checks a fabric.
   *
   * @throws BadFile if the file cannot be read, or anything in it is wrong
   */
  public static Fabric read(Path path) {
    return parse(TextFile.read(path));
  }

  /**
   * Checks a fabric that has been read already.
   *
   * @throws BadFile if anything in it is wrong
   */
  public static Fabric parse(TextFile file) {
    return FabricReader.read(YamlFile.parse(file));
  }

  /**
   * Reads a changed description of a running fabric. Where it leaves them to defaults, the ports
   * and hosts that stay keep their numbers and addresses, and new ones get unused ones.
   *
   * @throws BadFile if anything in it is wrong
   */
  public static Fabric parseChanged(Entry root, Fabric running) {
    return FabricReader.read(root, running);
  }

  /** The same as {@link #parse}. */
  public static Fabric parseFound(TextFile file) {
    return parse(file);
  }

  /**
   * The pipeline of a fabric file, or of a file that holds only apps.
   *
   * @throws BadFile if the file is not YAML
   */
  public static PipelineSource pipeline(TextFile file) {
    Entry root = YamlFile.parse(file);
    return isFabric(root) ? () -> FabricReader.read(root).apps() : PipelineFile.of(root);
  }

  private static boolean isFabric(Entry root) {
    return root.isTable()
        && root.table("a fabric, or apps").sequencedKeySet().stream()
            .map(key -> key.strip().toLowerCase(Locale.ROOT))
            .anyMatch(key -> key.equals("fabric") || key.equals("switches"));
  }

  /**
   * The fabric as YAML with nothing left to defaults; it reads back equal, in this version and in a
   * later one whose defaults differ.
   */
  public static String write(Fabric fabric) {
    return FabricWriter.write(fabric, false);
  }

  /**
   * The text that the machines of a fabric compare. The default batches are written as none, which
   * is what the same file means to release 0.8.0. Such members work together, because only a leader
   * forms batches.
   */
  public static String shared(Fabric fabric) {
    return FabricWriter.write(fabric, true);
  }
}
