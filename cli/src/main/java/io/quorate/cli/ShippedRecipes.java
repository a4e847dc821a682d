package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.file.BadFile;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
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

  /**
   * The program of a shell command, as the group 1 if it is quoted and otherwise as the group 2.
   */
  private static final Pattern PROGRAM =
      Pattern.compile("\\s*(?:(?:\\w+=\\S*|exec|env|(?:ba)?sh) +)*(?:['\"]([^'\"]*)['\"]|(\\S*))");

  private static final int MAX_SCRIPT_BYTES = 64 << 10;

  private ShippedRecipes() {}

  /**
   * If the server's command runs a recipe from {@code examples/servers/}, returns the path of the
   * named script in that recipe's folder, quoted for the shell. Null if there is no such script.
   */
  static @Nullable String beside(String server, String script) {
    String program = scriptText(server);
    // The server's command may be a user's wrapper around a recipe from examples/servers. The
    // wrapper's final "exec" line then tells which recipe is used.
    Matcher recipe = RECIPE.matcher(server + " " + finalExec(program));
    if (!recipe.find()) {
      return fitting(
          Path.of(System.getProperty("quorate.home", ""), "examples/servers").toAbsolutePath(),
          server + "\n" + scripts(server),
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
   * Returns what follows {@code # Declares: KEY} in the script that a server's command runs, also
   * through a wrapper. Null if the script has no such line.
   */
  static @Nullable String declared(String server, String key) {
    Matcher line =
        Pattern.compile("(?m)^# Declares: " + Pattern.quote(key) + "(?: +|$)(.*)")
            .matcher(scripts(server));
    return line.find() ? line.group(1) : null;
  }

  /**
   * True if the server's script declares that all data is in its files. The declaration has a
   * regular expression for the commands of which it is true, so it ends when a copy of the script
   * is changed to run another server. It says nothing of a second program beside the script.
   */
  static boolean declaresDataInFiles(String server) {
    String commands = declared(server, "data-in-files");
    try {
      return commands != null
          && !server.replaceAll("'[^']*'|\"[^\"]*\"|[<>]&", "").matches("(?s).*[;&|\n].*")
          && has(withoutComments(scripts(server)), commands);
    } catch (PatternSyntaxException e) {
      throw BadFile.whole(
          "--server " + server,
          "declares data-in-files for " + commands + ", which is not a regular expression",
          "write the name of the server's program there");
    }
  }

  /** The script that a command runs, followed by the script that it finally executes. */
  static String scripts(String command) {
    String script = scriptText(command);
    return script + "\n" + scriptText(finalExec(script));
  }

  /** The last line of a script if that line is an {@code exec}; otherwise empty. */
  private static String finalExec(String script) {
    String lastLine = script.substring(script.lastIndexOf('\n') + 1);
    return lastLine.startsWith("exec ") ? lastLine : "";
  }

  /**
   * Returns the text of the script that a shell command runs. The text is empty if the command's
   * program is not a readable file, or is too large to be a script.
   */
  private static String scriptText(String command) {
    Matcher program = PROGRAM.matcher(command);
    return program.lookingAt()
        ? shortText(new File(Objects.requireNonNullElse(program.group(1), program.group(2))))
        : "";
  }

  private static String withoutComments(String script) {
    return script.replaceAll("(?m)^\\s*#.*", "");
  }

  private static boolean has(String commands, String regex) {
    return Pattern.compile(regex, Pattern.DOTALL).matcher(commands).find();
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
        .filter(each -> fits(each, withoutComments(text)))
        .map(each -> ShellText.word(each.toString()))
        .findFirst()
        .orElse(null);
  }

  private static boolean fits(Path script, String commands) {
    Matcher need = FITS.matcher(shortText(script.toFile()));
    return need.find() && has(commands, need.group(1));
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
