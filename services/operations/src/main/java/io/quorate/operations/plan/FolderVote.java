package io.quorate.operations.plan;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Compares the folders of hosts that are at one step, file by file, and says whose may be taken.
 *
 * <p>Servers in deterministic mode write the same files, so a host that a majority contradicts is
 * damaged. But a file may hold something of its own on every host, such as an address in memory.
 * Such a file can only be compared by its size.
 *
 * @param fit the hosts whose files may be taken, the best first; never empty
 * @param contradicted for each of the other hosts, one thing in which it differs from the majority
 * @param doubt says why even the fit hosts may be damaged
 */
public record FolderVote(
    List<String> fit, Map<String, String> contradicted, Optional<String> doubt) {

  /** A file, folder or link. The checksum covers its contents, mode and owner. */
  public record File(String name, long bytes, long checksum) {}

  /** A weak objection is one that a healthy host may earn, with a file of its own. */
  private record Objection(String words, boolean isWeak) {}

  /** Takes the folders of one or more hosts. Their order decides between equally good hosts. */
  public static FolderVote of(SequencedMap<String, List<File>> folders) {
    List<String> hosts = List.copyOf(folders.keySet());
    Map<String, Map<String, File>> byName = new TreeMap<>();
    Map<String, List<Objection>> objections = new LinkedHashMap<>();
    folders.forEach((host, files) -> {
      objections.put(host, new ArrayList<>());
      files.forEach(
          each -> byName.computeIfAbsent(each.name(), _ -> new HashMap<>()).put(host, each));
    });
    List<String> ties = new ArrayList<>();
    byName.forEach((name, held) -> {
      List<Optional<File>> copies =
          hosts.stream().map(each -> Optional.ofNullable(held.get(each))).toList();
      for (int i = 0; i < hosts.size(); i++) {
        List<Objection> own = Objects.requireNonNull(objections.get(hosts.get(i)));
        objection(name, copies.get(i), copies).ifPresent(own::add);
      }
      if (majority(copies, each -> each).isEmpty() && copies.stream().distinct().count() == 2) {
        ties.add(name);
      }
    });
    return decide(objections, ties);
  }

  /** The same vote, in which only these hosts' files may be taken. */
  public FolderVote amongChecked(Set<String> checked) {
    List<String> left = fit.stream().filter(checked::contains).toList();
    if (!left.isEmpty()) {
      return new FolderVote(left, contradicted, doubt);
    }
    String why =
        "no host with good files has shown the majority's reply to every request, and only `quorate live trust %s` accepts such a host"
            .formatted(fit.getFirst());
    return new FolderVote(fit, contradicted, doubt.or(() -> Optional.of(why)));
  }

  private static Optional<Objection> objection(
      String name, Optional<File> own, List<Optional<File>> copies) {
    if (isOutvoted(own, copies, Optional::isPresent)) {
      return Optional.of(
          new Objection(
              (own.isPresent() ? "has the extra file " : "lacks ") + name, own.isPresent()));
    }
    if (isOutvoted(own, copies, each -> each)) {
      return Optional.of(new Objection("has another version of " + name, false));
    }
    boolean hasOddSize =
        isOutvoted(own, copies, each -> each.map(File::bytes))
            || isOutvoted(own, copies, each -> each.filter(file -> file.bytes() == 0).isPresent());
    return Optional.of(new Objection("has another size of " + name, true)).filter(_ -> hasOddSize);
  }

  private static <T> boolean isOutvoted(T own, List<T> all, Function<T, Object> aspect) {
    return majority(all, aspect).filter(each -> !each.equals(aspect.apply(own))).isPresent();
  }

  private static <T> Optional<Object> majority(List<T> all, Function<T, Object> aspect) {
    return all.stream()
        .collect(Collectors.groupingBy(aspect, Collectors.counting()))
        .entrySet()
        .stream()
        .filter(each -> 2 * each.getValue() > all.size())
        .map(Map.Entry::getKey)
        .findAny();
  }

  private static FolderVote decide(Map<String, List<Objection>> objections, List<String> ties) {
    Comparator<List<Objection>> badness =
        Comparator.<List<Objection>>comparingLong(FolderVote::strong).thenComparingInt(List::size);
    List<Objection> fewest = objections.values().stream().min(badness).orElseThrow();
    List<String> fit = new ArrayList<>();
    List<String> all = new ArrayList<>();
    Map<String, String> contradicted = new LinkedHashMap<>();
    objections.forEach((host, own) -> {
      Optional<String> words =
          own.stream()
              .min(Comparator.comparing(Objection::isWeak))
              .map(each -> host + " " + each.words());
      words.ifPresent(all::add);
      if (badness.compare(own, fewest) == 0) {
        fit.add(host);
      } else {
        contradicted.put(host, words.orElseThrow());
      }
    });
    // A server may name a file after its host.
    long withOwnFiles =
        objections.values().stream()
            .filter(own -> own.stream().anyMatch(Objection::isWeak))
            .count();
    if (!fewest.isEmpty() && (strong(fewest) > 0 || 2 * withOwnFiles <= objections.size())) {
      String doubt = "the majority contradicts every host: " + String.join(", ", all);
      return new FolderVote(fit, contradicted, Optional.of(doubt));
    }
    String hosts = String.join(", ", objections.keySet());
    return new FolderVote(
        fit,
        contradicted,
        ties.stream()
            .findFirst()
            .map(each -> "no majority of %s agrees on %s".formatted(hosts, each)));
  }

  private static long strong(List<Objection> objections) {
    return objections.stream().filter(each -> !each.isWeak()).count();
  }
}
