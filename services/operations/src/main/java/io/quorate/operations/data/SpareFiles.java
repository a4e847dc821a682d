package io.quorate.operations.data;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import io.quorate.ovs.topology.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps backup copies of the files in a {@code --data} folder that all members need, such as the
 * fabric file, so that the loss of one such file does not stop the whole fabric.
 */
record SpareFiles(Path data) {
  private static final List<String> CHANGING =
      List.of(DataFolder.MANIFEST, "fabric.yaml", "kept/environment1.json");

  /**
   * The files of a {@code --data} folder that are backed up only once. These files never change, so
   * updating a backup could only copy damage.
   */
  private static final List<String> FIXED =
      List.of("kept/image1.key", "kept/files", "kept/files1.digest");

  Path folder() {
    return data.resolve("quorate-spare");
  }

  void keep() throws IOException {
    for (String name : CHANGING) {
      Path spare = folder().resolve(name);
      if (Files.exists(spare)
          && (!Files.exists(data.resolve(name))
              || Files.mismatch(spare, data.resolve(name)) >= 0)) {
        Files.delete(spare);
      }
    }
    copyMissing(data, folder());
  }

  void restore() throws IOException {
    copyMissing(folder(), data);
  }

  private void copyMissing(Path from, Path to) throws IOException {
    for (String name : Stream.concat(CHANGING.stream(), FIXED.stream()).toList()) {
      Path target = to.resolve(name);
      Path source = from.resolve(name);
      boolean isEmptied =
          Files.isRegularFile(target) && Files.size(target) == 0 && source.toFile().length() > 0;
      if (Files.exists(source) && (isEmptied || !Files.exists(target))) {
        copy(source, to.resolve(name + AtomicFile.NEXT), target);
      }
    }
  }

  private void copy(Path source, Path draft, Path target) throws IOException {
    Shell shell = new Shell(data);
    Files.createDirectories(draft.resolveSibling(""));
    try {
      shell.run("cp", "-aT", "--reflink=auto", source.toString(), draft.toString());
      shell.run("sync", Files.isDirectory(draft) ? "--file-system" : "--", draft.toString());
      AtomicFile.renameDurably(draft, target);
    } finally {
      if (Files.exists(draft)) {
        FileTrees.delete(draft);
      }
    }
  }
}
