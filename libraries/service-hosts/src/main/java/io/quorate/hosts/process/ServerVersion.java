package io.quorate.hosts.process;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * A fingerprint of a started server: its programs and libraries, the scripts and settings that it
 * has read, and its first files. The checksums tell accidental changes, and are no protection.
 *
 * @param files checksums by the files' names, without folders, so that a checkout may move
 */
public record ServerVersion(SortedMap<String, String> files) {

  /** These files describe the machine or belong to Quorate. */
  private static final Pattern UNRELATED =
      Pattern.compile(
          "/(proc|sys|run/quorate-server|usr/(lib|share)/(locale|zoneinfo))/.*|.*/libquorate-[^/]*"
              + "|.*/quorate-\\p{XDigit}{16}/.*"
              + "|/etc/(passwd|group|hosts|localtime|ld\\.so\\.cache|(host|resolv|nsswitch)\\.conf)");

  /** Python reads a module's source in the first run, and its cache in later runs. */
  private static final Pattern PYTHON_CACHE = Pattern.compile("/__pycache__/([^./]+)[^/]*\\.pyc$");

  private static final Pattern MAPPED_CODE = Pattern.compile("(?m)^\\S+ ..x. [^/\\n]*(/.*)$");

  private static final int CACHED_MAX = 1 << 14;
  private static final Map<Map<String, Object>, String> CHECKSUMS = new ConcurrentHashMap<>();

  public ServerVersion {
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
  }

  /** The names of the files that differ, or that only one of the versions has. */
  public List<String> differences(ServerVersion other) {
    return Stream.concat(files.keySet().stream(), other.files.keySet().stream())
        .filter(name -> !Objects.equals(files.get(name), other.files.get(name)))
        .distinct()
        .sorted()
        .toList();
  }

  /** {@code sources} is the library's list of the files that the start has read. */
  static ServerVersion of(ProcessHandle server, Path sources, @Nullable Path firstFiles)
      throws IOException {
    NavigableSet<String> paths = new TreeSet<>();
    read(sources)
        .lines()
        .forEach(each -> paths.add(PYTHON_CACHE.matcher(each).replaceFirst("/$1.py")));
    server.descendants().flatMap(ServerVersion::mappedCode).forEach(paths::add);
    paths.removeIf(UNRELATED.asMatchPredicate());
    SortedMap<String, NavigableSet<String>> sums = new TreeMap<>();
    for (String each : paths) {
      add(sums, each.substring(each.lastIndexOf('/') + 1), Path.of(each));
    }
    if (firstFiles != null) {
      Path folder = firstFiles.toRealPath();
      try (Stream<Path> all = Files.walk(folder)) {
        for (Path each : all.toList()) {
          add(sums, "$SERVER_DIR/" + folder.relativize(each), each);
        }
      }
    }
    SortedMap<String, String> files = new TreeMap<>();
    sums.forEach((name, ofName) -> files.put(name, String.join("", ofName)));
    return new ServerVersion(files);
  }

  private static String read(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }

  private static Stream<String> mappedCode(ProcessHandle process) {
    try {
      String maps = read(Path.of("/proc/" + process.pid(), "maps"));
      return MAPPED_CODE.matcher(maps).results().map(each -> each.group(1));
    } catch (IOException ended) {
      return Stream.empty();
    }
  }

  private static void add(SortedMap<String, NavigableSet<String>> sums, String name, Path file)
      throws IOException {
    if (Files.isRegularFile(file) && Files.isReadable(file)) {
      sums.computeIfAbsent(name, _ -> new TreeSet<>()).add(checksum(file));
    }
  }

  private static String checksum(Path file) throws IOException {
    Map<String, Object> identity = Files.readAttributes(file, "unix:dev,ino,size,ctime");
    String known = CHECKSUMS.get(identity);
    if (known != null) {
      return known;
    }
    CRC32C sum = new CRC32C();
    Files.copy(file, new CheckedOutputStream(OutputStream.nullOutputStream(), sum));
    String digits = HexFormat.of().toHexDigits((int) sum.getValue());
    if (CHECKSUMS.size() < CACHED_MAX) {
      CHECKSUMS.put(identity, digits);
    }
    return digits;
  }
}
