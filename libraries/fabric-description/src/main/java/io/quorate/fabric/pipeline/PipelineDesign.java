package io.quorate.fabric.pipeline;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * A pipeline as its user designed it: apps, one to a table. Its graph is sound: all packets begin
 * in table 0, gotos lead to higher tables, look-ups to lower ones, and no app is a dead end.
 * Equality ignores positions in files.
 */
public final class PipelineDesign implements PipelineSource {

  private static final PipelineDesign PAXOS =
      builder()
          .app("admission", app -> app.table(0).terminates(true).goTo("ordering", "forwarding"))
          .app("ordering", app -> app.table(1).terminates(true).goTo("forwarding"))
          .app("forwarding", app -> app.table(2))
          .design();

  private final List<AppDraft> drafts;
  private final List<App> apps;
  private final List<String> warnings;

  private PipelineDesign(List<AppDraft> drafts, SequencedMap<String, Integer> kept) {
    this.drafts = drafts;
    AppGraph graph = new AppGraph(drafts);
    SequencedMap<String, Integer> tables = TableNumbers.of(drafts, graph, kept);
    this.apps =
        drafts.stream()
            .map(each -> each.numbered(tables.getOrDefault(each.name(), 0)))
            .sorted(Comparator.comparingInt(App::table))
            .toList();
    this.warnings = graph.warnings();
  }

  /**
   * Reads a table of apps, each by its name.
   *
   * @throws BadFile if anything is wrong
   */
  public static PipelineDesign of(Entry apps) {
    return new PipelineDesign(PipelineReader.read(apps), new LinkedHashMap<>());
  }

  /** Begins a pipeline in code. */
  public static PipelineBuilder builder() {
    return new PipelineBuilder();
  }

  /**
   * The default pipeline of a fabric with Paxos; {@code docs/files/flows.md} describes the tables.
   */
  public static PipelineDesign ofPaxos() {
    return PAXOS;
  }

  @Override
  public PipelineDesign design() {
    return this;
  }

  /** By table, from 0. */
  public List<App> apps() {
    return apps;
  }

  /**
   * The app of this name.
   *
   * @throws IllegalArgumentException if there is none
   */
  public App app(String name) {
    return apps.stream()
        .filter(each -> each.name().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no app is called " + name));
  }

  /** Likely mistakes, each in one line that names the place. */
  public List<String> warnings() {
    return warnings;
  }

  /** The tables that were assigned automatically, by the names of their apps. */
  public SequencedMap<String, Integer> givenTables() {
    SequencedMap<String, Integer> given = new LinkedHashMap<>();
    for (App app : apps) {
      if (drafts.stream()
          .anyMatch(each -> each.name().equals(app.name()) && each.table() == null)) {
        given.put(app.name(), app.table());
      }
    }
    return given;
  }

  /**
   * The same pipeline, where apps keep the tables that they were assigned earlier, as long as the
   * graph allows it.
   *
   * @param kept an earlier result of {@link #givenTables}; it may include removed apps
   * @throws BadFile if there is no room
   */
  public PipelineDesign keeping(SequencedMap<String, Integer> kept) {
    return new PipelineDesign(drafts, kept);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PipelineDesign design && apps.equals(design.apps);
  }

  @Override
  public int hashCode() {
    return apps.hashCode();
  }

  @Override
  public String toString() {
    return apps.toString();
  }
}
