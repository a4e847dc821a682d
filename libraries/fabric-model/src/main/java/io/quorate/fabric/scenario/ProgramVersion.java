package io.quorate.fabric.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.base.file.Entry;
import io.quorate.fabric.Fabric;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/**
 * The version that made a run. Builds of one version can differ, so it includes a checksum of the
 * classes: {@code 0.1.0+5f3c9a1b}.
 */
public final class ProgramVersion {

  /** The first version, whose runs name none. */
  public static final String FIRST = "the first version";

  /** What decides a run, and is the same however it was packaged. */
  private static final List<String> CLASSES =
      List.of(
          "io/quorate/paxos/",
          "io/quorate/fabric/",
          "io/quorate/hosts/",
          "io/quorate/sim/",
          "io/quorate/base/",
          "io/quorate/spi/");

  private static final String NOT_PACKAGED = "0";

  /** Computed on first use. */
  private static final class Current {
    private static final String TEXT = released() + "+" + checksum(DECISIVE, CLASSES);
  }

  private ProgramVersion() {}

  /** The core, what a fabric does, and the simulator, where there is one: these decide a run. */
  private static final List<String> DECISIVE =
      List.of("io.quorate.paxos.Replica", "io.quorate.fabric.Fabric", "io.quorate.sim.Simulator");

  public static String current() {
    return Current.TEXT;
  }

  /**
   * As {@link #current}, with a second checksum of all our classes in the jar that has this one. So
   * it also tells builds apart that differ in their checkers, nodes, store or controller.
   */
  public static String ofJarWith(Class<?> type) {
    return current() + "." + checksum(List.of(type.getName()), List.of("io/quorate/"));
  }

  /** What a run's file names; {@link #FIRST} if it names none. */
  public static String of(Entry scenario) {
    Entry.Keyed named = scenario.table("a scenario").get("version");
    return named == null ? FIRST : named.value().text("a version");
  }

  private static String released() {
    String version = Fabric.class.getPackage().getImplementationVersion();
    return version == null ? NOT_PACKAGED : version;
  }

  /** Covers the classes with these prefixes in the jars or directories of the named ones. */
  private static String checksum(List<String> named, List<String> prefixes) {
    TreeMap<String, Long> classes = new TreeMap<>();
    try {
      for (Path place : places(named)) {
        if (Files.isDirectory(place)) {
          inFolder(place, prefixes, classes);
        } else {
          inJar(place, prefixes, classes);
        }
      }
    } catch (IOException | URISyntaxException e) {
      return "unknown";
    }
    CRC32 all = new CRC32();
    classes.forEach((name, sum) -> all.update((name + "=" + sum + "\n").getBytes(UTF_8)));
    return String.format(Locale.ROOT, "%08x", all.getValue());
  }

  private static Set<Path> places(List<String> named) throws URISyntaxException {
    Set<Path> places = new LinkedHashSet<>();
    for (String each : named) {
      CodeSource source = source(each);
      if (source != null && source.getLocation() != null) {
        places.add(Path.of(source.getLocation().toURI()));
      }
    }
    return places;
  }

  private static @Nullable CodeSource source(String className) {
    try {
      Class<?> found = Class.forName(className, false, ProgramVersion.class.getClassLoader());
      return found.getProtectionDomain().getCodeSource();
    } catch (ClassNotFoundException absent) {
      return null;
    }
  }

  /** A jar knows the checksums of what is in it. */
  private static void inJar(Path jar, List<String> prefixes, Map<String, Long> classes)
      throws IOException {
    try (ZipFile entries = new ZipFile(jar.toFile())) {
      entries.stream()
          .filter(each -> isOurs(each.getName(), prefixes))
          .forEach((ZipEntry each) -> classes.put(each.getName(), each.getCrc()));
    }
  }

  private static void inFolder(Path folder, List<String> prefixes, Map<String, Long> classes)
      throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String name = folder.relativize(file).toString().replace(File.separatorChar, '/');
        if (isOurs(name, prefixes)) {
          CRC32 sum = new CRC32();
          sum.update(Files.readAllBytes(file));
          classes.put(name, sum.getValue());
        }
      }
    }
  }

  private static boolean isOurs(String name, List<String> prefixes) {
    return prefixes.stream().anyMatch(name::startsWith) && name.endsWith(".class");
  }
}
