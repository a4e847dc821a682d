package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;

/**
 * A class of the user's, written as {@code PATH:CLASS}.
 *
 * @param folder from which relative entries start
 * @param entries the jars and directories, as they are written
 * @param name with its package
 */
public record UserClass(Path folder, List<String> entries, String name) implements ProtocolSource {

  /**
   * Reads what the user has typed, with paths from the working directory.
   *
   * @param noun begins the message of a {@link BadFile}
   */
  public static UserClass parse(String noun, String text) {
    return parse(
        text,
        Path.of(""),
        (problem, remedy) -> BadFile.whole(noun + " " + Entry.quoted(text), problem, remedy));
  }

  /** Paths in a file start at that file; those of a setting, at the working directory. */
  public static UserClass read(Entry entry) {
    String text = entry.text("PATH:CLASS").strip();
    return parse(
        text,
        entry.column() == 0 ? Path.of("") : Path.of(entry.file()).resolveSibling(""),
        (problem, remedy) -> entry.bad(Entry.quoted(text) + " " + problem, remedy));
  }

  private static UserClass parse(
      String text, Path folder, BiFunction<String, String, BadFile> refusal) {
    List<String> parts = List.of(text.split(":", -1));
    UserClass parsed = new UserClass(folder, parts.subList(0, parts.size() - 1), parts.getLast());
    try {
      if (!parsed.path().isEmpty() && !parts.contains("")) {
        return parsed;
      }
    } catch (InvalidPathException _) {
      // It gets the same message.
    }
    throw refusal.apply(
        "is not of the form PATH:CLASS", "write it like target/tickets.jar:com.example.Tickets");
  }

  /** The jars and directories, as this process finds them. */
  public List<Path> path() {
    return entries.stream().map(folder::resolve).toList();
  }

  /** The same class on another path. */
  public UserClass on(Path otherFolder, List<String> others) {
    return new UserClass(otherFolder, others, name);
  }

  /** The name without its package. */
  public String simpleName() {
    return name.replaceFirst(".*[.$]", "");
  }

  @Override
  public String text() {
    return String.join(":", entries) + ":" + name;
  }
}
