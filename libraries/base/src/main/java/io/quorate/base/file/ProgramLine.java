package io.quorate.base.file;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * A line of Java source that calls a builder. It creates entries that are validated like those of a
 * file, so that errors point to this line.
 *
 * @param file the source file's name, without its folder
 * @param line from 1; 0 if the compiler left it out
 */
public record ProgramLine(String file, int line) {

  private static final StackWalker STACK =
      StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

  /** Returns the current line of the innermost caller that is not a builder class. */
  public static ProgramLine calling(Predicate<Class<?>> builders) {
    return STACK.walk(frames ->
        frames
            .filter(each -> each.getDeclaringClass() != ProgramLine.class)
            .filter(each -> !builders.test(each.getDeclaringClass()))
            .findFirst()
            .map(ProgramLine::of)
            .orElseGet(() -> new ProgramLine("program", 0)));
  }

  private static ProgramLine of(StackWalker.StackFrame frame) {
    String file = frame.getFileName();
    return new ProgramLine(
        file == null ? frame.getClassName() : file, Math.max(0, frame.getLineNumber()));
  }

  /** Creates a scalar with exactly this text. */
  public Entry text(String value) {
    return new Entry(
        new ScalarNode(Tag.STR, true, value, ScalarStyle.DOUBLE_QUOTED, mark(), mark()));
  }

  public Entry list(List<Entry> entries) {
    List<Node> nodes = new ArrayList<>();
    entries.forEach(each -> nodes.add(each.node()));
    return new Entry(new SequenceNode(Tag.SEQ, true, nodes, FlowStyle.FLOW, mark(), mark()));
  }

  /** Creates a table. Each key takes the source position of its value. */
  public Entry table(SequencedMap<String, Entry> fields) {
    List<Entry.Keyed> keyed = new ArrayList<>();
    fields.forEach((key, value) ->
        keyed.add(new Entry.Keyed(new ProgramLine(value.file(), value.line()).text(key), value)));
    return table(keyed);
  }

  /** Creates a table. Duplicate keys are reported when it is read. */
  public Entry table(List<Entry.Keyed> fields) {
    List<NodeTuple> tuples = new ArrayList<>();
    fields.forEach(each -> tuples.add(new NodeTuple(each.key().node(), each.value().node())));
    return new Entry(new MappingNode(Tag.MAP, true, tuples, FlowStyle.FLOW, mark(), mark()));
  }

  /** Marks count from 0, and a program's lines have no columns. */
  private Optional<Mark> mark() {
    return Optional.of(new Mark(file, 0, line - 1, -1, new int[0], 0));
  }
}
