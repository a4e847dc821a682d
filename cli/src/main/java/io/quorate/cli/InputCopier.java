package io.quorate.cli;

import io.quorate.base.disk.UncheckedIo;
import io.quorate.cli.SweepInputs.Kind;
import io.quorate.cli.sweep.PlannedRun;
import io.quorate.fabric.pipeline.TablesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Copies what the runs of a sweep read into the sweep's directory. */
final class InputCopier {

  private static final String FOLDER = "files";

  /** A larger directory on a class path has more than a program, so only its classes are taken. */
  private static final long DIRECTORY_BYTES_MAX = 100L << 20;

  /** Where a fabric file names the jar of a switch app, or a class path. */
  private static final Pattern JAR =
      Pattern.compile(
          "\\b(?:jar|protocol|class)\"?: *(?:\"([^\"]+)\"|'([^']+)'|([^,}#\\r\\n]*[^,}#\\s]))");

  private final ProjectFiles files;
  private final Path draft;
  private final boolean fitsClassPath;
  private final Set<String> seen = new HashSet<>();
  private final Map<String, String> copies = new LinkedHashMap<>();
  private final Map<String, Long> copySums = new LinkedHashMap<>();
  private final Map<String, Long> watched = new LinkedHashMap<>();

  private InputCopier(ProjectFiles files, Path draft) {
    this.files = files;
    this.draft = draft;
    this.fitsClassPath = !draft.toString().contains(":");
  }

  static SweepInputs copy(ProjectFiles files, List<PlannedRun> runs, Path draft) {
    InputCopier copier = new InputCopier(files, draft);
    for (PlannedRun run : runs) {
      var _ =
          SweepInputs.renamed(
              run.words(),
              (kind, name) -> {
                if (copier.seen.add(kind.key(name))) {
                  UncheckedIo.run(() -> copier.keep(kind, name));
                }
                return name;
              });
    }
    return new SweepInputs(copier.copies, copier.copySums, copier.watched);
  }

  private void keep(Kind kind, String name) throws IOException {
    switch (kind) {
      case FABRIC -> note(kind, name, fabric(name));
      case FAULTS -> {
        if (!name.equals(ScenarioOptions.NONE) && !name.equals(ScenarioOptions.RANDOM)) {
          note(kind, name, Files.writeString(freeYaml(name), files.faults(name).text()));
        }
      }
      case REQUESTS, CLASSES -> {
        Path path = Path.of(name);
        if (Files.exists(path) && (kind == Kind.REQUESTS || isMovable(path))) {
          note(kind, name, tree(path));
        } else {
          watch(path);
        }
      }
      case SERVER_FILES -> watch(Path.of(name));
      case SHELL_COMMAND -> {
        for (String word : name.split("[\\s'\"=;]+", -1)) {
          if (Files.isRegularFile(Path.of(word))) {
            watch(Path.of(word));
          }
        }
      }
    }
  }

  private void note(Kind kind, String name, Path copy) throws IOException {
    copies.put(kind.key(name), draft.relativize(summed(copy)).toString());
  }

  /** A {@link TablesFile} gets no checksum, because the runs add to that file. */
  private Path summed(Path copy) throws IOException {
    copySums.put(draft.relativize(copy).toString(), SweepInputs.checksum(copy));
    return copy;
  }

  private void watch(Path path) throws IOException {
    // What holds the sweep's directory changes with every run.
    if (Files.isReadable(path) && !draft.toRealPath().startsWith(path.toRealPath())) {
      watched.put(path.toString(), SweepInputs.checksum(path));
    }
  }

  private Path fabric(String name) throws IOException {
    ProjectFiles.Found found = files.foundFabric(name);
    Path copy = freeYaml(name);
    Path original = found.place();
    if (original != null && Files.exists(TablesFile.beside(original).path())) {
      Files.copy(TablesFile.beside(original).path(), TablesFile.beside(copy).path());
    }
    String text =
        JAR.matcher(found.text().text())
            .replaceAll(jar -> Matcher.quoteReplacement(withCopiedJar(jar, found.text().name())));
    return Files.writeString(copy, text);
  }

  private String withCopiedJar(MatchResult entry, String fabric) {
    int group = entry.group(1) != null ? 1 : entry.group(2) != null ? 2 : 3;
    String name = entry.group(group);
    UnaryOperator<String> copy = each -> copyBeside(fabric, each);
    return entry.group().substring(0, entry.start(group) - entry.start())
        + (entry.group().startsWith("jar") ? copy.apply(name) : SweepInputs.withPath(name, copy))
        + entry.group().substring(entry.end(group) - entry.start());
  }

  private String copyBeside(String fabric, String name) {
    Path jar =
        name.startsWith("~/")
            ? Path.of(System.getProperty("user.home"), name.substring(1))
            : Path.of(fabric).resolveSibling(name);
    return Files.exists(jar)
        ? String.valueOf(UncheckedIo.get(() -> summed(tree(jar))).getFileName())
        : name;
  }

  /** A jar may name further jars by paths that start at its own. */
  private boolean isMovable(Path classes) throws IOException {
    if (!fitsClassPath || Files.isDirectory(classes)) {
      return fitsClassPath;
    }
    try (JarFile jar = new JarFile(classes.toFile())) {
      Manifest manifest = jar.getManifest();
      return manifest == null
          || !manifest.getMainAttributes().containsKey(Attributes.Name.CLASS_PATH);
    }
  }

  /** Copies a file or a directory. */
  private Path tree(Path root) throws IOException {
    List<Path> all = SweepInputs.filesIn(root);
    Path copy = free(String.valueOf(root.toAbsolutePath().normalize().getFileName()));
    if (!Files.isDirectory(root)) {
      return Files.copy(root, copy);
    }
    boolean isSmall =
        all.stream().mapToLong(each -> each.toFile().length()).sum() <= DIRECTORY_BYTES_MAX;
    Files.createDirectory(copy);
    for (Path file : all) {
      if (isSmall || file.toString().endsWith(".class")) {
        Path target = copy.resolve(root.relativize(file));
        Files.createDirectories(target.resolveSibling(".").normalize());
        Files.copy(file, target);
      }
    }
    return copy;
  }

  private Path freeYaml(String name) throws IOException {
    return free(name.replaceFirst(".*/", "").replaceFirst("\\.ya?ml$", "") + ".yaml");
  }

  /** A place with about this name, which needs no quotes in a shell or in YAML. */
  private Path free(String name) throws IOException {
    Path folder = Files.createDirectories(draft.resolve(FOLDER));
    String plain = name.replaceAll("[^\\w.-]", "_");
    Path place = folder.resolve(plain);
    for (int number = 2; Files.exists(place); number++) {
      place = folder.resolve(number + "-" + plain);
    }
    return place;
  }
}
