package io.quorate.ovs.server;

import io.quorate.ovs.topology.TopologyException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * A server's folder as one sealed tar file, from which a restart begins. The seal depends on the
 * restart's point in the log, so no other file can pass for this one.
 *
 * @param sharedKey null on a single machine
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

  /** Throws if the file is damaged. */
  void check(long point, Path file) throws IOException {
    open(point, file, OutputStream.nullOutputStream());
  }

  void unpack(long point, Path file, Path folder) {
    try {
      ImageScript.run(
          script -> open(point, file, script.getOutputStream()), "unpack-files", folder);
    } catch (IOException e) {
      throw new TopologyException("cannot unpack " + file + ": " + e.getMessage(), e);
    }
  }

  private void open(long point, Path file, OutputStream to) throws IOException {
    try (InputStream from = new BufferedInputStream(files.read(file), BUFFER_BYTES)) {
      seal(point).open(from, to);
    }
  }
}
