package io.quorate.ovs.server;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.quorate.ovs.server.CaseBench.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What the cases have printed under the library of a release. In the file, each case's lines follow
 * its name in brackets. A value of {@code *} belongs to the machine, and is not compared.
 *
 * <p>After a change of a case, {@code -Dquorate.library=FILE -Dreleased=store} stores its lines
 * anew. The file must be the library of that release.
 */
final class ReleasedCases {

  private static final String ANY_VALUE = " -> *";

  /** Another C library makes other calls, and so gets other raw values and reports. */
  private static final String STORED_WITH = "glibc 2.36";

  private final Path file;
  private final Map<String, List<String>> byCase = new TreeMap<>();
  private final boolean comparesRawValues;

  ReleasedCases(Path file) throws IOException {
    this.file = file;
    this.comparesRawValues =
        PreloadedServer.shell("getconf GNU_LIBC_VERSION").strip().equals(STORED_WITH);
    List<String> lines = new ArrayList<>();
    for (String line : Files.readAllLines(file, ISO_8859_1)) {
      if (line.matches("\\[\\w+]")) {
        lines =
            byCase.computeIfAbsent(line.substring(1, line.length() - 1), _ -> new ArrayList<>());
      } else {
        lines.add(line);
      }
    }
  }

  Set<String> names() {
    return byCase.keySet();
  }

  synchronized List<String> differences(String name, Run run) throws IOException {
    List<String> stored = byCase.getOrDefault(name, List.of());
    List<String> lines = new ArrayList<>(run.lines());
    lines.add("# reports -> %d, hash %x".formatted(run.reports().size(), run.reports().hashCode()));
    for (int i = 0; i < Math.min(stored.size(), lines.size()); i++) {
      if (stored.get(i).endsWith(ANY_VALUE)) {
        lines.set(i, lines.get(i).replaceFirst(" -> .*", ANY_VALUE));
      }
    }
    if ("store".equals(System.getProperty("released"))) {
      store(name, lines);
      return List.of();
    }
    return Differences.between(compared(stored), compared(lines));
  }

  private List<String> compared(List<String> lines) {
    return lines.stream().filter(each -> comparesRawValues || !each.startsWith("# ")).toList();
  }

  private void store(String name, List<String> lines) throws IOException {
    byCase.put(name, lines);
    List<String> all = new ArrayList<>();
    byCase.forEach((each, ofCase) -> {
      all.add("[" + each + "]");
      all.addAll(ofCase);
    });
    Files.write(file, all, ISO_8859_1);
  }
}
