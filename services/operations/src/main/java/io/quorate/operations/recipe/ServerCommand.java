package io.quorate.operations.recipe;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Follows a server's shell command to the scripts that it runs and the files that it names, without
 * running anything. It knows {@code cd}, variables and wrappers, and takes every branch.
 */
public final class ServerCommand {
  private static final int DEPTH_MAX = 4;
  private static final int TEXT_BYTES_MAX = 256 << 10;
  private static final Pattern ASSIGNMENT = Pattern.compile("(?s)[A-Za-z_]\\w*=.*");

  /** An option or a number, such as those of {@code nice}. */
  private static final Pattern SETTING = Pattern.compile("-.*|\\d[\\d,-]*");

  private static final Pattern INTERPRETED = Pattern.compile(".*\\.(py|[cm]?[jt]s|rb|java)");

  private static final Set<String> SHELLS = Set.of("sh", "bash", "dash");

  /** Words before the program of a command. */
  private static final Set<String> PREFIXES =
      Set.of(
          "if then else do { . source exec command env nice nohup ionice taskset stdbuf prlimit"
              .split(" ", 0));

  /** Programs that prepare a server, and are none. */
  private static final Set<String> TOOLS =
      Set.of(". source mkdir chown chmod cp ln rm touch test [ sleep".split(" ", 0));

  /** Commands that leave no process behind. */
  private static final Set<String> BUILTINS =
      Set.of("cd", "export", "unset", "set", "umask", "ulimit", "echo", "true", ":");

  /**
   * A script that the command runs, or passes to another program.
   *
   * @param variables those that the script gets
   * @param isWholeServer true if it is the command's last program, and nothing runs beside it
   */
  public record Script(
      Path file,
      String text,
      List<String> arguments,
      Map<String, String> variables,
      boolean isWholeServer) {}

  /** The state of one shell. */
  private static final class Scope {
    final Map<String, String> exported;
    final Map<String, String> local = new HashMap<>();
    final List<String> arguments;
    final int depth;
    Path folder;
    boolean exportsAll;

    /** False once a command may have left a second server behind. */
    boolean isAlone;

    Scope(Path folder, Map<String, String> exported, List<String> arguments, int depth) {
      this.folder = folder;
      this.exported = new HashMap<>(exported);
      this.arguments = arguments;
      this.depth = depth;
    }

    String value(String name) {
      return name.equals("PWD")
          ? folder.toString()
          : local.getOrDefault(name, exported.getOrDefault(name, ""));
    }

    Stream<String> expand(String word) {
      return word.equals("\"$@\"") || word.equals("$@")
          ? arguments.stream()
          : Stream.of(SimpleCommand.expand(word, this::value));
    }

    /** A wrapper may prepare its server. In the command itself, a program may be a second one. */
    void ran(String program) {
      isAlone &= local.containsKey("0") || TOOLS.contains(program);
    }

    void assign(String word, boolean exports) {
      String[] parts = word.split("=", 2);
      String value = parts.length == 2 ? parts[1] : value(word);
      local.put(parts[0], value);
      if (exports || exportsAll || exported.containsKey(parts[0])) {
        exported.put(parts[0], value);
      }
    }
  }

  private final List<Script> scripts = new ArrayList<>();
  private final Set<Path> named = new LinkedHashSet<>();
  private final Set<Path> folders = new LinkedHashSet<>();

  /** For a command that starts in this folder, with these variables. */
  public ServerCommand(String text, Path folder, Map<String, String> variables) {
    read(text, new Scope(folder.toAbsolutePath(), variables, List.of(), 0), true);
  }

  /** For a command that starts with this process's folder and variables. */
  public static ServerCommand here(String text) {
    return new ServerCommand(text, Path.of(""), System.getenv());
  }

  /** A wrapper comes before the scripts that it runs. The system's own programs are left out. */
  public List<Script> scripts() {
    return List.copyOf(scripts);
  }

  /** What the words of the command and its scripts would mean as paths. */
  Set<Path> named() {
    return Set.copyOf(named);
  }

  /** The working folders of the command's programs. */
  Set<Path> folders() {
    return Set.copyOf(folders);
  }

  private void read(String text, Scope scope, boolean isWholeServer) {
    List<SimpleCommand> commands = SimpleCommand.allOf(text);
    scope.isAlone = isWholeServer && commands.stream().noneMatch(SimpleCommand::isBackground);
    for (int i = 0; i < commands.size(); i++) {
      List<String> words = commands.get(i).words().stream().flatMap(scope::expand).toList();
      if (!runBuiltin(words, scope)) {
        runProgram(words, scope, scope.isAlone && i == commands.size() - 1);
        scope.ran(words.getFirst());
      }
    }
  }

  private boolean runBuiltin(List<String> words, Scope scope) {
    if (words.stream().allMatch(ASSIGNMENT.asMatchPredicate())) {
      words.forEach(each -> scope.assign(each, false));
      return true;
    }
    List<String> rest = words.subList(1, words.size());
    switch (words.getFirst()) {
      case "cd" -> scope.folder = resolve(scope.folder, words.getLast()).orElse(scope.folder);
      case "export" -> {
        rest.forEach(each -> scope.assign(each, true));
        rest.forEach(each -> name(each, scope.folder));
      }
      case "unset" -> rest.forEach(each -> scope.assign(each + "=", false));
      case "set" -> {
        scope.exportsAll |= rest.stream().limit(1).anyMatch(each -> each.matches("-\\w*a\\w*"));
        rest.forEach(each -> name(each, scope.folder));
      }
      default -> {}
    }
    return BUILTINS.contains(words.getFirst());
  }

