package io.quorate.openflow;

import io.quorate.fixture.DummyOvs;
import io.quorate.fixture.Patience;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A test's own Open vSwitch with the bridge br0 and three ports; skipped where there is none. */
abstract class OneBridge {

  static final Duration TIMEOUT = Patience.LIMIT;

  @TempDir private Path directory;
  DummyOvs ovs;

  @BeforeEach
  void start() throws IOException {
    ovs = DummyOvs.start(directory);
    ovs.addBridge("br0", 1, 2, 3);
  }

  @AfterEach
  void stop() {
    if (ovs != null) {
      ovs.close();
    }
  }
}
