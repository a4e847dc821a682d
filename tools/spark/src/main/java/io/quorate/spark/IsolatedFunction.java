package io.quorate.spark;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.function.UnaryOperator;
import org.apache.spark.SparkFiles;
import org.apache.spark.api.java.function.Function;

/**
 * Calls a {@code UnaryOperator<String>} on a worker. The operator has a class loader of its own,
 * because the program and Spark use different versions of the same libraries.
 */
final class IsolatedFunction implements Function<String, String> {
  private static final int JAVA_MIN = 25;

  /** An executor serves one driver, so it loads one program, and compiles it once. */
  private static ClassLoader program;

  private final String className;
  private final List<String> jars;

  IsolatedFunction(String className, List<String> jars) {
    this.className = className;
    this.jars = jars;
  }

  @Override
  public String call(String argument) throws IOException, ReflectiveOperationException {
    int java = Runtime.version().feature();
    if (java < JAVA_MIN) {
      throw new IllegalStateException(
          "a worker runs Java " + java + ", but needs " + JAVA_MIN + " or newer");
    }
    ClassLoader loader = load(jars);
    Thread thread = Thread.currentThread();
    ClassLoader sparks = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      @SuppressWarnings("unchecked") // The driver's caller vouches for it.
      UnaryOperator<String> operator =
          (UnaryOperator<String>) loader.loadClass(className).getConstructor().newInstance();
      return operator.apply(argument);
    } catch (RuntimeException e) {
      // The driver could not read an exception of the program's own class.
      e.printStackTrace();
      throw new IllegalStateException("on a worker: " + e.getMessage());
    } finally {
      thread.setContextClassLoader(sparks);
    }
  }

  private static synchronized ClassLoader load(List<String> jars) throws IOException {
    if (program == null) {
      URL[] urls = new URL[jars.size()];
      for (int i = 0; i < urls.length; i++) {
        urls[i] = Path.of(SparkFiles.get(jars.get(i))).toUri().toURL();
      }
      program = new URLClassLoader(urls, ClassLoader.getPlatformClassLoader());
      // Assertions are part of the checking, as in the launcher.
      program.setPackageAssertionStatus("io.quorate", true);
    }
    return program;
  }
}
