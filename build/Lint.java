import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * Runs Error Prone on the modules that are named as arguments; see {@code build/lint-java}. With
 * Error Prone on this JVM's class path it is loaded once. Maven would load it twice for each
 * module.
 */
public final class Lint {
  private static final List<String> OPTIONS =
      List.of(
          "-proc:none",
          "-parameters",
          "-Werror",
          "-XDcompilePolicy=simple",
          "--should-stop=ifError=FLOW",
          "--should-stop=ifNoError=FLOW",
          "-Xmaxerrs",
          "1000");

  /** The check that is off would demand Guava's types wherever a method may return List.of(). */
  private static final String ERROR_PRONE =
      "-Xplugin:ErrorProne -Xep:NullAway:ERROR -Xep:StringCaseLocaleUsage:ERROR"
          + " -Xep:DefaultCharset:ERROR -XepOpt:NullAway:AnnotatedPackages=io.quorate"
          + " -Xep:MixedMutabilityReturnType:OFF"
          + " -XepOpt:NullAway:AssertsEnabled=true"
          + " -XepOpt:NullAway:KnownInitializers=io.quorate.spi.OrderingProtocol.start,"
          + "io.quorate.spi.TimedService.start";

  /** Main code runs in users' own JVMs, in whose language {@code %d} may write other digits. */
  private static final String IN_ANY_LANGUAGE = " -Xep:DefaultLocale:ERROR";

  public static void main(String[] modules) throws InterruptedException {
    Queue<String> left = new ConcurrentLinkedQueue<>(List.of(modules));
    Set<String> failed = new ConcurrentSkipListSet<>(left);
    // A module counts as failed until it is found clean, also if its thread dies.
    Runnable lint =
        () -> {
          for (String module = left.poll(); module != null; module = left.poll()) {
            if (isClean(Path.of(module))) {
              failed.remove(module);
            }
          }
        };
    Thread helper = Thread.ofPlatform().daemon().start(lint);
    lint.run();
    helper.join();
    System.out.println(
        failed.isEmpty()
            ? "lint: Error Prone, modules: " + modules.length
            : "lint: failed: Error Prone in " + String.join(", ", failed));
    System.exit(failed.isEmpty() ? 0 : 1);
  }

  private static boolean isClean(Path module) {
    try {
      return areSourcesClean(module);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean areSourcesClean(Path module) throws IOException {
    Path classPath = module.resolve("target/test-class-path");
    if (Files.notExists(classPath)) {
      System.err.println(classPath + " is missing: run ./test first");
      return false;
    }
    String path =
        String.join(
            File.pathSeparator,
            module + "/target/classes",
            module + "/target/test-classes",
            Files.readString(classPath));
    return isClean(module.resolve("src/main/java"), path, ERROR_PRONE + IN_ANY_LANGUAGE)
        & isClean(module.resolve("src/test/java"), path, ERROR_PRONE);
  }

  private static boolean isClean(Path sources, String classPath, String plugin) throws IOException {
    if (Files.notExists(sources)) {
      return true;
    }
    List<String> arguments = new ArrayList<>(OPTIONS);
    arguments.add(plugin);
    // Error Prone looks for NullAway only on a processor path.
    arguments.addAll(
        List.of("-cp", classPath, "-processorpath", System.getProperty("java.class.path")));
    try (Stream<Path> files = Files.walk(sources)) {
      files.map(Path::toString).filter(each -> each.endsWith(".java")).forEach(arguments::add);
    }
    String[] words = arguments.toArray(String[]::new);
    return ToolProvider.getSystemJavaCompiler().run(null, null, null, words) == 0;
  }
}
