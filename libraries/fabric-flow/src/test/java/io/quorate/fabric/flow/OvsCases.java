package io.quorate.fabric.flow;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Answers of Open vSwitch, recorded as JSON lines. */
final class OvsCases {
  private static final Path ROOT = Path.of(System.getProperty("quorate.root", "../.."));

  private OvsCases() {}

  /** The cases of a file that {@code build/record-ovs} has written. */
  static List<Map<String, Object>> read(String file) {
    return read(ROOT.resolve("libraries/fabric-flow/src/test/recordings").resolve(file));
  }

  /** Cases from Open vSwitch's own tests. Skips the test unless they are beside the checkout. */
  static List<Map<String, Object>> readUpstream(String file) {
    Path path = ROOT.resolve("../shared/ovs-cases").resolve(file);
    assumeTrue(Files.isRegularFile(path), "no recorded answers of Open vSwitch at " + path);
    return read(path);
  }

  private static List<Map<String, Object>> read(Path path) {
    List<Map<String, Object>> cases = new ArrayList<>();
    try (JsonParser json =
        new JsonFactory().createParser(ObjectReadContext.empty(), path.toFile())) {
      while (json.nextToken() != null) {
        cases.add(object(json));
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return cases;
  }

  static String text(Map<String, Object> object, String key) {
    return (String) requireNonNull(object.get(key), key);
  }

  static int number(Map<String, Object> object, String key) {
    return ((Number) requireNonNull(object.get(key), key)).intValue();
  }

  @SuppressWarnings("unchecked")
  static Map<String, Object> object(Map<String, Object> object, String key) {
    return (Map<String, Object>) requireNonNull(object.get(key), key);
  }

  @SuppressWarnings("unchecked")
  static <T> List<T> list(Map<String, Object> object, String key) {
    return (List<T>) object.getOrDefault(key, List.of());
  }

  private static Map<String, Object> object(JsonParser json) throws IOException {
    Map<String, Object> object = new LinkedHashMap<>();
    while (json.nextToken() != JsonToken.END_OBJECT) {
      String key = json.currentName();
      json.nextToken();
      object.put(key, value(json));
    }
    return object;
  }

  private static Object value(JsonParser json) throws IOException {
    return switch (json.currentToken()) {
      case START_OBJECT -> object(json);
      case START_ARRAY -> {
        List<Object> list = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
          list.add(value(json));
        }
        yield list;
      }
      case VALUE_STRING -> json.getString();
      case VALUE_NUMBER_INT -> json.getLongValue();
      case VALUE_TRUE -> true;
      case VALUE_FALSE -> false;
      case VALUE_NULL -> "";
      default -> throw new IOException("unexpected " + json.currentToken());
    };
  }

  /** A switch of ours with the ports, groups and flows of a case. */
  static RecordingSwitch recording(Map<String, Object> one) {
    List<Long> ports = list(one, "ports");
    RecordingSwitch made = new RecordingSwitch(ports.stream().mapToInt(Long::intValue).toArray());
    for (String group : OvsCases.<String>list(one, "groups")) {
      made.pipeline.putGroup(FlowSyntax.group(group, Names.NONE));
    }
    for (String flow : OvsCases.<String>list(one, "flows")) {
      made.pipeline.add(FlowSyntax.flow(flow, Names.NONE), 0);
    }
    return made;
  }

  /** The frames that leave in a step of a case, by port. */
  static Map<Integer, List<String>> frames(Map<String, Object> step) {
    Map<Integer, List<String>> expected = new TreeMap<>();
    Map<String, Object> out = object(step, "out");
    for (String port : out.keySet()) {
      expected.put(Integer.parseInt(port), list(out, port));
    }
    return expected;
  }
}
