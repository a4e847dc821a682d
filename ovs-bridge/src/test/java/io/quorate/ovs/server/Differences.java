package io.quorate.ovs.server;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The intended differences between Linux and the library, from {@code differences.txt}. */
final class Differences {

  private final Map<String, List<String>> byCase = new HashMap<>();

  Differences(Path file) throws IOException {
    List<String> entry = new ArrayList<>();
    String before = "";
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith("[") && before.startsWith("#")) {
        entry =
            byCase.computeIfAbsent(line.substring(1, line.length() - 1), _ -> new ArrayList<>());
      } else if (line.startsWith("- ") || line.startsWith("+ ")) {
        entry.add(line);
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new AssertionError("this line is malformed, or has no reason above it: " + line);
      }
      before = line;
    }
  }

  Set<String> cases() {
    return byCase.keySet();
  }

  /** The lines that differ but are not listed, and those that are listed but do not occur. */
  List<String> unexpected(String name, List<String> onLinux, List<String> underLibrary) {
    List<String> plain = new ArrayList<>(onLinux);
    List<String> preloaded = new ArrayList<>(underLibrary);
    List<String> found = new ArrayList<>();
    for (String listed : byCase.getOrDefault(name, List.of())) {
      if (!removeFirst(listed.startsWith("-") ? plain : preloaded, listed.substring(2))) {
        found.add("listed, but not printed: " + listed);
      }
    }
    found.addAll(between(plain, preloaded));
    return found;
  }

  private static boolean removeFirst(List<String> lines, String pattern) {
    String start = pattern.substring(0, pattern.length() - 1);
    return lines.stream()
        .filter(each -> pattern.endsWith("*") ? each.startsWith(start) : each.equals(pattern))
        .findFirst()
        .map(lines::remove)
        .orElse(false);
  }

  /** The lines outside a longest common subsequence, marked as by diff, and with their numbers. */
  static List<String> between(List<String> left, List<String> right) {
    List<String> found = new ArrayList<>();
    if (left.equals(right)) {
      return found;
    }
    int[][] common = new int[left.size() + 1][right.size() + 1];
    for (int l = left.size() - 1; l >= 0; l--) {
      for (int r = right.size() - 1; r >= 0; r--) {
        boolean isEqual = left.get(l).equals(right.get(r));
        common[l][r] =
            isEqual ? common[l + 1][r + 1] + 1 : Math.max(common[l + 1][r], common[l][r + 1]);
      }
    }
    for (int l = 0, r = 0; l < left.size() || r < right.size(); ) {
      if (l < left.size() && r < right.size() && left.get(l).equals(right.get(r))) {
        l++;
        r++;
      } else if (r == right.size() || (l < left.size() && common[l + 1][r] >= common[l][r + 1])) {
        found.add("%3d - %s".formatted(l + 1, left.get(l++)));
      } else {
        found.add("%3d + %s".formatted(r + 1, right.get(r++)));
      }
    }
    return found;
  }
}