  private void runProgram(List<String> words, Scope caller, boolean isWholeServer) {
    Scope scope = new Scope(caller.folder, caller.exported, List.of(), caller.depth + 1);
    boolean isPrefix = true;
    for (int at = 0; at < words.size() && scope.depth <= DEPTH_MAX; at++) {
      String word = words.get(at);
      String before = at == 0 ? "" : fileName(words.get(at - 1));
      if (before.equals(".") || before.equals("source")) {
        include(word, caller);
      }
      if (at > 1 && before.matches("-\\w*c") && SHELLS.contains(fileName(words.get(at - 2)))) {
        read(word, scope, isWholeServer && isPrefix);
        return;
      } else if (isPrefix && before.equals("-C")) {
        scope.folder = resolve(scope.folder, word).orElse(scope.folder);
        continue;
      }
      name(word, scope.folder);
      if (isPrefix && ASSIGNMENT.matcher(word).matches()) {
        scope.assign(word, true);
      } else if (!PREFIXES.contains(fileName(word))
          && !SHELLS.contains(fileName(word))
          && !SETTING.matcher(word).matches()) {
        runScript(words.subList(at, words.size()), scope, isPrefix, isWholeServer && isPrefix);
        isPrefix = false;
      }
    }
  }

  /** Follows a file that the shell reads with a dot, but not the programs that it runs. */
  private void include(String word, Scope scope) {
    for (SimpleCommand each :
        SimpleCommand.allOf(resolve(scope.folder, word).map(ServerCommand::textOf).orElse(""))) {
      List<String> words = each.words().stream().flatMap(scope::expand).toList();
      String program = words.stream().dropWhile(ServerCommand::isPrefix).findFirst().orElse("");
      if (!runBuiltin(words, scope) && mayBeProgram(program, scope)) {
        scope.isAlone &= !each.isBackground();
        scope.ran(program);
      }
    }
  }

  private static boolean isPrefix(String word) {
    return PREFIXES.contains(word) || ASSIGNMENT.matcher(word).matches();
  }

  /** False for the shell's own words, and for functions, whose commands are read as they stand. */
  private static boolean mayBeProgram(String word, Scope scope) {
    return word.matches(".*[/$`].*")
        || (!BUILTINS.contains(word) && places(word, scope, true).anyMatch(Files::isRegularFile));
  }

  private void runScript(List<String> words, Scope scope, boolean isProgram, boolean isWhole) {
    Optional<Path> found = find(words.getFirst(), scope, isProgram);
    String text = found.map(ServerCommand::textOf).orElse("");
    boolean isInterpreted = INTERPRETED.matcher(words.getFirst()).matches();
    if (text.isEmpty() || !(isProgram || isInterpreted || text.startsWith("#!"))) {
      return;
    }
    Path file = found.orElseThrow();
    List<String> arguments = List.copyOf(words.subList(1, words.size()));
    named.add(file);
    scripts.add(new Script(file, text, arguments, Map.copyOf(scope.exported), isWhole));
    if (text.startsWith("#!")
        ? text.lines().findFirst().orElseThrow().contains("sh")
        : !isInterpreted) {
      Scope inner = new Scope(scope.folder, scope.exported, arguments, scope.depth);
      inner.local.put("0", file.toString());
      read(text, inner, isWhole);
    }
  }

  private static Stream<Path> places(String word, Scope scope, boolean isProgram) {
    String path = isProgram && !word.contains("/") ? scope.value("PATH") + ":." : ".";
    return Stream.of(path.split(":", -1))
        .flatMap(each -> resolve(scope.folder, each).stream())
        .flatMap(each -> resolve(each, word).stream());
  }

  private static Optional<Path> find(String word, Scope scope, boolean isProgram) {
    return places(word, scope, isProgram)
        .filter(Files::isRegularFile)
        .findFirst()
        .filter(each -> !each.toString().matches("(/usr)?/s?bin/.*"));
  }

  /** A path may follow an option's letter, or be one of a list. */
  private void name(String word, Path folder) {
    folders.add(folder);
    Stream.concat(Stream.of(word), Stream.of(word.replaceFirst("^-\\w", "").split("[=:,\\s]", 0)))
        .filter(each -> !each.isEmpty())
        .forEach(each -> resolve(folder, each).ifPresent(named::add));
  }

  private static String fileName(String word) {
    return word.substring(word.lastIndexOf('/') + 1);
  }

  static Optional<Path> resolve(Path folder, String word) {
    try {
      return Optional.of(folder.resolve(word).normalize());
    } catch (InvalidPathException notAPath) {
      return Optional.empty();
    }
  }

  /** Empty unless the file is a short text that can be read. */
  static String textOf(Path file) {
    try {
      long bytes = Files.isRegularFile(file) ? Files.size(file) : 0;
      // The files of /proc have no size, and a read of one may wait.
      String text =
          bytes > 0 && bytes <= TEXT_BYTES_MAX ? new String(Files.readAllBytes(file), UTF_8) : "";
      return text.contains("\0") ? "" : text;
    } catch (IOException unreadable) {
      return "";
    }
  }
}
