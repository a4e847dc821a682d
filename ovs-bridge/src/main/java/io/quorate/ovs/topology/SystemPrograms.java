package io.quorate.ovs.topology;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Where the machine's programs are: on the search path, or where Debian keeps root's. */
public final class SystemPrograms {

  private static final String ROOTS = "/usr/local/sbin:/usr/sbin:/sbin";
  private static final Pattern COLON = Pattern.compile(":");

  private final String path;

  public SystemPrograms(String path) {
    this.path = path;
  }

  /** The search path of this process, and root's directories. */
  public static SystemPrograms ofThisProcess() {
    String path = System.getenv("PATH");
    return new SystemPrograms((path == null ? "/usr/bin:/bin" : path) + ":" + ROOTS);
  }

  public String path() {
    return path;
  }

  public Optional<Path> find(String program) {
    return all(program).findFirst();
  }

  /** All files of this name that may be executed, in the order of the path. */
  public Stream<Path> all(String program) {
    return COLON
        .splitAsStream(path)
        .filter(each -> !each.isEmpty())
        .map(each -> Path.of(each, program))
        .filter(each -> Files.isRegularFile(each) && Files.isExecutable(each));
  }

  /** The first file of this name that may be executed. */
  public Path demand(String program) {
    return find(program)
        .orElseThrow(() ->
            new TopologyException(program + " is not installed; install " + packageOf(program)));
  }

  /** The Debian package that has a program which live fabrics use. */
  public static String packageOf(String program) {
    return switch (program) {
      case "ip", "tc", "ss" -> "iproute2";
      case "nsenter", "setpriv" -> "util-linux";
      case "mn" -> "mininet";
      case "ethtool", "tshark" -> program;
      default -> program.startsWith("ov") ? "openvswitch-switch" : program;
    };
  }
}
