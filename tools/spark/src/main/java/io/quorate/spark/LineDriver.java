package io.quorate.spark;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.JavaSparkContext;

/**
 * A Spark driver that applies a function to each line of its input, {@code TAG ARGUMENT}, until the
 * input ends. Each line is a job of one task, so Spark repeats it if its worker is lost. The driver
 * writes these lines, in any order:
 *
 * <pre>
 *   TAG RESULT
 *   cores NUMBER     how many tasks the cluster runs at once
 *   failed REASON    the driver cannot continue
 * </pre>
 */
public final class LineDriver {
  private static final int CONNECT_MS_MAX = 10_000;

  private static final PrintStream OUT = new PrintStream(System.out, true, StandardCharsets.UTF_8);

  private LineDriver() {}

  /** Takes the master's URL, the function's class, and the class path of jars that has it. */
  public static void main(String[] args) {
    System.setOut(System.err);
    try (JavaSparkContext spark = new JavaSparkContext(settings(args[0]))) {
      serve(spark, new IsolatedFunction(args[1], ship(spark, args[2])));
    } catch (Exception e) { // Scala throws checked exceptions without declaring them.
      fail(e);
    }
    System.exit(0);
  }

  /** Defaults, which system properties override. */
  private static SparkConf settings(String master) throws IOException {
    String localAddress = master.startsWith("spark://") ? addressTowards(master) : null;
    SparkConf settings =
        new SparkConf()
            .setMaster(master)
            .setIfMissing("spark.app.name", "quorate soak")
            .setIfMissing("spark.log.level", "WARN")
            .setIfMissing("spark.ui.enabled", "false")
            .setIfMissing("spark.ui.showConsoleProgress", "false")
            .setIfMissing("spark.ui.retainedJobs", "100")
            .setIfMissing("spark.ui.retainedStages", "100")
            .setIfMissing("spark.task.maxFailures", "16")
            .setIfMissing("spark.executor.defaultJavaOptions", "-XX:+UseParallelGC");
    return localAddress == null
        ? settings
        : settings.setIfMissing("spark.driver.host", localAddress);
  }

  /**
   * The address by which this machine reaches one of the masters, and so the one that workers most
   * likely reach. Spark itself would try an absent master for a minute.
   */
  private static String addressTowards(String masters) throws IOException {
    String reason = "";
    for (String each : masters.substring("spark://".length()).split(",")) {
      URI master = URI.create("spark://" + each);
      if (master.getHost() == null || master.getPort() < 0) {
        throw new IOException("a master's URL is spark://HOST:PORT");
      }
      InetSocketAddress address = new InetSocketAddress(master.getHost(), master.getPort());
      try (Socket socket = new Socket()) {
        socket.connect(address, CONNECT_MS_MAX);
        return socket.getLocalAddress().getHostAddress();
      } catch (IOException e) {
        reason = address.isUnresolved() ? "unknown host" : e.getMessage();
      }
    }
    throw new IOException("cannot reach the master: " + reason);
  }

  /** Sends the jars to the workers as plain files, and returns their names. */
  private static List<String> ship(JavaSparkContext spark, String classPath) throws IOException {
    spark.addJar(JavaSparkContext.jarOfClass(LineDriver.class)[0]);
    List<String> names = new ArrayList<>();
    for (String entry : classPath.split(File.pathSeparator)) {
      Path jar = Path.of(entry).toAbsolutePath();
      if (!Files.isRegularFile(jar)) {
        throw new IOException("only jars can be sent to workers, but the class path has " + entry);
      }
      spark.addFile(jar.toString());
      names.add(jar.getFileName().toString());
    }
    return names;
  }

  private static void serve(JavaSparkContext spark, IsolatedFunction function) throws IOException {
    ExecutorService jobs = Executors.newCachedThreadPool();
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] words = line.split(" ", 2);
      jobs.execute(() -> run(spark, function, words[0], words[1]));
    }
  }

  private static void run(
      JavaSparkContext spark, IsolatedFunction function, String tag, String argument) {
    try {
      String result = spark.parallelize(List.of(argument), 1).map(function).collect().get(0);
      OUT.println("cores " + spark.defaultParallelism());
      OUT.println(tag + " " + result);
    } catch (Exception e) { // As above.
      fail(e);
    }
  }

  /** The last cause is what went wrong on the worker, without Spark's account of its attempts. */
  private static void fail(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    if (cause != failure) {
      failure.printStackTrace();
    }
    String reason = cause.getMessage() == null ? cause.toString() : cause.getMessage();
    OUT.println("failed " + reason.lines().findFirst().orElse(""));
  }
}
