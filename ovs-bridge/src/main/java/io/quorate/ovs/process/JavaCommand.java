package io.quorate.ovs.process;

import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Builds commands that run another main class with this JVM and class path. */
public final class JavaCommand {

  /** Options of this process that its children have too: assertions, and a quicker start. */
  private static final List<String> INHERITED = List.of("-ea", "-XX:AOTCache=", "-Xlog:");

  /** Replayed training would compile much at the start. Other JDKs may lack the option. */
  private static final List<String> UNTRAINED =
      List.of(
          "-XX:+IgnoreUnrecognizedVMOptions",
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-AOTReplayTraining");

  /** A page fault takes as long as a request, and a new heap has one for every few. */
  private static final String HUGE_PAGES = "-XX:+UseTransparentHugePages";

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
          "-Xmn32m", // A larger one takes so long to collect that the XDP cache's lease ends.
          "-XX:MaxTenuringThreshold=1", // What survives one collection is in a log, and stays.
          HUGE_PAGES);

  /** With the defaults, the first few hundred requests would run in the interpreter. */
  private static final List<String> EARLY_C1 =
      List.of(
          "-XX:TieredStopAtLevel=1",
          "-XX:Tier0InvokeNotifyFreqLog=4",
          "-XX:Tier3InvocationThreshold=30",
          "-XX:Tier3MinInvocationThreshold=15",
          "-XX:Tier3CompileThreshold=300",
          "-Xmn8m", // It stays in the processor's cache, and is collected in a few milliseconds.
          HUGE_PAGES);

  /** Some children answer on standard output, where the JVM would write its warnings too. */
  private static final List<String> WARNINGS_TO_STDERR =
      List.of("-Xlog:all=warning:stderr", "-XX:+DisplayVMOutputToStderr");

  private JavaCommand() {}

  /**
   * For a process that has little to do, or is one of many on few processors, where C2 costs more
   * than it saves.
   */
  public static List<String> quick(Class<?> main, String heap) {
    return of(main, heap, untrained(List.of("-XX:TieredStopAtLevel=1")));
  }

  /**
   * For a process through which requests pass too seldom for C2. Code that gathers profiles for C2
   * takes twice as long as C1's own.
   */
  public static List<String> prompt(Class<?> main, String heap) {
    return of(main, heap, untrained(EARLY_C1));
  }

  /**
   * For a process on few processors that does the work of many, so that compiling pays under load.
   */
  public static List<String> patient(Class<?> main, String heap) {
    return of(main, heap, untrained(LATE_C2));
  }

  private static List<String> untrained(List<String> compilers) {
    return Stream.concat(compilers.stream(), UNTRAINED.stream()).toList();
  }

  /** For a process that has a processor to itself, and is to become as fast as it can. */
  public static List<String> thorough(Class<?> main, String heap) {
    return of(main, heap, List.of());
  }

  private static List<String> of(Class<?> main, String heap, List<String> compilers) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.add("-XX:+UseSerialGC");
    command.addAll(compilers);
    command.add(heap);
    // Only part of channel ids; Netty warns if a namespace has no hardware address for it.
    command.add("-Dio.netty.machineId=02:00:00:00:00:01");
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
