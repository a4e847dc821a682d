package io.quorate.ovs.server;

import io.quorate.hosts.step.Revision;
import io.quorate.ovs.Live;
import org.junit.jupiter.api.Tag;

/** The same connections under the frozen library of revision 1. */
@Tag("long")
@Live(programs = {"cc", "unshare", "nsenter", "redis-server"})
final class PreloadedFirstStreamsTest extends PreloadedStreamsTest {

  @Override
  int revision() {
    return Revision.FIRST;
  }
}
