package io.quorate.operations.server;

import io.quorate.operations.OperationFailure;
import io.quorate.ovs.topology.RunFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Opens the files that switch processes name. Those processes could plant links in their own
 * directories.
 *
 * @param asSwitch runs work with the file permissions of the switch processes
 */
record SwitchFileAccess(Path runDirectory, Consumer<Runnable> asSwitch) {

  InputStream read(Path file) {
    return Channels.newInputStream(open(file, StandardOpenOption.READ));
  }

  FileChannel replace(Path file) {
    return open(
        file,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.WRITE);
  }

  private FileChannel open(Path file, OpenOption... options) {
    if (!file.normalize().startsWith(RunFile.SWITCHES.in(runDirectory))) {
      throw new OperationFailure(file + " is not a file of a switch process");
    }
    CompletableFuture<FileChannel> opened = new CompletableFuture<>();
    asSwitch.accept(() -> {
      try {
        opened.complete(FileChannel.open(file, options));
      } catch (IOException e) {
        throw new OperationFailure("cannot open the state: " + e.getMessage(), e);
      }
    });
    return opened.join();
  }
}
