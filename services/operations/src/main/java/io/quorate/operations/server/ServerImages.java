package io.quorate.operations.server;

import io.quorate.base.disk.AtomicFile;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.operations.OperationFailure;
import io.quorate.ovs.topology.RunFile;
import io.quorate.ovs.topology.Shell;
import io.quorate.ovs.topology.TopologyException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Saves and loads the images of one host's server. An image is in the clear only in folders of
 * root's. {@link #finish} may run beside the other methods, which run one at a time.
 */
final class ServerImages {

  /** Still enough of a busy processor to finish before the next image is due. */
  private static final String LOW_PRIORITY = "5";

  private final Path criu;
  private final ImageSeal seal;
  private final SwitchFileAccess files;
  private final Path saving;
  private final Path loading;
  private final Lock savingLock = new ReentrantLock();

  /** The script that has an image ready for {@link #finish}, or null. Guarded by the lock. */
  private @Nullable ImageScript taken;

  /** Removes what a killed process has left. */
  ServerImages(String host, Path criu, ImageSeal seal, SwitchFileAccess files) throws IOException {
    this.criu = criu;
    this.seal = seal;
    this.files = files;
    Path own = RunFile.SERVERS.in(files.runDirectory()).toAbsolutePath();
    this.saving = own.resolve(host + ".saving");
    this.loading = own.resolve(host + ".loading");
    PrivateFolders.remove(saving);
    PrivateFolders.remove(loading);
  }

  /**
   * The secret is stored at its first use. Several machines derive it from the key that they share.
   */
  static synchronized ImageSeal sealOf(Path runDirectory, @Nullable Path sharedKey)
      throws IOException {
    Path file = PrivateFolders.make(RunFile.KEPT.in(runDirectory)).resolve("image1.key");
    if (!Files.exists(file)) {
      byte[] secret =
          sharedKey == null ? ImageSeal.randomBytes() : GroupKey.read(sharedKey).derive("images");
      AtomicFile.replaceDurably(file, HexFormat.of().formatHex(secret));
    }
    String digits = Files.readString(file, StandardCharsets.ISO_8859_1);
    if (!digits.matches("\\p{XDigit}{64}")) {
      throw new OperationFailure(file + " is damaged; restore it, since no image loads without it");
    }
    return new ImageSeal(HexFormat.of().parseHex(digits));
  }

  /** Returns as soon as the server goes on. */
  void take(long server) throws IOException {
    savingLock.lock();
    try {
      endSave();
      taken = ImageScript.save(PrivateFolders.make(saving), server, criu);
    } catch (TopologyException e) {
      PrivateFolders.remove(saving);
      throw new OperationFailure(
          e.getMessage() + "; the service goes on without this image (docs/run/operate.md#images)",
          e);
    } finally {
      savingLock.unlock();
    }
  }

  /**
   * Writes the image that was taken last, and tries a restore. Lowers the calling thread's priority
   * for good.
   */
  void finish(Path file) throws IOException {
    String thread =
        String.valueOf(Files.readSymbolicLink(Path.of("/proc/thread-self")).getFileName());
    var _ = new Shell(files.runDirectory()).attempt("", "renice", LOW_PRIORITY, "-p", thread);
    savingLock.lock();
    try (Closeable _ = this::endSave;
        OutputStream to = new SyncedOutput(files.replace(file))) {
      if (taken == null) {
        throw new OperationFailure("the server was restarted during the save");
      }
      taken.complete(script -> seal.seal(script.getInputStream(), to));
    } finally {
      savingLock.unlock();
    }
  }

  /** Removes an image that was taken, unless it is being finished. */
  void giveUp() throws IOException {
    if (savingLock.tryLock()) {
      try {
        endSave();
      } finally {
        savingLock.unlock();
      }
    }
  }

  private void endSave() throws IOException {
    if (taken != null) {
      taken.abandon();
      taken = null;
    }
    PrivateFolders.remove(saving);
  }

  /** Throws unless the whole image is authentic. */
  void check(Path file) throws IOException {
    try (InputStream from = files.read(file)) {
      seal.open(from, OutputStream.nullOutputStream());
    }
  }

  /** Touches the server only when the whole image has proved to be authentic. */
  void load(long server, Path file) throws IOException {
    try (InputStream from = files.read(file)) {
      ImageScript.load(
          PrivateFolders.renew(loading),
          server,
          criu,
          Files.size(file),
          script -> seal.open(from, script.getOutputStream()));
    } finally {
      PrivateFolders.remove(loading);
    }
  }
}
