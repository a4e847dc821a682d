import com.google.googlejavaformat.java.Formatter;
import com.google.googlejavaformat.java.FormatterException;
import com.google.googlejavaformat.java.ImportOrderer;
import com.google.googlejavaformat.java.JavaFormatterOptions;
import com.google.googlejavaformat.java.RemoveUnusedImports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * Checks that every Java source of the project follows google-java-format.
 *
 * <p>{@code Format --check ROOT} names the files that differ and exits 1; {@code Format --fix ROOT}
 * rewrites them. Run by the build ({@code mvn verify}) and by {@code build/format}.
 */
public final class Format {
  public static void main(String[] args) throws IOException, FormatterException {
    if (args.length < 2 || !(args[0].equals("--check") || args[0].equals("--fix"))) {
      System.err.println("usage: Format --check|--fix ROOT");
      System.exit(2);
    }
    boolean fix = args[0].equals("--fix");
    Path root = Path.of(args[1]);
    FileTime begun = FileTime.from(Instant.now());
    Path fine = root.resolve("target/formatted");
    List<Path> files = sources(root, fine);
    List<String> complaints =
        files.parallelStream()
            .map(file -> look(root, file, fix))
            .filter(each -> !each.isEmpty())
            .toList();
    complaints.forEach(System.err::println);
    if (complaints.isEmpty()) {
      Files.createDirectories(fine.getParent());
      Files.write(fine, List.of());
      Files.setLastModifiedTime(fine, begun);
    }
    System.exit(complaints.isEmpty() ? 0 : 1);
  }

  /** Describes a problem with the file that was not fixed; empty if there is none. */
  private static String look(Path root, Path file, boolean fix) {
    try {
      String before = Files.readString(file);
      String after = format(before);
      if (after.equals(before)) {
        return "";
      }
      if (!fix) {
        return "not formatted: " + root.relativize(file) + " (run build/format to fix it)";
      }
      Files.writeString(file, after);
      System.out.println("formatted " + root.relativize(file));
      return "";
    } catch (FormatterException e) {
      return root.relativize(file) + ": cannot be parsed: " + e.getMessage();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String format(String source) throws FormatterException {
    Formatter formatter = new Formatter(JavaFormatterOptions.defaultOptions());
    String imports = ImportOrderer.reorderImports(source, JavaFormatterOptions.Style.GOOGLE);
    return formatter.formatSource(RemoveUnusedImports.removeUnusedImports(imports));
  }

  /** The sources changed since the last clean check; all of them if the build has changed. */
  private static List<Path> sources(Path root, Path fine) throws IOException {
    boolean all = !Files.exists(fine) || isNewer(root.resolve("pom.xml"), fine);
    try (Stream<Path> files = Files.walk(root)) {
      return files
          .filter(f -> f.toString().endsWith(".java"))
          .filter(f -> f.toString().contains("/src/"))
          .filter(f -> !f.toString().contains("/target/"))
          .filter(f -> all || isNewer(f, fine))
          .sorted()
          .toList();
    }
  }

  private static boolean isNewer(Path file, Path other) {
    try {
      return Files.getLastModifiedTime(file).compareTo(Files.getLastModifiedTime(other)) >= 0;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
