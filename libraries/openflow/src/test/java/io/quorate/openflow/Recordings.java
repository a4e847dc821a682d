package io.quorate.openflow;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.base.json.JsonText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Bytes and answers of Open vSwitch, recorded as JSON lines. */
public final class Recordings {
  private static final Path ROOT = Path.of(System.getProperty("quorate.root", "../.."));

  private Recordings() {}

  /** The lines of a file that {@code build/record-ovs} has written. */
  public static List<Map<?, ?>> own(String name) throws IOException {
    return read(ROOT.resolve("libraries/openflow/src/test/recordings").resolve(name));
  }

  /** Cases from Open vSwitch's own tests. Skips the test unless they are beside the checkout. */
  static List<Map<?, ?>> upstream(String name) throws IOException {
    Path path = ROOT.resolve("../shared/ovs-cases").resolve(name);
    assumeTrue(Files.isRegularFile(path), "no recordings of Open vSwitch at " + path);
    return read(path);
  }

  private static List<Map<?, ?>> read(Path file) throws IOException {
    List<Map<?, ?>> cases = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      if (JsonText.parse(line) instanceof Map<?, ?> one) {
        cases.add(one);
      }
    }
    return cases;
  }
}
