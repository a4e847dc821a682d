package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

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

  /** With this line, a recipe's script says what it needs of a server, as a regular expression. */
  private static final Pattern FITS = Pattern.compile("(?m)^# Fits .* that has: (.*)$");

  private static final int MAX_SCRIPT_BYTES = 64 << 10;

  private ShippedRecipes() {}

  /**
   * If the server's command runs a recipe from {@code examples/servers/}, returns the path of the
   * named script in that recipe's folder, quoted for the shell. Null if there is no such script.
   */
  static @Nullable String beside(String server, String script) {
    String program = scriptText(server);
    String lastLine = program.substring(program.lastIndexOf('\n') + 1);
    // The server's command may be a user's wrapper around a recipe from examples/servers. The
    // wrapper's final "exec" line then tells which recipe is used.
    Matcher recipe =
        RECIPE.matcher(lastLine.startsWith("exec ") ? server + " " + lastLine : server);
    if (!recipe.find()) {
      return fitting(
          Path.of(System.getProperty("quorate.home", ""), "examples/servers").toAbsolutePath(),
          server + "\n" + program,
          script);
    }
    return Stream.of(recipe.group(1), System.getProperty("quorate.home", ""))
        .filter(Objects::nonNull)
        .map(home -> Path.of(home, recipe.group(2), script).toAbsolutePath())
        .filter(Files::exists)
        .map(file -> ShellText.word(file.toString()))
        .findFirst()
        .orElse(null);
  }

  /**
   * Returns the text of the script that a shell command runs. The text is empty if the command's
   * program is not a readable file, or is too large to be a script.
   */
  private static String scriptText(String command) {
    return shortText(
        new File(command.strip().replaceFirst("^(exec +)?((ba)?sh +)?", "").split("\\s", 2)[0]));
  }

  private static String shortText(File file) {
    return file.isFile() && file.canRead() && file.length() <= MAX_SCRIPT_BYTES
        ? new String(UncheckedIo.get(() -> Files.readAllBytes(file.toPath())), UTF_8).strip()
        : "";
  }

  /**
   * Recognizes a user's copy of a recipe, which may be edited or come from another release. Returns
   * the path of the recipe's named script, or null if no recipe has one that fits this text.
   */
  static @Nullable String fitting(Path recipes, String text, String script) {
    if (!Files.isDirectory(recipes)) {
      return null;
    }
    return UncheckedIo.get(() -> FileTrees.list(recipes)).stream()
        .map(each -> each.resolve(script))
        .filter(each -> fits(each, text.replaceAll("(?m)^\\s*#.*", "")))
        .map(each -> ShellText.word(each.toString()))
        .findFirst()
        .orElse(null);
  }

  private static boolean fits(Path script, String commands) {
    Matcher need = FITS.matcher(shortText(script.toFile()));
    return need.find() && Pattern.compile(need.group(1), Pattern.DOTALL).matcher(commands).find();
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
