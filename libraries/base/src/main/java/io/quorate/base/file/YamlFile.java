package io.quorate.base.file;

import io.quorate.base.text.Lookalikes;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/**
 * Parses one YAML 1.2 document into entries with source positions. Scalars stay text until the
 * caller interprets them, so {@code NO} can be a name and {@code 007} keeps its zeros.
 */
public final class YamlFile {

  /** Limits the composer's recursion. */
  private static final int DEPTH_MAX = 16;

  private static final Pattern COMMENT = Pattern.compile("(^|\\s)#.*");

  private YamlFile() {}

  /**
   * The file's single document.
   *
   * @throws BadFile if it is empty, not YAML, nested too deeply, or has more than one document
   */
  public static Entry parse(TextFile file) {
    refuseLookalikes(file, line -> line);
    return new Entry(compose(file));
  }

  /**
   * Parses a configuration of trunks or nodes. Its values name paths, and may have any character.
   * Its tags are ignored, and its lists may be longer than {@link Entry#SIZE_MAX}.
   *
   * @throws BadFile as {@link #parse} does
   */
  public static Entry parseConfiguration(TextFile file) {
    refuseLookalikes(file, line -> line.split(": ", 2)[0]);
    return Entry.lenient(compose(file));
  }

  /** {@code part} gives what must be plain of a line. Comments may have any character. */
  private static void refuseLookalikes(TextFile file, UnaryOperator<String> part) {
    List<String> lines = file.text().lines().toList();
    for (int at = 0; at < lines.size(); at++) {
      String line = lines.get(at);
      String plain = line.indexOf('#') < 0 ? line : COMMENT.matcher(line).replaceFirst("");
      String found = Lookalikes.in(part.apply(plain));
      if (found != null) {
        throw BadFile.at(file.name(), at + 1, 1, found, "type the line again");
      }
    }
  }

  private static Node compose(TextFile file) {
    LoadSettings settings =
        LoadSettings.builder()
            .setLabel(file.name())
            .setSchema(new FailsafeSchema())
            // Entry rejects such keys with their position; the composer gives none.
            .setAllowNonScalarKeys(true)
            // Accept any %YAML version: the differences do not affect these files.
            .setVersionFunction(version -> version)
            .build();
    try {
      return new Composer(settings, new ShallowParser(file, settings))
          .getSingleNode()
          .orElseThrow(() -> BadFile.whole(file.name(), "is empty", "start from an example"));
    } catch (MarkedYamlEngineException e) {
      throw syntax(file, e);
    } catch (ReaderException e) {
      throw badCharacter(file, e);
    } catch (YamlEngineException | IllegalArgumentException e) {
      throw BadFile.whole(file.name(), "is not YAML (" + e.getMessage() + ")", "fix the syntax");
    }
  }

  /** Refuses a deep nesting before the composer recurses into it. */
  private static final class ShallowParser extends ParserImpl {
    private final String file;
    private int depth;

    ShallowParser(TextFile file, LoadSettings settings) {
      super(settings, new StreamReader(settings, file.text()));
      this.file = file.name();
    }

    @Override
    public Event next() {
      Event event = super.next();
      if (event instanceof CollectionStartEvent) {
        depth++;
      } else if (event instanceof CollectionEndEvent) {
        depth--;
      }
      if (depth > DEPTH_MAX) {
        Mark mark = event.getStartMark().orElseThrow();
        throw BadFile.at(
            file,
            mark.getLine() + 1,
            mark.getColumn() + 1,
            "nested deeper than " + DEPTH_MAX + " levels",
            "check the brackets and the indentation");
      }
      return event;
    }
  }

  private static BadFile syntax(TextFile file, MarkedYamlEngineException e) {
    Mark mark = e.getProblemMark().or(e::getContextMark).orElse(null);
    int line = mark == null ? 0 : mark.getLine() + 1;
    int column = mark == null ? 0 : mark.getColumn() + 1;
    String context =
        e.getContext() == null || e.getContext().isEmpty() ? "" : e.getContext() + ", ";
    String what = "not YAML: " + context + (e.getProblem() == null ? "" : e.getProblem());
    String remedy = "check indentation, colons, brackets and quotes here and just above";
    List<String> lines = file.text().lines().toList();
    for (int at = 0; at < lines.size(); at++) {
      if (lines.get(at).startsWith("```")) {
        return BadFile.at(
            file.name(), at + 1, 1, "a Markdown code fence", "keep only the text inside it");
      }
    }
    if (what.contains("(TAB)")) {
      return BadFile.at(file.name(), line, column, "a tab in the indentation", "use spaces");
    }
    return mark == null
        ? BadFile.whole(file.name(), what, remedy)
        : BadFile.at(file.name(), line, column, what, remedy);
  }

  private static BadFile badCharacter(TextFile file, ReaderException e) {
    int end = file.text().offsetByCodePoints(0, Math.min(e.getPosition(), codePoints(file)));
    String before = file.text().substring(0, end);
    int line = 1 + (int) before.chars().filter(c -> c == '\n').count();
    int column = before.length() - before.lastIndexOf('\n');
    String what =
        String.format(Locale.ROOT, "character U+%04X is not allowed in YAML", e.getCodePoint());
    return BadFile.at(file.name(), line, column, what, "remove it");
  }

  private static int codePoints(TextFile file) {
    return file.text().codePointCount(0, file.text().length());
  }
}
