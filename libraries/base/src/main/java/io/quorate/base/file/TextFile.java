package io.quorate.base.file;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.text.TextBytes;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/**
 * The contents of a small text file.
 *
 * @param name what messages call it: the path as the user gave it
 * @param text its text, without a byte-order mark; each line ends with a line feed
 */
public record TextFile(String name, String text) {

  /** Largest file that is read, in bytes. */
  public static final int BYTES_MAX = 1 << 20;

  private static final int CHUNK_CHARS = 8_192;

  /**
   * Reads a file.
   *
   * @throws BadFile if it is missing, not a regular file, unreadable or larger than {@link
   *     #BYTES_MAX}
   */
  public static TextFile read(Path path) {
    String name = path.toString();
    if (name.isEmpty()) {
      throw BadFile.whole("\"\"", "the name of the file is empty", "name a YAML file");
    }
    // Check before opening, because opening a pipe blocks until it has a writer.
    if (Files.exists(path) && !Files.isRegularFile(path)) {
      String problem = Files.isDirectory(path) ? "is a directory" : "is not a regular file";
      throw BadFile.whole(name, problem, "name a YAML file");
    }
    return readAny(path);
  }

  /** As {@link #read}, but the file may also be a pipe. */
  public static TextFile readAny(Path path) {
    String name = path.toString();
    try (InputStream in = Files.newInputStream(path)) {
      return of(name, in.readNBytes(BYTES_MAX + 1));
    } catch (NoSuchFileException e) {
      throw BadFile.whole(name, FileErrors.of(path, e), "check the path");
    } catch (IOException e) {
      throw unreadable(name, FileErrors.of(path, e));
    }
  }

  /**
   * Decodes the bytes, which are UTF-8 unless they have a byte-order mark.
   *
   * @throws BadFile if they exceed {@link #BYTES_MAX} before or after decompression, or are no such
   *     text
   */
  public static TextFile of(String name, byte[] bytes) {
    if (bytes.length > BYTES_MAX) {
      throw tooLarge(name);
    }
    try (Reader reader = TextBytes.reader(new ByteArrayInputStream(bytes))) {
      StringBuilder text = new StringBuilder(bytes.length);
      char[] chunk = new char[CHUNK_CHARS];
      for (int got = reader.read(chunk); got >= 0; got = reader.read(chunk)) {
        if (text.append(chunk, 0, got).length() > BYTES_MAX) {
          throw tooLarge(name);
        }
      }
      return new TextFile(name, text.toString());
    } catch (TextBytes.NotText e) {
      throw BadFile.at(name, (int) e.line, 1, "is not UTF-8", TextBytes.NotText.REMEDY);
    } catch (IOException e) {
      throw unreadable(name, String.valueOf(e.getMessage()));
    }
  }

  /** Opens a file of any size. */
  public static BufferedReader lines(Path path) throws IOException {
    InputStream in = Files.newInputStream(path);
    try {
      return new BufferedReader(TextBytes.reader(in));
    } catch (IOException e) {
      in.close();
      throw e;
    }
  }

  private static BadFile unreadable(String name, String why) {
    return BadFile.whole(name, "cannot be read: " + why, "name a readable file");
  }

  private static BadFile tooLarge(String name) {
    return BadFile.whole(
        name, "is larger than " + (BYTES_MAX >> 20) + " MiB", "check that it is the right file");
  }
}
