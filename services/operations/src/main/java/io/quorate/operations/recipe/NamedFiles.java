package io.quorate.operations.recipe;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that the user has given to a server: those that its command names, and those that such
 * a file names in turn. What a server reads by itself, such as libraries and the list of accounts,
 * is the machine's.
 */
public final class NamedFiles {
  private static final int DEPTH_MAX = 3;
  private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}_./+@-]+");

  private final Set<Path> paths = new HashSet<>();

  public NamedFiles(ServerCommand command) {
    Set<Path> next = command.named();
    for (int depth = 0; depth < DEPTH_MAX; depth++) {
      next =
          next.stream()
              .filter(paths::add)
              .flatMap(each -> namedIn(each, command.folders()))
              .collect(Collectors.toSet());
    }
    paths.addAll(next);
    paths.addAll(paths.stream().map(NamedFiles::real).toList());
  }

  private static Stream<Path> namedIn(Path file, Set<Path> workingFolders) {
    List<Path> folders =
        Stream.concat(Stream.of(file.resolveSibling("")), workingFolders.stream()).toList();
    return ServerCommand.textOf(file)
        .lines()
        .filter(each -> !each.strip().startsWith("#"))
        .flatMap(SEPARATOR::splitAsStream)
        .filter(each -> !each.isEmpty())
        .distinct()
        .flatMap(word -> folders.stream().flatMap(at -> ServerCommand.resolve(at, word).stream()));
  }

  /** A name without an ending stands for a module, and a folder for the files below it. */
  public boolean contains(Path file) {
    return Stream.of(file, real(file))
        .anyMatch(each ->
            paths.contains(each)
                || paths.contains(Path.of(each.toString().replaceFirst("\\.\\w+$", "")))
                || paths.stream().anyMatch(at -> each.startsWith(at) && isUsersFolder(at)));
  }

  /** Folders such as /etc and /usr/lib have the files of all programs. */
  private static boolean isUsersFolder(Path folder) {
    return folder.getNameCount() > 1 && !folder.toString().matches("/(usr(?!/local/.)|lib\\w*)/.*");
  }

  private static Path real(Path file) {
    try {
      return Files.exists(file) ? file.toRealPath() : file;
    } catch (IOException gone) {
      return file;
    }
  }
}
