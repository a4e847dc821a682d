package io.quorate.operations.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The simulated driver of {@link DataPlan}: an immutable folder, in which the power may fail. */
record SimulatedFolder(Map<String, Content> entries, Map<String, FolderMark> marks) {
  static final SimulatedFolder EMPTY = new SimulatedFolder(Map.of(), Map.of());

  /**
   * What a file or a folder holds.
   *
   * @param steps the requests whose writes a server's folder has
   * @param isSynced false if a power cut would tear it
   */
  record Content(int steps, Health health, boolean isSynced) {
    static final Content FILE = new Content(1, Health.SOUND);
    static final Content NOTHING = new Content(0, Health.SOUND);

    Content(int steps, Health health) {
      this(steps, health, true);
    }
  }

  enum Health {
    SOUND,
    /** A part is deleted, or not yet written. */
    TORN,
    /** Its server has differed from the first run. */
    WRONG
  }

  Holdings holdings() {
    NavigableSet<String> names = new TreeSet<>(entries.keySet());
    Set<String> empty = new TreeSet<>(names);
    empty.removeIf(name -> !Content.NOTHING.equals(entries.get(name)));
    return new Holdings(names, empty, marks);
  }

  Content get(String name) {
    assertThat(entries).containsKey(name);
    return Objects.requireNonNull(entries.get(name));
  }

  /** Also makes the folders above the entry. */
  SimulatedFolder with(String name, Content content) {
    Map<String, Content> next = new TreeMap<>(entries);
    next.put(name, content);
    for (int end = name.indexOf('/'); end > 0; end = name.indexOf('/', end + 1)) {
      next.putIfAbsent(name.substring(0, end), Content.FILE);
    }
    return new SimulatedFolder(next, marks);
  }

  SimulatedFolder withMark(String folder, FolderMark mark) {
    Map<String, FolderMark> next = new TreeMap<>(marks);
    next.put(folder, mark);
    return new SimulatedFolder(with(folder + Holdings.MARK, Content.FILE).entries, next);
  }

  private SimulatedFolder without(String name) {
    Map<String, Content> rest = new TreeMap<>(entries);
    rest.keySet().removeIf(each -> each.equals(name) || each.startsWith(name + "/"));
    Map<String, FolderMark> restOfMarks = new TreeMap<>(marks);
    restOfMarks.keySet().removeIf(each -> !rest.containsKey(each + Holdings.MARK));
    return new SimulatedFolder(rest, restOfMarks);
  }

  /** The power fails, and the disk loses what was not synced. */
  SimulatedFolder withoutUnsynced() {
    Map<String, Content> left = new TreeMap<>(entries);
    left.replaceAll((_, each) -> each.isSynced() ? each : new Content(each.steps(), Health.TORN));
    return new SimulatedFolder(left, marks);
  }

  /** Each state that an interruption can leave, from this one on. The last one is complete. */
  List<SimulatedFolder> through(List<FileStep> steps) {
    List<SimulatedFolder> states = new ArrayList<>(List.of(this));
    for (FileStep step : steps) {
      SimulatedFolder now = states.getLast();
      if (step instanceof FileStep.Delete(String name) && now.entries.containsKey(name)) {
        states.add(now.with(name, new Content(now.get(name).steps(), Health.TORN)));
      }
      states.add(now.after(step));
    }
    return states;
  }

  SimulatedFolder after(List<FileStep> steps) {
    return through(steps).getLast();
  }

  private SimulatedFolder after(FileStep step) {
    return switch (step) {
      case FileStep.Delete(String name) -> without(name);
      case FileStep.Rename(String name, String newName) -> {
        assertThat(entries).as("a rename replaces no folder").doesNotContainKey(newName);
        yield without(name).with(newName, get(name));
      }
      case FileStep.Create(String name) -> with(name, Content.NOTHING);
      case FileStep.Copy(String name, String copy) -> with(copy, get(name));
      case FileStep.Mark(String folder, FolderMark mark) -> withMark(folder, mark);
      case FileStep.Sync(String folder) ->
          with(folder, new Content(get(folder).steps(), get(folder).health()));
    };
  }
}
