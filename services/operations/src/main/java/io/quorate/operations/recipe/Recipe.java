package io.quorate.operations.recipe;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.operations.recipe.ServerCommand.Script;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A script that starts a server, with its lines {@code # Declares: KEY WORD...}. The keys are
 * explained in docs/run/recipes.md.
 */
public record Recipe(Script script) {
  private static final String DECLARES = "# Declares: ";

  /** The scripts of this command that declare something, or are named {@code serve}. */
  public static List<Recipe> allOf(ServerCommand command) {
    return command.scripts().stream()
        .filter(each -> each.file().endsWith("serve") || each.text().contains("\n" + DECLARES))
        .map(Recipe::new)
        .toList();
  }

  /** The words after this key; empty if the script does not declare it. */
  public Optional<List<String>> declared(String key) {
    return script
        .text()
        .lines()
        .filter(each -> each.startsWith(DECLARES))
        .map(each -> List.of(each.substring(DECLARES.length()).strip().split("\\s+", 0)))
        .filter(words -> words.getFirst().equals(key))
        .map(words -> words.subList(1, words.size()))
        .findFirst();
  }

  /** True if a new server can start from the files of the whole command's server. */
  public boolean hasDataInFiles() {
    return script.isWholeServer() && program().isPresent();
  }

  /** The program whose data is in files; empty for a copy that was changed to run another. */
  public Optional<String> program() {
    List<String> commands =
        script.text().lines().filter(each -> !each.strip().startsWith("#")).toList();
    return declared("data-in-files")
        .flatMap(words -> namesIn(words).findFirst())
        .filter(name -> namesIn(commands).anyMatch(name::equals));
  }

  private static Stream<String> namesIn(List<String> texts) {
    return texts.stream()
        .flatMap(each -> Stream.of(each.split("[^\\w.-]+", 0)))
        .filter(each -> !each.isEmpty());
  }

  /**
   * The variables and options that would give the server a password, if it has none; they may be
   * none at all. Empty if the server has a password.
   */
  public Optional<List<String>> missingPassword() {
    return declared("no-password").filter(means -> means.stream().noneMatch(this::isGiven));
  }

  private boolean isGiven(String means) {
    if (means.contains("+")) {
      return Stream.of(means.split("\\+", 0)).allMatch(this::isGiven);
    }
    if (!means.startsWith("-")) {
      return !script.variables().getOrDefault(means, "").isEmpty();
    }
    List<String> words =
        script.arguments().stream()
            .flatMap(each -> Stream.of(each.split("=", each.startsWith("-") ? 2 : 1)))
            .toList();
    return IntStream.range(1, words.size())
        .filter(at -> words.get(at - 1).equals(means))
        .mapToObj(words::get)
        .anyMatch(value -> !value.isEmpty() && !value.startsWith("-"));
  }

  /**
   * Finds a further script of the recipe, such as {@code flush}. A copy that lacks it gets that of
   * the shipped recipe for the same program.
   */
  public Optional<Path> beside(String name, Path shippedRecipes) {
    return own(name)
        .or(() ->
            shipped(shippedRecipes)
                .filter(each -> program().isPresent() && each.program().equals(program()))
                .flatMap(each -> each.own(name).stream())
                .findFirst());
  }

  /** In a shared folder, another user could have put a script there, which root would run. */
  private Optional<Path> own(String name) {
    return Optional.of(script.file().resolveSibling(name))
        .filter(each -> script.file().endsWith("serve") && Files.isRegularFile(each))
        .filter(each ->
            UncheckedIo.get(() -> Files.getOwner(each).equals(Files.getOwner(script.file()))));
  }

  private static Stream<Recipe> shipped(Path recipes) {
    List<Path> folders =
        Files.isDirectory(recipes) ? UncheckedIo.get(() -> FileTrees.list(recipes)) : List.of();
    return folders.stream()
        .map(each -> each.resolve("serve"))
        .map(each ->
            new Recipe(new Script(each, ServerCommand.textOf(each), List.of(), Map.of(), true)));
  }
}
