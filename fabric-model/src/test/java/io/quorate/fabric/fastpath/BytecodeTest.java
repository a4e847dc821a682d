package io.quorate.fabric.fastpath;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.quorate.fixture.Recorded;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class BytecodeTest {

  /** Another version would choose other instructions. */
  private static final Path CLANG = Path.of("/usr/bin/clang-14");

  private static final String OPTIONS =
      " -O2 -Wall -Wextra -Werror -fno-strict-aliasing -target bpfel -mcpu=v3 -c src/main/c/phase2.c -o -";
  private static final Path SHIPPED =
      Path.of("src/main/resources/io/quorate/fabric/fastpath/phase2.bpf");

  @Test
  @Tag("recorded")
  void theShippedBytecodeIsWhatTheSourceCompilesTo() throws IOException {
    assumeTrue(Files.isExecutable(CLANG), "clang-14 is not installed");
    Process clang = new ProcessBuilder((CLANG + OPTIONS).split(" ", -1)).start();
    byte[] object = clang.getInputStream().readAllBytes();
    assertThat(clang.errorReader().readAllAsString()).isEmpty();

    Recorded.file(SHIPPED, text(object));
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
