package io.quorate.ovs.server;

import io.quorate.fabric.hosts.step.Revision;
import io.quorate.fabric.process.PreloadedLibrary;
import io.quorate.ovs.topology.TopologyException;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the library that gives a server the log's clock, as {@code build/clock-library} made it.
 */
public final class ClockLibrary {

  /** The loader splits LD_PRELOAD at the first two, and expands what follows the third. */
  private static final Pattern UNLOADABLE = Pattern.compile("[\\s:$]");

  private static final Pattern KERNEL_VERSION = Pattern.compile("(\\d+)\\.(\\d+)");

  private ClockLibrary() {}

  /**
   * An absolute path that LD_PRELOAD accepts.
   *
   * @throws TopologyException if the library is not built; the message says what to do
   */
  public static Path find() {
    String machine = System.getProperty("os.arch").replace("amd64", "x86_64");
    return loadable(near(code(), machine), Path.of("/tmp"));
  }

  /** The script {@code server-image}, which needs no compiler. */
  static Path imageScript() {
    Path installed = code().resolveSibling("clock/server-image");
    return Files.exists(installed)
        ? installed
        : code()
            .resolveSibling("../../libraries/service-hosts/src/main/c/server-image")
            .normalize();
  }

  private static Path code() {
    try {
      return Path.of(
          ClockLibrary.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /** The newest {@link Revision} that the library can run on this machine. */
  public static int newestRevision() {
    return newestRevision(System.getProperty("os.arch"), System.getProperty("os.version"));
  }

  /**
   * Revision 2 catches system calls by syscall user dispatch, which x86-64 has since Linux 5.11.
   */
  static int newestRevision(String machine, String kernel) {
    Matcher version = KERNEL_VERSION.matcher(kernel);
    if (!machine.equals("amd64") || !version.lookingAt()) {
      return Revision.FIRST;
    }
    int major = Integer.parseInt(version.group(1));
    int minor = Integer.parseInt(version.group(2));
    return major > 5 || (major == 5 && minor >= 11) ? Revision.NEWEST : Revision.FIRST;
  }

  /** {@code code} is an installed jar, or a jar or a folder of classes in a checkout's module. */
  static Path near(Path code, String machine) {
    String name = "libquorate-" + machine + ".so";
    Path installed = code.resolveSibling("clock/clock-library");
    Path checkout = code.resolveSibling("../..").normalize();
    boolean isInstalled = Files.exists(installed);
    Path script = isInstalled ? installed : checkout.resolve("build/clock-library");
    Path library =
        isInstalled
            ? installed.resolveSibling(name)
            : checkout.resolve("ovs-bridge/target/clock").resolve(name);
    if (Files.exists(library)) {
      return library;
    }
    throw new TopologyException(
        Files.exists(script)
            ? "the library for the log's clock is not compiled for this machine; run " + script
            : "the library for the log's clock does not come with %s; use a checkout or a package"
                .formatted(code));
  }

  /** A link can stand in for a path that cannot be loaded, even where files may not be executed. */
  static Path loadable(Path library, Path temporary) {
    if (!UNLOADABLE.matcher(library.toString()).find()) {
      return library;
    }
    try {
      UUID name = UUID.nameUUIDFromBytes(library.toString().getBytes(StandardCharsets.UTF_8));
      Path link = PreloadedLibrary.ownFolder(temporary).resolve(name + ".so");
      try {
        Files.createSymbolicLink(link, library);
      } catch (FileAlreadyExistsException earlier) {
        // Its name says where it leads.
      }
      return link;
    } catch (IOException e) {
      throw new TopologyException(
          ("LD_PRELOAD cannot take the path %s, and no link to it can be made (%s); move Quorate to"
                  + " a path without blanks, colons and $")
              .formatted(library, e.getMessage()),
          e);
    }
  }
}
