package io.quorate.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;

/**
 * Lets the manual's commands name {@code examples/servers/} from any directory. A file of that name
 * in the current directory comes first.
 */
final class ShippedRecipes {
  private static final Pattern FIRST_WORD = Pattern.compile("examples/servers/[\\w./-]+(?=\\s|$)");

  private static final Pattern RECIPE = Pattern.compile("(examples/servers/[\\w-]+/)serve\\b");

  private ShippedRecipes() {}

  /**
   * The command of a further script of the recipe that a server's command runs; null if there is
   * none.
   */
  static @Nullable String beside(String server, String script) {
    Matcher recipe = RECIPE.matcher(server);
    Path file =
        recipe.find()
            ? Path.of(System.getProperty("quorate.home", ""), recipe.group(1), script)
                .toAbsolutePath()
            : null;
    return file != null && Files.exists(file) ? ShellText.word(file.toString()) : null;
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
