package io.quorate.node.log;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;

/** Opens a log's files; tests substitute a failing disk. */
@FunctionalInterface
interface Opening {
  FileChannel open(Path file, OpenOption... how) throws IOException;
}
