package io.quorate.fabric.process;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.text.Printable;
import io.quorate.fabric.hosts.step.Revision;
import io.quorate.fabric.random.TextDigest;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Finds the preloaded library, and compiles it if needed. A checkout and a package keep the library
 * in a folder of their own. A program that has only the jar gets the library from the jar's
 * sources.
 */
public final class PreloadedLibrary {

  /** The system property that names another library, such as one with a planted bug. */
  public static final String PROPERTY = "quorate.library";

  private static final String NAME = "libquorate-x86_64.so";
  private static final String SCRIPT = "clock-library";
  private static final String SOURCES = "io/quorate/fabric/process/c";

  private static final Set<PosixFilePermission> ONLY_OWNER_WRITES =
      PosixFilePermissions.fromString("rwxr-xr-x");

  private static @Nullable Path found;

  private PreloadedLibrary() {}

  /** Throws a {@link ServerFailure} that says what the machine lacks. */
  static synchronized Path find() {
    String other = System.getProperty(PROPERTY);
    if (other != null) {
      return Path.of(other);
    }
    if (!System.getProperty("os.name").equals("Linux")
        || !System.getProperty("os.arch").equals("amd64")) {
      throw ServerFailure.unavailable("a real server without a fabric needs Linux on x86-64");
    }
    try {
      if (found == null || !Files.exists(found)) {
        Path code =
            Path.of(Revision.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        found = near(code, Path.of(System.getProperty("java.io.tmpdir")));
      }
      return found;
    } catch (IOException | URISyntaxException e) {
      throw ServerFailure.unavailable(
          "cannot compile the library for deterministic mode: " + e.getMessage());
    }
  }

  /** {@code code} is the jar or the folder that has this module's classes. */
  static Path near(Path code, Path temporary) throws IOException {
    Path installed = code.resolveSibling("clock");
    if (code.endsWith("quorate.jar") && compile(installed.resolve(SCRIPT)).isEmpty()) {
      return installed.resolve(NAME);
    }
    Path target = code.resolve("..").normalize();
    for (Path module : List.of(Path.of("cli/target"), Path.of("libraries/service-hosts/target"))) {
      Path checkout = target.resolve("../".repeat(module.getNameCount())).normalize();
      if (target.endsWith(module) && compile(checkout.resolve("build/" + SCRIPT)).isEmpty()) {
        return checkout.resolve("ovs-bridge/target/clock/" + NAME);
      }
    }
    if (Files.isDirectory(code)) {
      return fromSources(code.resolve(SOURCES), temporary);
    }
    try (FileSystem jar = FileSystems.newFileSystem(code)) {
      return fromSources(jar.getPath(SOURCES), temporary);
    }
  }

  /** Several JVMs may do this at once, so each file appears atomically. */
  private static Path fromSources(Path sources, Path temporary) throws IOException {
    SortedMap<String, String> texts = new TreeMap<>();
    for (Path each : FileTrees.list(sources)) {
      texts.put(each.getFileName().toString(), Files.readString(each));
    }
    Path folder = ownFolder(temporary).resolve(Long.toHexString(TextDigest.of(texts.toString())));
    if (!Files.exists(folder.resolve(NAME))) {
      Files.createDirectories(folder, PosixFilePermissions.asFileAttribute(ONLY_OWNER_WRITES));
      texts.forEach((name, text) -> AtomicFile.write(folder.resolve(name), out -> out.write(text)));
      String failure = compile(folder.resolve(SCRIPT));
      if (!failure.isEmpty()) {
        throw ServerFailure.unavailable(failure);
      }
    }
    return folder.resolve(NAME);
  }

  /**
   * Returns why the script has failed, or nothing. The script is quick if the library is current.
   */
  private static String compile(Path script) throws IOException {
    if (!Files.exists(script)) {
      return script + " is missing";
    }
    Process bash = new ProcessBuilder("bash", script.toString()).redirectErrorStream(true).start();
    String output = new String(bash.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (bash.onExit().join().exitValue() == 0) {
      return "";
    }
    String first =
        output
            .lines()
            .filter(each -> each.matches("quorate: .+|.*error.*"))
            .findFirst()
            .orElse(script + " has failed");
    return Printable.line(first.replaceFirst("^quorate: ", ""));
  }

  /**
   * This user's folder for libraries. Whoever can write to the folder chooses the code that the
   * servers load.
   */
  public static Path ownFolder(Path temporary) throws IOException {
    Path self = Path.of("/proc/self");
    Path folder = temporary.resolve("quorate-clock-" + Files.getAttribute(self, "unix:uid"));
    try {
      Files.createDirectory(folder, PosixFilePermissions.asFileAttribute(ONLY_OWNER_WRITES));
      Files.setPosixFilePermissions(folder, ONLY_OWNER_WRITES);
    } catch (FileAlreadyExistsException earlier) {
      // It is checked below.
    }
    PosixFileAttributes found =
        Files.readAttributes(folder, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
    if (!found.isDirectory()
        || !found.owner().equals(Files.getOwner(self))
        || !ONLY_OWNER_WRITES.containsAll(found.permissions())) {
      throw new IOException("other users can write to " + folder);
    }
    return folder;
  }
}
