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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compiles {@code fastpath.c}, or a variant of it, to bytecode. */
public final class CompiledProgram {

  /** Another version would choose other instructions. */
  private static final Path CLANG = Path.of("/usr/bin/clang-14");

  private static final String OPTIONS =
      " -O2 -Wall -Wextra -Werror -fno-strict-aliasing -target bpfel -mcpu=v3 -x c -c - -o -";

  // elf(5)
  private static final int PROGBITS = 1;
  private static final int SYMTAB = 2;
  private static final int REL = 9;
  private static final int SYMBOL_BYTES = 24;
  private static final int RELOCATION_BYTES = 16;

  private CompiledProgram() {}

  /** With its headers. */
  public static String source() {
    return Pattern.compile("#include \"(.*)\"")
        .matcher(read("fastpath.c"))
        .replaceAll(header -> Matcher.quoteReplacement(read(header.group(1))));
  }

  private static String read(String file) {
    try {
      return Files.readString(
          TestFabrics.root().resolve("libraries/fabric-model/src/main/c/" + file));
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
      return linked(ByteBuffer.wrap(object).order(ByteOrder.LITTLE_ENDIAN));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Resolves the calls, and moves the source's last function to the front, where a run begins. */
  private static byte[] linked(ByteBuffer elf) {
    ByteBuffer text = section(elf, PROGBITS);
    ByteBuffer symbols = section(elf, SYMTAB);
    ByteBuffer calls = section(elf, REL);
    int bytes = text.limit();
    int main = symbols.getInt(symbols.limit() - SYMBOL_BYTES + 8);
    for (int at = 0; at < calls.limit(); at += RELOCATION_BYTES) {
      int from = calls.getInt(at);
      int to = symbols.getInt(SYMBOL_BYTES * calls.getInt(at + 12) + 8);
      int distance = Math.floorMod(to - main, bytes) - Math.floorMod(from - main, bytes);
      text.putInt(from + 4, distance / Long.BYTES - 1);
    }
    return ByteBuffer.allocate(bytes)
        .put(text.slice(main, bytes - main))
        .put(text.slice(0, main))
        .array();
  }

  private static ByteBuffer section(ByteBuffer elf, int type) {
    int at = elf.getInt(40);
    while (elf.getInt(at + 4) != type) {
      at += 64;
    }
    return elf.slice(elf.getInt(at + 24), elf.getInt(at + 32)).order(ByteOrder.LITTLE_ENDIAN);
  }
}
