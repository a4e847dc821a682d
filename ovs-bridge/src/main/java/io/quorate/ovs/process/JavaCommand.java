package io.quorate.ovs.process;

import io.quorate.base.disk.UncheckedIo;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds commands that run another main class with this JVM and class path. */
public final class JavaCommand {

  /** Only part of channel ids; Netty warns if a namespace has no hardware address for it. */
  public static final String MACHINE_ID_PROPERTY = "io.netty.machineId";

  public static final String MACHINE_ID = "02:00:00:00:00:01";

  private static final String STARTUP_CACHE = "-XX:AOTCache=";

  /** Options of this process that its children have too: assertions, and a quicker start. */
  private static final List<String> INHERITED = List.of("-ea", STARTUP_CACHE, "-Xlog:");

  /** Replayed training would compile much at the start. Other JDKs may lack the option. */
  private static final List<String> UNTRAINED =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTReplayTraining");

  /** A larger one takes so long to collect that the XDP cache's lease ends. */
  private static final String YOUNG_GENERATION = "-Xmn32m";

  /** Gives back the memory that C2 has freed, which is tens of megabytes in each process. */
  private static final String TRIMMED = "-XX:TrimNativeHeapInterval=5000";

  /**
   * Thresholds of several times the defaults, so that C2 compiles only what runs for every frame of
   * a long load; and less inlining, so that it is soon done.
   */
  private static final List<String> LATE_C2 =
      List.of(
          "-XX:Tier4InvocationThreshold=30000",
          "-XX:Tier4MinInvocationThreshold=10000",
          "-XX:Tier4CompileThreshold=60000",
          "-XX:Tier4BackEdgeThreshold=200000",
          "-XX:InlineSmallCode=500",
          "-XX:FreqInlineSize=100",
          YOUNG_GENERATION,
          "-XX:MaxTenuringThreshold=1"); // What survives one collection is in a log, and stays.

  /** With the defaults, the first few hundred requests would run in the interpreter. */
  private static final List<String> EARLY_C1 =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:Tier0InvokeNotifyFreqLog=4",
          "-XX:Tier3InvocationThreshold=30",
          "-XX:Tier3MinInvocationThreshold=15",
          "-XX:Tier3CompileThreshold=300",
          "-Xmn8m"); // It stays in the processor's cache, and is collected in a few milliseconds.

  /** Some children answer on standard output, where the JVM would write its warnings too. */
  private static final List<String> WARNINGS_TO_STDERR =
      List.of("-Xlog:all=warning:stderr", "-XX:+DisplayVMOutputToStderr");

  private static final Path HUGE_PAGES = Path.of("/sys/kernel/mm/transparent_hugepage/enabled");

  private JavaCommand() {}

  /** For a process that has little to do, so that C2 costs more than it saves. */
  public static List<String> quick(Class<?> main, String heap) {
    return of(main, heap, untrained(List.of("-XX:TieredStopAtLevel=1")));
  }

  /**
   * For a process through which requests pass, but too few for C2, or on too few processors. Code
   * that gathers profiles for C2 is much slower than C1's own.
   */
  public static List<String> prompt(Class<?> main, String heap) {
    return of(main, heap, untrained(withHugePages(EARLY_C1)));
  }

  /**
   * As {@link #prompt}, for the process that limits the rate. It starts more slowly, without the
   * startup cache, because C1's code calls method handles for the lambdas that the cache has
   * linked.
   */
  public static List<String> busy(Class<?> main, String heap) {
    List<String> command = prompt(main, heap);
    command.removeIf(each -> each.startsWith(STARTUP_CACHE));
    return command;
  }

  /**
   * For a process on few processors that does the work of many, so that compiling pays under load.
   */
  public static List<String> patient(Class<?> main, String heap) {
    return of(main, heap, untrained(withHugePages(LATE_C2)));
  }

  /** Huge pages spare a growing heap most page faults. Where they are off, Java would warn. */
  private static List<String> withHugePages(List<String> options) {
    List<String> all = new ArrayList<>(options);
    if (Files.isReadable(HUGE_PAGES)
        && UncheckedIo.get(() -> Files.readString(HUGE_PAGES)).contains("[madvise]")) {
      all.add("-XX:+UseTransparentHugePages");
    }
    return all;
  }

  private static List<String> untrained(List<String> compilers) {
    return Stream.concat(compilers.stream(), UNTRAINED.stream()).toList();
  }

  /** Only C2 uses the processor's instructions for AES, so it compiles the ciphers early. */
  public static List<String> encrypting(Class<?> main, String heap) {
    return of(
        main,
        heap,
        untrained(
            List.of(
                "-XX:CompileCommand=quiet",
                "-XX:CompileCommand=CompileThresholdScaling,com.sun.crypto.provider.*::*,0.02")));
  }

  /** For a process that has a processor to itself, and is to become as fast as it can. */
  public static List<String> thorough(Class<?> main, String heap) {
    return of(main, heap, List.of(YOUNG_GENERATION, TRIMMED));
  }

  private static List<String> of(Class<?> main, String heap, List<String> compilers) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:+UseSerialGC");
    command.addAll(compilers);
    command.add(heap);
    command.add("-D" + MACHINE_ID_PROPERTY + "=" + MACHINE_ID);
    command.add("--enable-native-access=ALL-UNNAMED");
    command.addAll(WARNINGS_TO_STDERR);
    ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
        .filter(each -> INHERITED.stream().anyMatch(each::startsWith))
        .forEach(command::add);
    command.add("-Xlog:all=off:stdout");
    command.add("-cp");
    command.add(System.getProperty("java.class.path"));
    command.add(main.getName());
    return command;
  }
}
