package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.base.file.TextFile;
import io.quorate.cli.topology.TopologyFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.TypeConversionException;

/**
 * Finds the fabric, pipeline and fault files that a user names: at the given path, else in the
 * project's directory, else among those that are shipped inside the jar. So {@code
 * fabrics/wan-three.yaml} is found from everywhere, and shipped ones by their bare names, too:
 * {@code wan-three}.
 */
final class ProjectFiles {

  private static final String SUFFIX = ".yaml";
  private static final List<String> FOLDERS = List.of("fabrics/", "faults/", "pipelines/");

  private final @Nullable Path home;

  ProjectFiles(@Nullable Path home) {
    this.home = home;
  }

  /**
   * A file that was found.
   *
   * @param place where it is; null inside the jar
   */
  record Found(TextFile text, @Nullable Path place) {}

  Found foundFabric(String name) {
    return notOfAnotherTool(name, "fabrics/");
  }

  private Found notOfAnotherTool(String name, String... folders) {
    if (TopologyFormat.isTopo(name) && !Files.exists(path(name))) {
      throw toImport(name, "a topology of Mininet", "--topo " + name);
    }
    Found found = read(name, folders);
    Optional<TopologyFormat> format = TopologyFormat.of(found.text());
    if (format.isPresent()) {
      throw toImport(name, format.get().toString(), ShellText.word(name));
    }
    return found;
  }

  private static BadFile toImport(String name, String what, String arguments) {
    return BadFile.whole(
        name,
        "is " + what + ", and no fabric file",
        "make one with `quorate import " + arguments + "`");
  }

  /** Finds a pipeline file or a fabric file. */
  Found pipeline(String name) {
    return notOfAnotherTool(name, "pipelines/", "fabrics/");
  }

  TextFile faults(String name) {
    return read(name, "faults/").text();
  }

  /**
   * The files that a name with {@code *} or {@code ?} in its last part matches, here or else in the
   * project's directory, in alphabetical order; any other name as it is.
   *
   * @throws BadFile if none matches
   */
  List<String> matching(String name) {
    int start = name.lastIndexOf('/') + 1;
    String pattern = name.substring(start);
    if (!pattern.matches("[^\\[{\\\\]*[*?][^\\[{\\\\]*") || Files.exists(path(name))) {
      return List.of(name);
    }
    String folder = name.substring(0, start);
    Path here = path(folder + ".");
    List<String> found = new ArrayList<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(
            home == null || Files.exists(here) ? here : home.resolve(here), pattern)) {
      files.forEach(file -> found.add(folder + file.getFileName()));
    } catch (IOException e) {
      throw BadFile.whole(name, "cannot be listed: " + FileErrors.of(here, e), "check the folder");
    }
    if (found.isEmpty()) {
      throw BadFile.whole(name, "matches no file", "check the pattern");
    }
    return found.stream().sorted().toList();
  }

  private Found read(String name, String... folders) {
    if (name.isEmpty()) {
      throw BadFile.whole("\"\"", "the file name is empty", "name a YAML file");
    }
    Path given = path(name);
    if (given.isAbsolute() || (Files.exists(given) && !Files.isDirectory(given))) {
      return new Found(TextFile.read(given), given);
    }
    List<String> names = new ArrayList<>(List.of(name, name + SUFFIX));
    for (String folder : folders) {
      names.addAll(List.of(folder + name, folder + name + SUFFIX));
    }
    for (String each : names) {
      Found ours = ours(name, path(each).normalize());
      if (ours != null) {
        return ours;
      }
    }
    if (!Files.exists(given)) {
      for (String folder : folders) {
        adviseOn(name, folder);
      }
    }
    return new Found(TextFile.read(given), given);
  }

  private @Nullable Found ours(String name, Path file) {
    Path beside = home == null ? null : home.resolve(file);
    if (beside != null && Files.isRegularFile(beside)) {
      return new Found(new TextFile(name, TextFile.read(beside).text()), beside);
    }
    TextFile shipped = shipped(name, file.toString());
    return shipped == null ? null : new Found(shipped, null);
  }

  /** Suggests a shipped file for a misspelled name. */
  private void adviseOn(String name, String folder) {
    List<String> known = new ArrayList<>();
    if (home != null && Files.isDirectory(home.resolve(folder))) {
      UncheckedIo.get(() -> FileTrees.list(home.resolve(folder))).stream()
          .map(file -> String.valueOf(file.getFileName()))
          .filter(file -> file.endsWith(SUFFIX))
          .map(file -> file.substring(0, file.length() - SUFFIX.length()))
          .forEach(known::add);
    }
    String bare = name.replaceFirst("^" + folder, "").replaceFirst("\\" + SUFFIX + "$", "");
    Nearest.of(bare, known)
        .ifPresent(near -> {
          throw BadFile.whole(name, "no such file", "did you mean " + near + "?");
        });
  }

  private static Path path(String name) {
    try {
      return WordConverters.path(name);
    } catch (TypeConversionException e) {
      throw BadFile.whole(
          "'" + name + "'", "is not a valid file name", "give another, or set LC_ALL=C.UTF-8");
    }
  }

  private static @Nullable TextFile shipped(String name, String resource) {
    if (FOLDERS.stream().noneMatch(resource::startsWith)) {
      return null;
    }
    try (InputStream in = ProjectFiles.class.getResourceAsStream("/" + resource)) {
      return in == null ? null : TextFile.of(name, in.readNBytes(TextFile.BYTES_MAX + 1));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
