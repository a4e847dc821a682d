package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.knossos.KnossosAbsent;
import io.quorate.check.model.ModelMismatch;
import io.quorate.fabric.run.OtherVersionsRun;
import io.quorate.fabric.server.ModelFailure;
import io.quorate.ovs.process.HeapKeeper;
import io.quorate.ovs.process.JavaCommand;
import io.quorate.ovs.topology.SlowWait;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The entry point, and the only place where exceptions become messages and exit codes. */
public final class Main {

  private static final int COMPLAINTS_MAX = 20;

  /** The commands that may run for days, and to which the launcher gives the serial collector. */
  private static final List<String> DAEMONS = List.of("control", "trunk", "collect");

  private static final long UNCOLLECTED_BYTES = 512L << 20;

  private Main() {}

  public static void main(String[] args) {
    endOnFault(Thread.currentThread());
    System.getProperties().putIfAbsent(JavaCommand.MACHINE_ID_PROPERTY, JavaCommand.MACHINE_ID);
    Thread.setDefaultUncaughtExceptionHandler(Main::endOnLackOfMemory);
    if (args.length > 0 && DAEMONS.contains(args[0])) {
      HeapKeeper.start(UNCOLLECTED_BYTES);
    }
    int code = run(Console.ofProcess(), args);
    // The launcher sets this for short checks. An exit would open the jar to look for a logger.
    if (Boolean.getBoolean("quorate.halts")) {
      Runtime.getRuntime().halt(code);
    }
    System.exit(code);
  }

  /** An uncaught exception is a bug, and ends the process with {@link ExitCode#BROKEN}. */
  static void endOnFault(Thread thread) {
    thread.setUncaughtExceptionHandler((failed, thrown) -> {
      thrown.printStackTrace();
      Runtime.getRuntime().halt(ExitCode.BROKEN);
    });
  }

  /** Java's own option for this sees only the heap, and not the buffers of sockets or threads. */
  private static void endOnLackOfMemory(Thread failed, Throwable thrown) {
    if (thrown instanceof OutOfMemoryError) {
      try {
        System.err.println("quorate: out of memory: " + thrown.getMessage());
      } finally {
        Runtime.getRuntime().halt(ExitCode.UNKNOWN);
      }
    }
    System.err.print("Exception in thread \"" + failed.getName() + "\" ");
    thrown.printStackTrace();
  }

  static int run(Console console, String... args) {
    int code = SlowWait.telling(console::complain, () -> execute(console, args));
    console.out().print("");
    String complaint = console.out().complaint();
    if (complaint != null) {
      console.complain("standard output: cannot be written: " + complaint);
      return ExitCode.BAD_INPUT;
    }
    return code;
  }

  private static int execute(Console console, String... args) {
    try {
      String[] words = asOption(args);
      CommandLine line = CommandTree.forCall(console, words);
      line.setParameterExceptionHandler((e, given) -> misused(console, e));
      line.setExecutionExceptionHandler((e, failing, parsed) -> failed(console, e));
      return line.execute(known(line, words));
    } catch (OutOfMemoryError e) {
      console.complain(
          "out of memory; raise the limit with QUORATE_JAVA_OPTIONS=-Xmx8g, or use a shorter"
              + " --duration");
      return ExitCode.UNKNOWN;
    }
  }

  /** Rewrites {@code help [VERB]} to {@code [VERB] --help}. */
  private static String[] asOption(String... args) {
    if (args.length == 0 || !args[0].equals("help")) {
      return args;
    }
    String[] asked = Arrays.copyOfRange(args, 1, args.length + 1);
    asked[args.length - 1] = "--help";
    return asked;
  }

  /** Drops the arguments after an unknown verb, so that the verb is reported even with --help. */
  private static String[] known(CommandLine line, String... args) {
    boolean verb = args.length > 0 && !args[0].startsWith("-");
    return verb && !line.getSubcommands().containsKey(args[0]) ? new String[] {args[0]} : args;
  }

  private static int misused(Console console, ParameterException e) {
    console.complain(UsageError.line(e));
    return ExitCode.BAD_INPUT;
  }

  /** Prints one line per error. */
  private static void complain(Console console, BadFile bad) {
    console.complain(bad.getMessage());
    Throwable[] others = bad.getSuppressed();
    Stream.of(others)
        .limit(COMPLAINTS_MAX)
        .forEach(each -> console.complain(String.valueOf(each.getMessage())));
    if (others.length > COMPLAINTS_MAX) {
      console.complain("and " + (others.length - COMPLAINTS_MAX) + " more like these");
    }
  }

  /** The launcher names the folder if Knossos comes from its cache. */
  private static String knossosAdvice() {
    String cache = System.getProperty("quorate.knossos.cache");
    return cache == null ? "" : "; delete " + cache + " to fetch it again";
  }

  private static int failed(Console console, Exception e) {
    switch (e) {
      case BadFile bad -> complain(console, bad);
      case OtherVersionsRun other -> {
        console.complain(String.valueOf(other.getMessage()));
        return ExitCode.UNKNOWN;
      }
      case MalformedHistory bad -> console.complain(String.valueOf(bad.getMessage()));
      case KnossosAbsent absent -> console.complain(absent.getMessage() + knossosAdvice());
      case ModelFailure bad -> console.complain(String.valueOf(bad.getMessage()));
      case ModelMismatch bad -> console.complain(String.valueOf(bad.getMessage()));
      case UncheckedIOException unwritable -> {
        if (console.out().hasFailed()) {
          // The reader left, which is nobody's fault, or else the end of run() says what happened.
          return ExitCode.FINE;
        }
        console.complain(SimulatedRuns.reason(unwritable));
      }
      default -> {
        console.complain("this is a bug in quorate; please report it with the following output");
        e.printStackTrace(console.err());
        return ExitCode.BROKEN;
      }
    }
    return ExitCode.BAD_INPUT;
  }
}
