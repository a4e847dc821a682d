package io.quorate.operations.data;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import io.quorate.hosts.driver.Upkeep;
import io.quorate.operations.OperationFailure;
import io.quorate.operations.plan.DataPlan;
import io.quorate.operations.plan.FileStep;
import io.quorate.operations.plan.FolderMark;
import io.quorate.operations.plan.Holdings;
import io.quorate.ovs.server.HostOptions;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The real driver of {@link DataPlan}: lists a fabric's folder, and carries out the plan's steps.
 * No other class deletes a server's files.
 *
 * @param root a folder of {@code --data}, or a run directory
 */
public record DataFiles(Path root) {
  /** The folders whose entries a plan needs. */
  private static final Pattern LISTED =
      Pattern.compile("servers|kept|quorate-spare(/kept)?|switches(/[^/]+(/[^/]+(/hosts)?)?)?");

  private static final Pattern FORMER = Pattern.compile(Holdings.FORMER_OF_ALL);

  public Path path(String name) {
    boolean isKept = name.equals("kept") || name.startsWith("kept/");
    return (isKept ? RunFile.KEPT.in(root).resolveSibling(name) : root.resolve(name))
        .toAbsolutePath();
  }

  /** Running members may change their files meanwhile. */
  public Holdings read() throws IOException {
    NavigableSet<String> names = new TreeSet<>();
    list("", names);
    if (Files.isDirectory(path("kept"))) {
      list("kept/", names); // On several machines it is with the agent's files.
    }
    Set<String> empty = new TreeSet<>();
    Map<String, FolderMark> marks = new TreeMap<>();
    for (String name : List.copyOf(names)) {
      if (name.startsWith(Holdings.OUTSIDE) && Files.exists(path(name + Holdings.PROVED))) {
        names.add(name + Holdings.PROVED);
      } else if (name.startsWith("servers/") && name.endsWith(Holdings.MARK)) {
        marks.put(name.substring(0, name.lastIndexOf('.')), readMark(path(name)));
      } else if (!name.startsWith("switches/")
          && Files.isRegularFile(path(name))
          && path(name).toFile().length() == 0) {
        empty.add(name);
      }
    }
    return new Holdings(names, empty, marks);
  }

  /** Throws if a folder cannot be read, since a plan would take that folder for empty. */
  private void list(String folder, Set<String> names) throws IOException {
    List<Path> entries;
    try {
      entries = FileTrees.list(path(folder));
    } catch (NoSuchFileException gone) {
      return;
    }
    for (Path each : entries) {
      String name = folder + each.getFileName();
      if (names.add(name) && LISTED.matcher(name).matches() && Files.isDirectory(each)) {
        list(name + "/", names);
      }
    }
  }

  private static FolderMark readMark(Path file) throws IOException {
    try {
      return FolderMark.parse(Files.readString(file, StandardCharsets.ISO_8859_1));
    } catch (NoSuchFileException gone) {
      return FolderMark.UNKNOWN;
    }
  }

  public void apply(List<FileStep> steps) throws IOException {
    for (FileStep step : steps) {
      switch (step) {
        case FileStep.Delete(String name) when name.startsWith("kept/") -> deleteShared(path(name));
        case FileStep.Delete(String name) when FORMER.matcher(name).matches() ->
            deleteWhole(path(name));
        case FileStep.Delete(String name) -> delete(path(name));
        case FileStep.Rename(String name, String newName) ->
            AtomicFile.renameDurably(path(name), path(newName));
        case FileStep.Create(String name) -> write(path(name), "");
        case FileStep.Copy(String name, String copy) -> copy(path(name), path(copy));
        case FileStep.Mark(String folder, FolderMark mark) ->
            write(path(folder + Holdings.MARK), mark.text());
        case FileStep.Sync(String folder) -> syncAll(path(folder));
      }
    }
  }

  /** The threads of several hosts may delete the same entry. */
  private static synchronized void deleteShared(Path entry) throws IOException {
    delete(entry);
  }

  /** Half a folder must not pass for a way back. A start removes what is left of it. */
  private static synchronized void deleteWhole(Path entry) throws IOException {
    Path rest = entry.resolveSibling("deleted");
    delete(rest);
    if (Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
      AtomicFile.renameDurably(entry, rest);
      delete(rest);
    }
  }

  private static void delete(Path entry) throws IOException {
    if (Files.exists(entry, LinkOption.NOFOLLOW_LINKS)) {
      FileTrees.delete(entry);
      FileTrees.sync(entry.resolveSibling("."));
    }
  }

  private static void write(Path file, String text) throws IOException {
    Files.writeString(
        file, text, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
    FileTrees.sync(file.resolveSibling("."));
  }

  private void copy(Path source, Path target) throws IOException {
    Path draft = target.resolveSibling(target.getFileName() + AtomicFile.NEXT);
    Files.createDirectories(draft.resolveSibling(""));
    try {
      delete(draft);
      new Shell(root).run("cp", "-aT", "--reflink=auto", source.toString(), draft.toString());
      if (Files.isDirectory(draft)) {
        syncAll(draft);
      } else {
        FileTrees.sync(draft);
      }
      AtomicFile.renameDurably(draft, target);
    } finally {
      delete(draft);
    }
  }

  private void syncAll(Path folder) {
    new Shell(root).run("sync", "--file-system", folder.toString());
  }

  /** Throws if the fabric may not start. */
  public DataPlan.Start accept(DataPlan.Decision decision) {
    return switch (decision) {
      case DataPlan.Start start -> start;
      case DataPlan.Refused(DataPlan.Refusal why) -> throw new OperationFailure(words(why));
    };
  }

  private String words(DataPlan.Refusal refusal) {
    return switch (refusal) {
      case FOREIGN_FOLDER ->
          root
              + " is not an empty folder, and was not created by Quorate; give --data a new or empty folder";
      case LOST_KEY -> path(Holdings.KEY) + " is lost; restore it, since no image loads without it";
      case NO_CRIU ->
          "the servers' data is in images, which need CRIU; name a working one with --criu";
    };
  }

  /**
   * The size of all files in a folder. Files may vanish meanwhile, unlike in {@link Files#walk}.
   */
  public static long bytes(Path entry) {
    File[] entries = Files.isSymbolicLink(entry) ? new File[0] : entry.toFile().listFiles();
    return entries == null
        ? entry.toFile().length()
        : Stream.of(entries).map(File::toPath).mapToLong(DataFiles::bytes).sum();
  }

  public static DataPlan.Means meansOf(HostOptions options) {
    return new DataPlan.Means(
        options.criu() != null,
        options.ownFiles().holdData() && options.upkeep().storage() == Upkeep.Storage.DISK);
  }
}
