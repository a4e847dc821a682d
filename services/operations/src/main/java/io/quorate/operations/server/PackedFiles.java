package io.quorate.operations.server;

import io.quorate.operations.OperationFailure;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Packs a server's folder into an authenticated tar file, from which the servers can restart. The
 * authentication covers the restart's log offset, so the archive of another restart is rejected.
 *
 * @param sharedKey the key that the machines share; null on a single machine
 */
record PackedFiles(SwitchFileAccess files, @Nullable Path sharedKey) {
  private static final int BUFFER_BYTES = 1 << 18;

  private ImageSeal seal(long point) throws IOException {
    return ServerImages.sealOf(files.runDirectory(), sharedKey).derive("files " + point);
  }

  void pack(Path folder, long point, Path file) throws IOException {
    ImageSeal seal = seal(point);
    try (OutputStream to =
        new BufferedOutputStream(new SyncedOutput(files.replace(file)), BUFFER_BYTES)) {
      ImageScript.run(script -> seal.seal(script.getInputStream(), to), "pack-files", folder);
    }
  }

  /** Verifies the archive of server files for this log offset. Throws if the archive is damaged. */
  void check(long point, Path file) throws IOException {
    open(point, file, OutputStream.nullOutputStream());
  }

  void unpack(long point, Path file, Path folder) {
    try {
      ImageScript.run(
          script -> open(point, file, script.getOutputStream()), "unpack-files", folder);
    } catch (IOException e) {
      throw new OperationFailure("cannot unpack " + file + ": " + e.getMessage(), e);
    }
  }

  private void open(long point, Path file, OutputStream to) throws IOException {
    try (InputStream from = new BufferedInputStream(files.read(file), BUFFER_BYTES)) {
      seal(point).open(from, to);
    }
  }
}
