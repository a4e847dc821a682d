package io.quorate.ovs.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import io.quorate.fabric.trace.PcapngWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A capture whose disk takes no more. */
@Tag("real")
final class LinkCaptureTest {

  private static final Fabric WAN_THREE =
      FabricFile.read(
          Path.of(System.getProperty("quorate.root", ".."), "fabrics", "wan-three.yaml"));

  private static final class FullDisk extends OutputStream {
    @Override
    public void write(int b) throws IOException {
      throw new IOException("No space left on device");
    }
  }

  @Test
  @Timeout(300)
  void endsWhenItsDiskIsFullAndKeepsNobodyWaiting() {
    LinkCapture capture = new LinkCapture(WAN_THREE, new PcapngWriter(new FullDisk(), "full"));
    for (int i = 0; i < 200_000; i++) {
      capture.sent(0, i, new byte[60]);
    }

    capture.close();

    assertThat(capture.omitted()).isPositive();
  }
}
