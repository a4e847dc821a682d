package io.quorate.fabric.fastpath;

import io.quorate.fixture.Recorded;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class BytecodeTest {

  private static final Path SHIPPED =
      Path.of("src/main/resources/io/quorate/fabric/fastpath/fastpath.bpf");

  @Test
  @Tag("recorded")
  void theShippedBytecodeIsWhatTheSourceCompilesTo() {
    Recorded.file(SHIPPED, CompiledProgram.of(CompiledProgram.source()));
  }
}
