package io.quorate.operations.plan;

import io.quorate.hosts.stepfeed.StepFeed;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Chooses the files for a restart when no host is in step, and says what may be lost.
 *
 * <p>A client has got a reply only after a server had finished that step, and had noted this in its
 * {@link FolderMark}. So the folder with the highest step has every acknowledged request.
 *
 * @param folders the best folder of each host that answers and has one, in the fabric's order
 * @param silentHosts the other hosts, which do not answer or have lost their files
 * @param orderedSteps the number of requests and ticks in the longest log
 * @param votes the results of comparing the folders of each of the {@link #peers}
 */
public record Rescue(
    List<Folder> folders, List<String> silentHosts, long orderedSteps, List<FolderVote> votes) {
  /** A server that differs gets at most so many further steps before its switch stops it. */
  static final int OVERSHOOT = StepFeed.REPLAY_WINDOW;

  /**
   * A host's best folder.
   *
   * @param hasServer true if the folder's server still runs
   */
  public record Folder(String host, FolderMark mark, boolean hasServer) {
    private long sureStep() {
      return mark.isDoubted() ? mark.step() - OVERSHOOT : mark.step();
    }
  }

  public Rescue(List<Folder> folders, List<String> silentHosts, long orderedSteps) {
    this(folders, silentHosts, orderedSteps, List.of());
  }

  /** The groups of hosts whose folders should be alike. A save changes the files. */
  public List<List<String>> peers() {
    return folders.stream()
        .filter(each -> !isUncounted(each))
        .collect(
            Collectors.groupingBy(
                each -> List.of(each.mark().point(), each.mark().step(), each.mark().isSaved()),
                LinkedHashMap::new,
                Collectors.mapping(Folder::host, Collectors.toList())))
        .values()
        .stream()
        .filter(each -> each.size() > 1)
        .toList();
  }

  public Rescue with(List<FolderVote> results) {
    return new Rescue(folders, silentHosts, orderedSteps, results);
  }

  /** Says why the chosen files may be damaged. */
  public Optional<String> doubt() {
    Folder chosen = choice().orElseThrow();
    String host = chosen.host();
    boolean isAlone = !hasPeer(chosen) && folders.size() + silentHosts.size() > 1;
    if (isAlone && chosen.hasServer() && !chosen.mark().isSaved()) {
      return Optional.of("no other host has come as far, to confirm the files of " + host);
    }
    return votes.stream()
        .filter(each -> each.fit().contains(host))
        .flatMap(each -> each.doubt().stream())
        .findFirst();
  }

  private boolean hasPeer(Folder folder) {
    return peers().stream().anyMatch(each -> each.contains(folder.host()));
  }

  private boolean isFit(Folder folder) {
    return !hasPeer(folder)
        || votes.isEmpty()
        || votes.stream().anyMatch(each -> each.fit().contains(folder.host()));
  }

  /** The first of equally good folders that no majority contradicts; empty if there is none. */
  public Optional<Folder> choice() {
    return folders.stream()
        .filter(this::isFit)
        .max(
            Comparator.comparingLong((Folder each) -> each.mark().point())
                .thenComparingLong(Folder::sureStep)
                .thenComparing(each -> each.mark().isSaved())
                .thenComparing(Folder::hasServer));
  }

  /** One line for each thing that clients may have seen, and that the chosen files may lack. */
  public List<String> risks() {
    Folder chosen = choice().orElseThrow();
    FolderMark mark = chosen.mark();
    List<String> lines = new ArrayList<>(doubt().stream().toList());
    if (!mark.isSaved()) {
      lines.add(
          "the server of %s could not save its data, so what it had only in memory is lost, as after a crash"
              .formatted(chosen.host()));
    }
    List<String> further =
        Stream.concat(
                folders.stream()
                    .filter(each -> each.mark().step() > mark.step() || isUncounted(each))
                    .map(Folder::host),
                silentHosts.stream())
            .toList();
    if (mark.isDoubted()) {
      lines.add(
          "the last replies of %s are not proved, so its last writes may differ"
              .formatted(chosen.host()));
    }
    if (mark.step() < orderedSteps && !further.isEmpty()) {
      lines.add(
          "the writes of steps %s to %s may be lost, because %s may have come further"
              .formatted(mark.step() + 1, orderedSteps, String.join(", ", further)));
    }
    return lines;
  }

  /** An earlier release, or revision 1, does not count a folder's steps. */
  private static boolean isUncounted(Folder folder) {
    return folder.mark().step() == 0;
  }
}
