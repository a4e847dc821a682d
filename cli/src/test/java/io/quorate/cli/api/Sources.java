package io.quorate.cli.api;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A checkout's source files, and which of them are offered to programs.
 *
 * <p>A package says so in a paragraph of its Javadoc that begins with "Offered to programs" or
 * "Internal:". The types that this paragraph names after "except for" are the other way round.
 *
 * @param roots the folder {@code src/main/java} of each module
 * @param offered the offered files, with the {@code package-info.java} of their packages
 */
public record Sources(List<Path> roots, List<Path> offered) {

  private static final String MAIN = "src/main/java";
  private static final String PACKAGE_INFO = "package-info.java";
  private static final Pattern STATUS =
      Pattern.compile("<p>(Offered to programs|Internal:).*?(?:except for(.*?))?(?:<p>|\\*/)");
  private static final Pattern TYPE = Pattern.compile("\\{@(?:code|link) ([A-Z]\\w*)}");

  /** The folders of the product's modules. */
  public static List<Path> modules(Path checkout) throws IOException {
    List<Path> modules = new ArrayList<>();
    for (Path folder : list(checkout)) {
      boolean isGroup = folder.endsWith("services") || folder.endsWith("libraries");
      (isGroup ? list(folder) : List.of(folder))
          .stream()
              .filter(each -> Files.isDirectory(each.resolve(MAIN)) && !Files.isSymbolicLink(each))
              .forEach(modules::add);
    }
    return modules;
  }

  public static Sources of(Path checkout) throws IOException {
    List<Path> roots = modules(checkout).stream().map(each -> each.resolve(MAIN)).toList();
    List<Path> offered = new ArrayList<>();
    for (Path root : roots) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path info : files.filter(each -> each.endsWith(PACKAGE_INFO)).sorted().toList()) {
          offered.addAll(offeredBeside(info));
        }
      }
    }
    return new Sources(roots, offered);
  }

  /** {@code build/api}: prints the files as Javadoc wants them, below their modules' sources. */
  static void main() throws IOException {
    Sources sources = of(Path.of("."));
    IO.println(
        sources.offered.stream()
            .flatMap(file ->
                sources.roots.stream().filter(file::startsWith).map(root -> root.relativize(file)))
            .map(Path::toString)
            .collect(joining(",")));
  }

  private static List<Path> offeredBeside(Path info) throws IOException {
    Matcher status = STATUS.matcher(Files.readString(info).replaceAll("\n \\*(?!/)|\n", ""));
    if (!status.find()) {
      return List.of();
    }
    List<Path> exceptions =
        TYPE.matcher(status.group(2) == null ? "" : status.group(2))
            .results()
            .map(type -> info.resolveSibling(type.group(1) + ".java"))
            .toList();
    for (Path file : exceptions) {
      if (!Files.exists(file)) {
        throw new IllegalStateException(
            info + " names " + file.getFileName() + ", which is not in that package");
      }
    }
    if (status.group(1).equals("Internal:")) {
      return exceptions.isEmpty()
          ? List.of()
          : Stream.concat(exceptions.stream(), Stream.of(info)).toList();
    }
    return list(info.resolveSibling("")).stream()
        .filter(each -> each.toString().endsWith(".java") && !exceptions.contains(each))
        .toList();
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.sorted().toList();
    }
  }
}
