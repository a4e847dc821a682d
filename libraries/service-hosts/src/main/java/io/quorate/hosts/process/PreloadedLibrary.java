package io.quorate.hosts.process;

import io.quorate.base.disk.AtomicFile;
import io.quorate.base.disk.FileTrees;
import io.quorate.base.random.TextDigest;
import io.quorate.base.text.Printable;
import io.quorate.hosts.step.Revision;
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
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the C library that is preloaded into servers to run them in deterministic mode, and
 * compiles it if needed. A source checkout or an installed package keeps the library in its own
 * folder. With only the jar, the library is compiled from C sources inside the jar. A {@link
 * ServerFailure} says what the machine lacks.
 */
public final class PreloadedLibrary {

  /** The system property that names another library, such as one with a planted bug. */
  public static final String PROPERTY = "quorate.library";

  private static final String NAME =
      "libquorate-" + System.getProperty("os.arch").replace("amd64", "x86_64") + ".so";
  private static final String SCRIPT = "clock-library";
  private static final String SOURCES = "io/quorate/hosts/process/c";

  private static final Set<PosixFilePermission> ONLY_OWNER_WRITES =
      PosixFilePermissions.fromString("rwxr-xr-x");

  /** The loader splits LD_PRELOAD at blanks and colons, and expands what follows a dollar sign. */
  private static final Pattern UNLOADABLE = Pattern.compile("[\\s:$]");

  private static final Pattern KERNEL_VERSION = Pattern.compile("(\\d+)\\.(\\d+)");

  private static final Path TMP = Path.of("/tmp");

  /**
   * Where a checkout or an installed package keeps deterministic mode's C library and its scripts.
   */
  record Installation(Path compiler, Path library, Path imageScript) {}

  private static @Nullable Path found;
  private static @Nullable Path compiled;

  private PreloadedLibrary() {}

  /**
   * Returns the LD_PRELOAD path of deterministic mode's C library in the checkout or installed
   * package, compiling it if needed. Live fabrics use this build, which can replay the logs of all
   * earlier releases.
   */
  public static synchronized Path installed() {
    if (compiled == null || !Files.exists(compiled)) {
      Installation own = near(code());
      compile(own.compiler());
      compiled = own.library();
    }
    return checked(compiled);
  }

  /**
   * Returns the LD_PRELOAD path of deterministic mode's C library. If Quorate is not installed, a
   * temporary build is compiled from sources in the jar. That build cannot replay 0.5.0's logs.
   */
  public static synchronized Path find() {
    String other = System.getProperty(PROPERTY);
    if (other != null) {
      return checked(Path.of(other));
    }
    if (found == null || !Files.exists(found)) {
      try {
        found = installed();
      } catch (ServerFailure unusable) {
        if (!runsWithoutFabric()) {
          throw unusable;
        }
        found = checked(fromJar(code(), Path.of(System.getProperty("java.io.tmpdir"))));
      }
    }
    return found;
  }

  static boolean runsWithoutFabric() {
    return System.getProperty("os.name").equals("Linux") && newestRevision() != Revision.FIRST;
  }

  /** The path of the script that saves and restores process images. This call compiles nothing. */
  public static Path imageScript() {
    return near(code()).imageScript();
  }

  /** The newest {@link Revision} that the library can run on this machine. */
  public static int newestRevision() {
    return newestRevision(System.getProperty("os.arch"), System.getProperty("os.version"));
  }

  /**
   * Revision 2 catches system calls by syscall user dispatch, which x86-64 has since Linux 5.11.
   * Revision 5 makes all mounts read-only by one call of Linux 5.12.
   */
  static int newestRevision(String machine, String kernel) {
    Matcher version = KERNEL_VERSION.matcher(kernel);
    if (!machine.equals("amd64") || !version.lookingAt()) {
      return Revision.FIRST;
    }
    int major = Integer.parseInt(version.group(1));
    int minor = Integer.parseInt(version.group(2));
    if (major == 5 && minor == 11) {
      return Revision.FOURTH;
    }
    return major > 5 || (major == 5 && minor > 11) ? Revision.NEWEST : Revision.FIRST;
  }

