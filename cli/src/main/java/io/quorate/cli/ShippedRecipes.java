package io.quorate.cli;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;

/**
 * Lets the manual's commands name {@code examples/servers/} from any directory. A file of that name
 * in the current directory comes first.
 */
final class ShippedRecipes {
  private static final Pattern FIRST_WORD = Pattern.compile("examples/servers/[\\w./-]+(?=\\s|$)");

  private static final Pattern RECIPE =
      Pattern.compile("((?<!\\S)/\\S*/)?(examples/servers/[\\w-]+/)serve\\b");

  private ShippedRecipes() {}

  /**
   * If the server's command runs a recipe from {@code examples/servers/}, returns the path of the
   * named script in that recipe's folder, quoted for the shell. Null if there is no such script.
   */
  static @Nullable String beside(String server, String script) {
    Matcher recipe = RECIPE.matcher(server);
    if (!recipe.find()) {
      return besideOriginal(server, script);
    }
    return Stream.of(recipe.group(1), System.getProperty("quorate.home", ""))
        .filter(Objects::nonNull)
        .map(home -> Path.of(home, recipe.group(2), script).toAbsolutePath())
        .filter(Files::exists)
        .map(file -> ShellText.word(file.toString()))
        .findFirst()
        .orElse(null);
  }

  /** Finds the script in the shipped recipe whose start script equals the server's program. */
  private static @Nullable String besideOriginal(String server, String script) {
    Path recipes =
        Path.of(System.getProperty("quorate.home", ""), "examples/servers").toAbsolutePath();
    File program = new File(server.strip().replaceFirst("^exec +", "").split("\\s", 2)[0]);
    if (!program.isFile() || !program.canRead() || !Files.isDirectory(recipes)) {
      return null;
    }
    return UncheckedIo.get(() -> FileTrees.list(recipes)).stream()
        .filter(each -> Files.exists(each.resolve(script)))
        .filter(
            each ->
                UncheckedIo.get(() -> Files.mismatch(each.resolve("serve"), program.toPath())) < 0)
        .map(each -> ShellText.word(each.resolve(script).toString()))
        .findFirst()
        .orElse(null);
  }

  private static Path find(Path given) {
    Path shipped = Path.of(System.getProperty("quorate.home", "")).resolve(given);
    return given.startsWith("examples/servers") && !Files.exists(given) && Files.exists(shipped)
        ? shipped
        : given;
  }

  /** For an option that names a file to read. */
  static final class InputFile implements ITypeConverter<Path> {
    @Override
    public Path convert(String text) {
      return find(WordConverters.path(text));
    }
  }

  /** For an option that is a shell command. */
  static final class ShellCommand implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
      Matcher program = FIRST_WORD.matcher(text);
      return program.lookingAt()
          ? ShellText.word(find(Path.of(program.group())).toString())
              + text.substring(program.end())
          : text;
    }
  }
}
