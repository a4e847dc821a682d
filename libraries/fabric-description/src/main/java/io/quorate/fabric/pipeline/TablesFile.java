package io.quorate.fabric.pipeline;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.TextFile;
import io.quorate.base.file.YamlFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Objects;
import java.util.SequencedMap;

/**
 * The file beside a pipeline's that saves the assigned table numbers: a line for each app, {@code
 * L2: 40}. So an app that is put between others moves none of them.
 *
 * @param path of {@code campus.yaml} it is {@code campus.tables}
 */
public record TablesFile(Path path) {

  private static final String SUFFIX = ".tables";

  /** How many temporary files of killed processes are skipped. */
  public static TablesFile beside(Path pipeline) {
    String name = String.valueOf(pipeline.getFileName()).replaceFirst("\\.ya?ml$", "");
    return new TablesFile(pipeline.resolveSibling(name + SUFFIX));
  }

  /**
   * The pipeline with the saved numbers; {@link #keep} saves those that it assigns in addition.
   *
   * @throws BadFile if the file says anything but names and tables
   */
  public PipelineDesign numbered(PipelineDesign design) {
    return design.givenTables().isEmpty() ? design : design.keeping(read());
  }

  private SequencedMap<String, Integer> read() {
    return Files.exists(path) ? read(TextFile.read(path)) : new LinkedHashMap<>();
  }

  private static SequencedMap<String, Integer> read(TextFile file) {
    SequencedMap<String, Integer> kept = new LinkedHashMap<>();
    if (file.text().lines().allMatch(line -> line.isBlank() || line.startsWith("#"))) {
      return kept;
    }
    for (Entry.Keyed each : YamlFile.parse(file).table("lines like \"L2: 40\"").values()) {
      int table = TableNumbers.read(each.value());
      if (kept.containsValue(table)) {
        throw each.value()
            .bad("table " + table + " is listed twice", "give each app its own table");
      }
      kept.put(each.key().text("the name of an app"), table);
    }
    return kept;
  }

  /**
   * Saves the assigned numbers. Those of removed apps stay until another app takes them. The file
   * is replaced atomically, and only if it changes.
   *
   * @throws UncheckedIOException if it cannot be written
   */
  public void keep(PipelineDesign design) {
    SequencedMap<String, Integer> given = design.givenTables();
    if (given.isEmpty()) {
      return;
    }
    SequencedMap<String, Integer> kept = read();
    SequencedMap<String, Integer> next = new LinkedHashMap<>(kept);
    design.apps().forEach(app -> next.remove(app.name()));
    next.values().removeAll(design.apps().stream().map(App::table).toList());
    next.putAll(given);
    if (next.equals(kept)) {
      return;
    }
    AtomicFile.writeDurably(path, edited(kept, next));
  }

  /** The new text, which preserves the user's comments and order of lines. */
  private String edited(SequencedMap<String, Integer> kept, SequencedMap<String, Integer> next) {
    if (!kept.isEmpty()) {
      StringBuilder text = new StringBuilder();
      SequencedMap<String, Integer> missing = new LinkedHashMap<>(next);
      for (String line : TextFile.read(path).text().lines().toList()) {
        String name = line.replaceFirst("\\s*:.*", "");
        Integer table = missing.remove(name);
        if (!kept.containsKey(name) || Objects.equals(table, kept.get(name))) {
          text.append(line).append('\n');
        } else if (table != null) {
          text.append(line(name, table));
        }
      }
      missing.forEach((name, table) -> text.append(line(name, table)));
      if (reads(text.toString(), next)) {
        return text.toString();
      }
    }
    StringBuilder text =
        new StringBuilder("# Tables that were given to apps, so that a new one moves no other.\n");
    next.forEach((name, table) -> text.append(line(name, table)));
    return text.toString();
  }

  private static String line(String name, int table) {
    return name + ": " + table + "\n";
  }

  /** False if editing by lines did not work, as for a file written on one line. */
  private boolean reads(String text, SequencedMap<String, Integer> as) {
    try {
      return read(new TextFile(path.toString(), text)).equals(as);
    } catch (BadFile e) {
      return false;
    }
  }
}
