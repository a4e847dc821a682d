package io.quorate.fabric.trace;

import io.quorate.base.file.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** The file of a run's timeline: JSON lines, which are gzipped if the name ends in {@code .gz}. */
public final class TimelineFile {

  public static final String NAME = "timeline.jsonl.gz";

  /** In the runs of releases up to 0.9.0, and after {@code gunzip}. */
  private static final String PLAIN = "timeline.jsonl";

  private static final int BUFFER_BYTES = 1 << 16;

  private TimelineFile() {}

  /** The timeline of a run directory, which need not exist. */
  public static Path in(Path run) {
    Path plain = run.resolve(PLAIN);
    return Files.exists(plain) ? plain : run.resolve(NAME);
  }

  public static boolean isEmpty(Path file) throws IOException {
    try (BufferedReader lines = lines(file)) {
      return lines.readLine() == null;
    }
  }

  static OutputStream create(Path file) throws IOException {
    OutputStream out = Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    return isPacked(file) ? new QuickGzip(out) : out;
  }

  static BufferedReader lines(Path file) throws IOException {
    if (!isPacked(file)) {
      return TextFile.lines(file);
    }
    InputStream in = Files.newInputStream(file);
    try {
      return new BufferedReader(
          new InputStreamReader(new GZIPInputStream(in, BUFFER_BYTES), StandardCharsets.UTF_8));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static boolean isPacked(Path file) {
    return file.toString().endsWith(".gz");
  }

  private static final class QuickGzip extends GZIPOutputStream {
    QuickGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }
}
