package io.quorate.cli;

import io.quorate.operations.recipe.Recipe;
import io.quorate.operations.recipe.ServerCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;

/**
 * Finds the recipes of {@code examples/servers/}, which a command may name from any directory. A
 * file of that name in the current directory comes first.
 */
final class ShippedRecipes {
  private static final Pattern FIRST_WORD = Pattern.compile("examples/servers/[\\w./-]+(?=\\s|$)");

  private ShippedRecipes() {}

  /**
   * The named script of the recipe that a server's command runs, quoted for the shell. Null if
   * there is no such script.
   */
  static @Nullable String beside(String server, String script) {
    Path shipped = Path.of(System.getProperty("quorate.home", ""), "examples/servers");
    return Recipe.allOf(ServerCommand.here(server)).stream()
        .flatMap(each -> each.beside(script, shipped.toAbsolutePath()).stream())
        .map(each -> ShellText.word(each.toString()))
        .findFirst()
        .orElse(null);
  }

  static boolean declaresDataInFiles(String server) {
    return Recipe.allOf(ServerCommand.here(server)).stream().anyMatch(Recipe::hasDataInFiles);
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
