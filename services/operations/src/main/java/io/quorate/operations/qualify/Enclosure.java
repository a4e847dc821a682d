package io.quorate.operations.qualify;

import io.quorate.fabric.packet.Ipv4Address;
import io.quorate.ovs.topology.SystemPrograms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A network of its own for the whole of {@code qualify}, in which an ordinary user has root's
 * rights over namespaces. A JVM has threads, and so cannot enter a user namespace. The verb
 * therefore runs again in a second JVM.
 */
public final class Enclosure {

  private static final String PROPERTY = "quorate.enclosed";

  /** The loopback gets the service's address, to which clients connect from their usual address. */
  private static final String SCRIPT =
      """
      ip -batch - <<END && exec setpriv --pdeathsig TERM "$@"
      link set lo up
      address add %1$s/32 dev lo
      address add %2$s/32 dev lo
      route replace local %1$s dev lo table local src %2$s
      END
      """
          .formatted(Ipv4Address.format(RealLab.SERVICE), Ipv4Address.format(RealLab.CLIENT));

  private Enclosure() {}

  static boolean isInside() {
    return Boolean.getBoolean(PROPERTY);
  }

  /** False inside, and where namespaces are forbidden or their tools are missing. */
  public static boolean canEnter() {
    if (isInside() || "no".equals(System.getenv("QUORATE_NAMESPACES"))) {
      return false;
    }
    try {
      ProcessBuilder trial = builder(List.of("unshare", "--pid", "--fork", "--mount-proc", "true"));
      return trial
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start()
              .onExit()
              .join()
              .exitValue()
          == 0;
    } catch (IOException noTools) {
      return false;
    }
  }

  /** Starts a class of this JVM inside. The process gets SIGTERM when the calling thread ends. */
  public static Process start(Class<?> main, List<String> arguments) throws IOException {
    List<String> java = new ArrayList<>();
    java.add(System.getProperty("java.home") + "/bin/java");
    java.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
    java.addAll(List.of("--enable-native-access=ALL-UNNAMED", "-D" + PROPERTY + "=true"));
    for (String name : System.getProperties().stringPropertyNames()) {
      if (name.startsWith("quorate.") || name.equals("java.io.tmpdir")) {
        java.add("-D" + name + "=" + System.getProperty(name));
      }
    }
    java.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
    java.addAll(arguments);
    return builder(java).start();
  }

  private static ProcessBuilder builder(List<String> command) throws IOException {
    List<String> words = new ArrayList<>(List.of("unshare", "--net"));
    if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
      words.addAll(List.of("--map-current-user", "--keep-caps"));
    }
    words.addAll(List.of("sh", "-c", SCRIPT, "quorate-qualify"));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words);
    builder.environment().put("PATH", SystemPrograms.ofThisProcess().path());
    return builder;
  }
}
