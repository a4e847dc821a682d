package io.quorate.ovs;

import io.quorate.base.disk.FileTrees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Keeps the files of a failed {@link Live} test in {@code target/failed-logs/CLASS.METHOD}.
 *
 * <p>A fixture is usually closed before the outcome of its test is known. So it always calls {@link
 * #save}, and the copy is deleted when the test has passed. A JVM runs one test at a time.
 */
public final class KeptLogs
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {

  private static final Path FOLDER = Path.of("target", "failed-logs").toAbsolutePath();

  /** Larger files are left out, unless they are logs. */
  private static final long FILE_BYTES_MAX = 8 << 20;

  private static final List<Path> saved = new ArrayList<>();
  private static volatile @Nullable Path target;
  private boolean anyFailed;

  /** Saves the files below a directory that is about to be deleted. */
  public static synchronized void save(Path directory) {
    Path folder = target;
    if (folder == null) {
      return;
    }
    Path copy = folder.resolve(directory.getFileName());
    saved.add(copy);
    try {
      Files.createDirectories(copy);
      Files.walkFileTree(directory, new Copier(directory, copy));
    } catch (IOException e) {
      // The caller still has a fabric to remove.
      System.err.println("cannot keep the logs of " + directory + ": " + e);
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    target = FOLDER.resolve(className(context));
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    target = FOLDER.resolve(className(context) + "." + context.getRequiredTestMethod().getName());
  }

  @Override
  public void afterEach(ExtensionContext context) {
    anyFailed |= failed(context);
    settle(failed(context));
    target = FOLDER.resolve(className(context));
  }

  /** For fixtures that the tests of a class share. */
  @Override
  public void afterAll(ExtensionContext context) {
    settle(anyFailed || failed(context));
    target = null;
  }

  private static String className(ExtensionContext context) {
    return context.getRequiredTestClass().getSimpleName();
  }

  private static boolean failed(ExtensionContext context) {
    return context
        .getExecutionException()
        .filter(thrown -> !(thrown instanceof TestAbortedException))
        .isPresent();
  }

  private static synchronized void settle(boolean failed) {
    for (Path copy : saved) {
      if (failed) {
        System.err.println("logs kept in " + copy);
      } else {
        delete(copy);
      }
    }
    saved.clear();
  }

  private static void delete(Path copy) {
    try {
      if (Files.exists(copy)) { // Another call of ./test removes all kept logs.
        FileTrees.delete(copy);
      }
      // Fails, as it should, if an earlier invocation of the same method has left its logs.
      copy.toFile().getParentFile().delete();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The fabric still runs, so files may vanish on the way. */
  private static final class Copier extends SimpleFileVisitor<Path> {
    private final Path from;
    private final Path to;

    Copier(Path from, Path to) {
      this.from = from;
      this.to = to;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      boolean wanted = attributes.size() <= FILE_BYTES_MAX || file.toString().endsWith(".log");
      if (attributes.isRegularFile() && wanted) {
        Path copy = to.resolve(from.relativize(file));
        try {
          Files.createDirectories(copy.getParent());
          Files.copy(file, copy);
        } catch (IOException e) {
          System.err.println("cannot keep " + file + ": " + e);
        }
      }
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException vanished) {
      return FileVisitResult.CONTINUE;
    }
  }
}
