package io.quorate.fabric.tally;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.flow.FlowSyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code flows.txt} of a run: for each switch a line {@code # NAME}, and below it its flow
 * entries with their counters, in {@code ovs-ofctl} syntax with {@code run_code:N} for our
 * programs.
 */
public final class FlowsFile {

  public static final String NAME = "flows.txt";

  private static final String HEADING = "# ";

  private static final Pattern COMMENT = Pattern.compile("#\\s*(.*)");

  /** The header line of ovs-ofctl's output. */
  private static final Pattern REPLY = Pattern.compile("(NXST|OFPST)_FLOW reply .*");

  private FlowsFile() {}

  public static String text(List<SwitchTally> switches) {
    StringBuilder text = new StringBuilder();
    for (SwitchTally each : switches) {
      text.append(HEADING).append(each.switchName()).append('\n');
      each.flows().forEach(flow -> text.append(flow).append('\n'));
    }
    return text.toString();
  }

  /**
   * Reads a run's file.
   *
   * @param switchNames the fabric's switches; other {@code #} lines are comments
   * @throws BadFile if the file is missing or malformed
   */
  public static List<SwitchTally> read(Path run, Set<String> switchNames) {
    Path file = run.resolve(NAME);
    Map<String, List<CountedFlow>> switches = new LinkedHashMap<>();
    @Nullable List<CountedFlow> flows = null;
    for (RunLine line : RunLine.read(file, "give the directory of a finished run")) {
      Matcher comment = COMMENT.matcher(line.text());
      if (comment.matches()) {
        if (switchNames.contains(comment.group(1))) {
          flows = switches.computeIfAbsent(comment.group(1), key -> new ArrayList<>());
        }
      } else if (!REPLY.matcher(line.text()).matches()) {
        CountedFlow entry = entry(line);
        if (flows == null) {
          throw line.bad("this flow belongs to no switch", "write # SWITCH above its flows");
        }
        flows.add(entry);
      }
    }
    if (switches.isEmpty()) {
      throw BadFile.whole(
          file.toString(), "names no switch of its fabric", "give an unmodified run directory");
    }
    List<SwitchTally> tallies = new ArrayList<>();
    switches.forEach((name, entries) -> tallies.add(new SwitchTally(name, entries)));
    return tallies;
  }

  private static CountedFlow entry(RunLine line) {
    try {
      return CountedFlow.parse(line.text());
    } catch (FlowSyntaxException e) {
      throw line.bad(String.valueOf(e.getMessage()), "give an unmodified run directory");
    }
  }
}
