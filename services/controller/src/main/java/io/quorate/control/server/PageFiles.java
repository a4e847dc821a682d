package io.quorate.control.server;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The page, which takes its style and its elements from the page of a run. */
final class PageFiles {

  private static final List<String> OWN =
      List.of(
          "index.html",
          "control.css",
          "main.js",
          "api.js",
          "words.js",
          "details.js",
          "topology.js");
  private static final List<String> SHARED = List.of("page.css", "dom.js");

  private PageFiles() {}

  /** By path. */
  static Map<String, byte[]> all() {
    Map<String, byte[]> files = new LinkedHashMap<>();
    OWN.forEach(name -> files.put("/" + name, read("/io/quorate/control/page/" + name)));
    SHARED.forEach(name -> files.put("/report/" + name, read("/io/quorate/check/report/" + name)));
    return files;
  }

  private static byte[] read(String resource) {
    try (InputStream in = PageFiles.class.getResourceAsStream(resource)) {
      return Objects.requireNonNull(in, resource).readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
