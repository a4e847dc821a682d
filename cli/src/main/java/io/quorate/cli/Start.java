package io.quorate.cli;

/**
 * The entry point of {@code java -jar}. It is compiled for Java 8, so that an old runtime prints a
 * clear message; it must use no newer feature.
 */
public final class Start {

  private static final int JAVA_MIN = 25;

  private Start() {}

  public static void main(String[] args) {
    String version = System.getProperty("java.specification.version", "0");
    boolean old = version.startsWith("1.") || Integer.parseInt(version) < JAVA_MIN;
    if (old) {
      // No "+": that would be compiled to what Java 8 does not know.
      System.err.println(
          "quorate: this is Java "
              .concat(version)
              .concat(", but Quorate needs 25 or newer: install one"));
      System.exit(2);
    }
    Main.main(args);
  }
}
