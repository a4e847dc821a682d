package io.quorate.hosts.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells the preloaded library with which umask and resource limits a server starts. Without the
 * variable, the server gets fixed values. {@code limits.c} reads the variable.
 */
public final class ProcessLimits {
  public static final String VARIABLE = "QUORATE_LIMITS";

  /** The value for a server that keeps the umask and the limits of its caller. */
  public static final String INHERITED = "inherited";

  private static final Pattern UMASK = Pattern.compile("(?m)^Umask:\\s*(\\d+)$");
  private static final Pattern LIMIT = Pattern.compile("\\b(\\d+|unlimited)\\b");

  private ProcessLimits() {}

  /** This process's umask in octal, and then each soft and hard limit in Linux's order. */
  public static String ofThisProcess() throws IOException {
    return Stream.concat(
            UMASK.matcher(read("status")).results(), LIMIT.matcher(read("limits")).results())
        .map(each -> each.group(1))
        .collect(Collectors.joining(","));
  }

  private static String read(String name) throws IOException {
    return Files.readString(Path.of("/proc/self", name), StandardCharsets.ISO_8859_1);
  }
}