  /** The jar or the folder that has this module's classes. */
  private static Path code() {
    try {
      return Path.of(
          ServerFailure.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw ServerFailure.unavailable("cannot find Quorate's own jar: " + e.getMessage());
    }
  }

  static Installation near(Path code) {
    Path script = code.resolveSibling("clock/" + SCRIPT);
    if (code.endsWith("quorate.jar") && Files.exists(script)) {
      return new Installation(
          script, script.resolveSibling(NAME), script.resolveSibling("server-image"));
    }
    Path target = code.resolve("..").normalize();
    for (Path module : List.of(Path.of("cli/target"), Path.of("libraries/service-hosts/target"))) {
      Path checkout = target.resolve("../".repeat(module.getNameCount())).normalize();
      if (target.endsWith(module) && Files.exists(checkout.resolve("build/" + SCRIPT))) {
        return new Installation(
            checkout.resolve("build/" + SCRIPT),
            checkout.resolve("ovs-bridge/target/clock/" + NAME),
            checkout.resolve("libraries/service-hosts/src/main/c/server-image"));
      }
    }
    throw ServerFailure.unavailable(
        "the library for deterministic mode does not come with %s; use a checkout or a package"
            .formatted(code));
  }

  /**
   * Returns the LD_PRELOAD path of deterministic mode's C library, and throws if the library does
   * not load. The dynamic loader would only warn, and the server would then run without
   * deterministic mode and without network isolation.
   */
  static Path checked(Path library) {
    Path path = loadable(library.toAbsolutePath(), TMP);
    // Test that the library loads, without running it: LD_TRACE_LOADED_OBJECTS makes the dynamic
    // loader only list the libraries that it has mapped.
    String listing =
        run("env", "LD_TRACE_LOADED_OBJECTS=1", "LD_PRELOAD=" + path, "sh", "-c", ":").output();
    if (listing.contains(path.getFileName() + " (0x")) {
      return path;
    }
    String why =
        listing.contains("failed to map segment")
            ? "Linux runs no code from that folder, as on a noexec mount; choose another folder for Quorate, or for java.io.tmpdir"
            : listing.lines().findFirst().orElse("sh does not use the loader of glibc");
    throw ServerFailure.unavailable(
        "cannot load the library for deterministic mode, %s: %s"
            .formatted(library, Printable.line(why)));
  }

  /**
   * Returns a path that LD_PRELOAD accepts for a shared library: the library's own path, or a
   * symlink if that path has blanks, colons or dollar signs.
   */
  static Path loadable(Path library, Path temporary) {
    if (!UNLOADABLE.matcher(library.toString()).find()) {
      return library;
    }
    try {
      UUID name = UUID.nameUUIDFromBytes(library.toString().getBytes(StandardCharsets.UTF_8));
      Path link = ownFolder(temporary).resolve(name + ".so");
      try {
        Files.createSymbolicLink(link, library);
      } catch (FileAlreadyExistsException earlier) {
        // The symlink already exists and can be reused: its name is a hash of its target's path.
      }
      return link;
    } catch (IOException e) {
      throw ServerFailure.unavailable(
          ("LD_PRELOAD cannot take the path %s, and no link to it can be made (%s); move Quorate to"
                  + " a path without blanks, colons and $")
              .formatted(library, e.getMessage()));
    }
  }

  static Path fromJar(Path code, Path temporary) {
    try (FileSystem jar = Files.isDirectory(code) ? null : FileSystems.newFileSystem(code)) {
      return fromSources(jar == null ? code.resolve(SOURCES) : jar.getPath(SOURCES), temporary);
    } catch (IOException e) {
      throw ServerFailure.unavailable(
          "cannot compile the library for deterministic mode: " + e.getMessage());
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
      compile(folder.resolve(SCRIPT));
    }
    return folder.resolve(NAME);
  }

  /**
   * Runs the script that compiles deterministic mode's C library, if the library is out of date.
   */
  private static void compile(Path script) {
    Outcome bash = run("bash", script.toString());
    if (bash.status() != 0) {
      String first =
          bash.output()
              .lines()
              .filter(each -> each.matches("quorate: .+|.*error.*"))
              .findFirst()
              .orElse(script + " has failed");
      throw ServerFailure.unavailable(Printable.line(first.replaceFirst("^quorate: ", "")));
    }
  }

  private record Outcome(int status, String output) {}

  private static Outcome run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Outcome(process.onExit().join().exitValue(), output);
    } catch (IOException e) {
      throw ServerFailure.unavailable(String.valueOf(e.getMessage()));
    }
  }

  /**
   * This user's folder for libraries. Whoever can write to the folder chooses the code that the
   * servers load.
   */
  private static Path ownFolder(Path temporary) throws IOException {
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
