package io.quorate.fabric.sampling;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Sampling;
import io.quorate.fabric.Switch;
import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.CountedFlow;
import io.quorate.fabric.flow.Field;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.FlowSyntax;
import io.quorate.fabric.flow.FlowSyntaxException;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Names;
import io.quorate.fabric.flow.PacketIn;
import io.quorate.fabric.flow.Ports;
import io.quorate.fabric.pipeline.App;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The samplers of one switch, as flow entries for Open vSwitch. Only one entry of a table matches,
 * so each sampler has a table of its own, which the selected entries visit by {@code resubmit}. A
 * sample finds its sampler by its observation point: the sampler's id, and for drops the table
 * above it. A copied frame finds it by the table that sent it.
 *
 * @param switchNumber the switch's position in the fabric file, from 1
 * @param foreignTables those that another process maintains, where Paxos and apps share a switch
 */
public record SamplerTables(
    int switchNumber, List<Selection> selections, List<Integer> foreignTables) {
  /** Only OpenFlow connections with this id receive copied frames. */
  public static final int CONTROLLER_ID = 0x7361;

  /**
   * Open vSwitch 3.1 sends the whole frame whatever {@code max_len} says, so the agent truncates
   * it. {@code output(port,max_len)} would lose the frame's length and in-port.
   */
  private static final Action COPY =
      new Action.ToController(0xffff, PacketIn.ACTION, CONTROLLER_ID);

  /** Adds no entries. */
  public static final SamplerTables NONE = new SamplerTables(0, List.of());

  private static final long COOKIE = 0x7361_6d70_6c65L;
  private static final long DOMAINS = 0x7a00_0000;
  private static final int TABLE_SHIFT = 8;

  /** 198.18.0.0/15, which RFC 2544 reserves for tests. */
  private static final int AGENTS = 0xc612_0000;

  /** For a process that maintains all tables. */
  public SamplerTables(int switchNumber, List<Selection> selections) {
    this(switchNumber, selections, List.of());
  }

  /** Throws {@link BadFile} if a match is wrong. */
  public static SamplerTables of(Fabric fabric, Switch of, Names names) {
    Sampling sampling = fabric.sampling();
    List<Sampling.Rule> rules = sampling == null ? List.of() : sampling.flows();
    List<Selection> selections = new ArrayList<>();
    for (Sampling.Rule rule : rules) {
      if (rule.on().isEmpty() || rule.on().contains(of.name())) {
        try {
          Match match = rule.selectsDrops() ? Match.ANY : FlowSyntax.match(rule.match(), names);
          selections.add(new Selection(rules.indexOf(rule) + 1, rule, match));
        } catch (FlowSyntaxException e) {
          throw BadFile.whole(
              rule.source(),
              "on " + of.name() + ": " + e.getMessage(),
              "see docs/files/sampling.md");
        }
      }
    }
    return new SamplerTables(fabric.switches().indexOf(of) + 1, selections);
  }

  /** The same samplers for a process that leaves these tables to another. */
  public SamplerTables leaving(List<Integer> tables) {
    return new SamplerTables(switchNumber, selections, tables);
  }

  /** True for an entry that the samplers need in a table of the other process. */
  public boolean isForeign(int table, long cookie) {
    return cookie == COOKIE && foreignTables.contains(table);
  }

  public int agentIpv4() {
    return AGENTS + switchNumber;
  }

  /** Refuses user entries that would collide with the samplers'. */
  public void requireFreeTables(List<Flow> written) {
    for (Flow flow : written) {
      if (flow.table() >= Sampling.FIRST_TABLE) {
        throw BadFile.whole(
            "flow \"" + flow + "\"",
            "tables " + Sampling.FIRST_TABLE + " and above are reserved for sampling",
            "use a lower table");
      }
    }
  }

  /** Refuses an app whose table belongs to the samplers. */
  public static void requireFreeTable(App app) {
    if (app.table() >= Sampling.FIRST_TABLE) {
      throw app.place()
          .bad(
              "%s has table %s, but tables %s and above are reserved for sampling"
                  .formatted(Entry.quoted(app.name()), app.table(), Sampling.FIRST_TABLE),
              "give it a lower table");
    }
  }

  /** The nearest rate that is not higher: Open vSwitch draws n out of 65,535. */
  public static int probability(Sampling.Rule rule) {
    return Action.Sample.CERTAIN / rule.oneIn();
  }

  /** The action of a sampler; {@code dropTable} is 0 unless it selects drops. */
  public Action.Sample action(Selection selection, int dropTable) {
    return new Action.Sample(
        probability(selection.rule()),
        Sampling.COLLECTOR_SET,
        DOMAINS + switchNumber,
        (long) dropTable << TABLE_SHIFT | selection.id());
  }

  /** The flows with their visits to the samplers, and the samplers' own entries. */
  public List<Flow> addTo(List<Flow> flows) {
    if (selections.isEmpty()) {
      return flows;
    }
    List<Flow> all = new ArrayList<>();
    NavigableSet<Integer> tables = new TreeSet<>();
    for (Flow flow : flows) {
      tables.add(flow.table());
      all.add(withVisits(flow, flow));
    }
    foreignTables.stream().filter(table -> table < Sampling.FIRST_TABLE).forEach(tables::add);
    for (int table : tables) {
      if (flows.stream().noneMatch(flow -> flow.table() == table && flow.priority() == 0)) {
        all.add(withVisits(entry(table, Match.ANY), null));
      }
    }
    for (Selection each : selections) {
      if (each.rule().selectsDrops()) {
        tables.forEach(table ->
            all.add(
                entry(
                    table(each), Match.ANY.with(Field.IN_PORT, table + 1L), action(each, table))));
      } else {
        all.add(entry(table(each), each.match(), each.isCopied() ? COPY : action(each, 0)));
      }
    }
    all.removeIf(flow -> isForeign(flow.table(), flow.cookie()));
    return all;
  }

  /** {@code hit} is null if the flow stands in for a table miss. */
  private Flow withVisits(Flow flow, @Nullable Flow hit) {
    List<Action> actions = new ArrayList<>(flow.actions());
    if (actions.stream().anyMatch(Action.Conjunction.class::isInstance)) {
      return flow;
    }
    int at = !actions.isEmpty() && actions.getFirst() instanceof Action.Metered ? 1 : 0;
    boolean drops = hit != null && actions.isEmpty();
    for (Selection each : selections) {
      if (each.coversLookup(flow.table(), hit)) {
        actions.add(at++, new Action.Resubmit(Ports.IN_PORT, table(each)));
      } else if (drops && each.rule().selectsDrops() && each.coversTable(flow.table())) {
        // The port is used for the lookup only, so it can carry the table without a register.
        actions.add(at++, new Action.Resubmit(flow.table() + 1, table(each)));
      }
    }
    return flow.withActions(actions);
  }

  private static Flow entry(int table, Match match, Action... actions) {
    return new Flow(table, 0, COOKIE, 0, 0, match, List.of(actions));
  }

  private static int table(Selection selection) {
    return Sampling.FIRST_TABLE + selection.id() - 1;
  }

  /** The id of the sampler that owns a table; less than 1 for other tables. */
  public static int samplerId(int table) {
    return table - Sampling.FIRST_TABLE + 1;
  }

  /** The inverse of {@link #addTo}. */
  public static List<CountedFlow> removeFrom(List<CountedFlow> flows) {
    return flows.stream()
        .filter(each -> each.flow().cookie() != COOKIE)
        .map(each -> new CountedFlow(withoutVisits(each.flow()), each.packets(), each.bytes()))
        .toList();
  }

  /** An entry as it was before {@link #addTo}. */
  public static Flow withoutVisits(Flow flow) {
    List<Action> actions = new ArrayList<>(flow.actions());
    actions.removeIf(action ->
        action instanceof Action.Resubmit(int _, int table)
            && table >= Sampling.FIRST_TABLE
            && table <= Flow.TABLE_MAX);
    return flow.withActions(actions);
  }

  /** The frames that the sampler with this id could have sampled. */
  public static long pool(List<CountedFlow> flows, int id) {
    return packets(flows, table -> samplerId(table) == id);
  }

  /** The frames that matched no entry of a table. */
  public static long misses(List<CountedFlow> flows) {
    return packets(flows, table -> table < Sampling.FIRST_TABLE);
  }

  private static long packets(List<CountedFlow> flows, IntPredicate tables) {
    return flows.stream()
        .filter(each -> each.flow().cookie() == COOKIE && tables.test(each.flow().table()))
        .mapToLong(CountedFlow::packets)
        .sum();
  }
}
