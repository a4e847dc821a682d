package io.quorate.base.disk;

import java.io.IOException;
import java.io.UncheckedIOException;

/** Does I/O, and throws its failure as an {@link UncheckedIOException}. */
public final class UncheckedIo {

  /** I/O without a result. */
  public interface Step {
    void run() throws IOException;
  }

  /** I/O with a result. */
  public interface Source<T> {
    T get() throws IOException;
  }

  private UncheckedIo() {}

  public static void run(Step step) {
    try {
      step.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public static <T> T get(Source<T> source) {
    try {
      return source.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
