package io.quorate.cli;

import io.quorate.sim.explore.Allowance;
import io.quorate.sim.explore.GroupSettings.Feature;
import io.quorate.sim.explore.NamedScope;
import io.quorate.sim.explore.SearchScope;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of {@code explore} that set its scope. Each overrides what a named scope has. */
final class ScopeOptions {
  private static final String COUNT = "N|any";

  @Option(
      names = "--scope",
      paramLabel = "NAME",
      converter = NameConverter.class,
      description =
          "A scope of the manual, whose settings replace the defaults below: ${COMPLETION-CANDIDATES}.")
  private @Nullable NamedScope named;

  @Option(names = "--members", paramLabel = "N", description = "Size of the group. Default: 3.")
  private @Nullable Integer members;

  @Option(names = "--values", paramLabel = "N", description = "Requests of clients. Default: 1.")
  private @Nullable Integer values;

  @Option(
      names = "--losses",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Lost messages. Default: 0.")
  private @Nullable Integer losses;

  @Option(
      names = "--duplicates",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Messages that arrive twice. Default: 0.")
  private @Nullable Integer duplicates;

  @Option(
      names = "--reorderings",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Messages that overtake others between the same two members. Default: 0.")
  private @Nullable Integer reorderings;

  @Option(
      names = "--timeouts",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description =
          "Timers that expire: for an election, a heartbeat or a retransmission. Default: 1.")
  private @Nullable Integer timeouts;

  @Option(
      names = "--crashes",
      paramLabel = COUNT,
      converter = CountConverter.class,
      description = "Crashes, each with a restart. Default: 0.")
  private @Nullable Integer crashes;

  @Option(
      names = "--reads",
      paramLabel = "N",
      description = "Reads, which need no slot. Implies --state-machine. Default: 0.")
  private @Nullable Integer reads;

  @Option(
      names = "--retries",
      paramLabel = "N",
      description = "Requests that a client sends again. Default: 0.")
  private @Nullable Integer retries;

  @Option(
      names = "--hand-overs",
      paramLabel = "N",
      description = "Requests that a leader hand over to another member. Default: 0.")
  private @Nullable Integer handOvers;

  @Option(
      names = "--lost-disks",
      paramLabel = "N",
      description = "Crashes, each with a restart from an empty disk. Default: 0.")
  private @Nullable Integer lostDisks;

  @Option(
      names = "--rollbacks",
      paramLabel = "N",
      description =
          "Crashes, each with a restart from a disk that lacks its last records. Default: 0.")
  private @Nullable Integer rollbacks;

  @Option(
      names = "--ticks",
      paramLabel = "N",
      description = "Ticks of every clock, all at the same rate. Default: 0.")
  private @Nullable Integer ticks;

  @Option(
      names = "--change-to",
      paramLabel = "IDS",
      converter = IdsConverter.class,
      description =
          "The members after a change that the operator requests, such as 1,2,4. Repeat it for further changes.")
  private List<Ids> changes = new ArrayList<>();

  @Option(
      names = "--window",
      paramLabel = "N",
      description =
          "Slots that a member holds in memory. A change governs the slots from one window after its own. Default: 4096.")
  private @Nullable Integer window;

  @Option(
      names = "--volatile",
      description = "Members have no disks, and recover their state from the others.")
  private boolean isVolatile;

  @Option(
      names = "--all-votes",
      description =
          "Send every vote to every member, as nodes do. Default: lean votes, as in switches.")
  private boolean allVotes;

  @Option(
      names = "--batches",
      description = "Let two waiting requests share a slot. A batch needs --values 4.")
  private boolean batches;

  @Option(
      names = "--state-machine",
      description =
          "Members execute requests and reply. Default: they only deliver, as for service hosts.")
  private boolean stateMachine;

  @Option(
      names = "--leases",
      description = "Leaders answer reads by leases. Needs --timeouts 0; time passes by --ticks.")
  private boolean leases;

  /**
   * @throws IllegalArgumentException if a number is out of range
   */
  SearchScope scope() {
    SearchScope scope = withFeatures(withLimits(named == null ? NamedScope.USUAL : named.scope()));
    scope = members == null ? scope : scope.withMembers(members);
    scope = window == null ? scope : scope.withWindow(window);
    return changes.isEmpty() ? scope : scope.withChanges(changes.stream().map(Ids::ids).toList());
  }

  private SearchScope withLimits(SearchScope base) {
    SearchScope scope = base;
    for (Allowance allowance : Allowance.values()) {
      Integer limit =
          switch (allowance) {
            case VALUE -> values;
            case LOSS -> losses;
            case DUPLICATE -> duplicates;
            case REORDERING -> reorderings;
            case TIMEOUT -> timeouts;
            case CRASH -> crashes;
            case READ -> reads;
            case RETRY -> retries;
            case CHANGE -> null;
            case HAND_OVER -> handOvers;
            case LOST_DISK -> lostDisks;
            case ROLLBACK -> rollbacks;
            case TICK -> ticks;
          };
      scope = limit == null ? scope : scope.with(allowance, limit);
    }
    return scope;
  }

  private SearchScope withFeatures(SearchScope base) {
    SearchScope scope = base;
    for (Feature feature : Feature.values()) {
      boolean isWanted =
          switch (feature) {
            case VOLATILE -> isVolatile;
            case ALL_VOTES -> allVotes;
            case BATCHES -> batches;
            case STATE_MACHINE -> stateMachine;
            case LEASES -> leases;
          };
      scope = isWanted ? scope.with(feature) : scope;
    }
    return scope;
  }

  record Ids(List<Integer> ids) {}

  static final class IdsConverter implements ITypeConverter<Ids> {
    @Override
    public Ids convert(String text) {
      if (!text.matches("\\d{1,9}(,\\d{1,9}){0,99}")) {
        throw new TypeConversionException("'" + text + "' is not a list of ids, such as 1,2,4");
      }
      return new Ids(Stream.of(text.split(",", -1)).map(Integer::valueOf).toList());
    }
  }

  static final class NameConverter implements ITypeConverter<NamedScope> {
    @Override
    public NamedScope convert(String text) {
      List<NamedScope> all = List.of(NamedScope.values());
      return all.stream()
          .filter(each -> each.toString().equals(text))
          .findFirst()
          .orElseThrow(() -> new TypeConversionException("'" + text + "' is not one of " + all));
    }
  }

  static final class CountConverter implements ITypeConverter<Integer> {
    @Override
    public Integer convert(String text) {
      if (!text.matches("any|\\d{1,9}")) {
        throw new TypeConversionException("'" + text + "' is neither a count nor any");
      }
      return text.equals("any") ? SearchScope.ANY : Integer.parseInt(text);
    }
  }
}
