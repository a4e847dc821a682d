package io.quorate.fabric.fastpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fabric.TestFabrics;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Compiles {@code phase2.c}, or a variant of it, to bytecode. */
public final class CompiledProgram {

  /** Another version would choose other instructions. */
  private static final Path CLANG = Path.of("/usr/bin/clang-14");

  private static final String OPTIONS =
      " -O2 -Wall -Wextra -Werror -fno-strict-aliasing -target bpfel -mcpu=v3 -x c -c - -o -";

  private CompiledProgram() {}

  public static String source() {
    try {
      return Files.readString(
          TestFabrics.root().resolve("libraries/fabric-model/src/main/c/phase2.c"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Skips the test if the compiler is missing. */
  public static byte[] of(String source) {
    assumeTrue(Files.isExecutable(CLANG), "clang-14 is not installed");
    try {
      Process clang = new ProcessBuilder((CLANG + OPTIONS).split(" ", -1)).start();
      try (OutputStream in = clang.getOutputStream()) {
        in.write(source.getBytes(StandardCharsets.UTF_8));
      }
      byte[] object = clang.getInputStream().readAllBytes();
      assertThat(clang.errorReader().readAllAsString()).isEmpty();
      return text(object);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The first executable section; see elf(5). */
  private static byte[] text(byte[] object) {
    ByteBuffer elf = ByteBuffer.wrap(object).order(ByteOrder.LITTLE_ENDIAN);
    int section = elf.getInt(40);
    while ((elf.get(section + 8) & 4) == 0) {
      section += 64;
    }
    int start = elf.getInt(section + 24);
    return Arrays.copyOfRange(object, start, start + elf.getInt(section + 32));
  }
}
