package io.quorate.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MemoryFiles;
import io.quorate.hosts.log.PacketLog;
import io.quorate.hosts.step.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Opens a stored packet log for the tests of other packages. */
public final class LoggedSteps {

  private LoggedSteps() {}

  /** The start and all steps that a member sends to a new server on this host, without TCP. */
  public static List<Step> of(Path file, int host) throws IOException {
    MemoryFiles files = new MemoryFiles();
    assertThat(files.append(file.getFileName().toString(), Files.readAllBytes(file))).isTrue();
    PacketLog log = new PacketLog(files, PacketLog.MAIN, HostSetup.LOG_BYTES_DEFAULT);
    assertThat(log.end()).as("the bytes that can be read").isEqualTo(Files.size(file));
    List<Step> steps = new ArrayList<>();
    steps.add(Objects.requireNonNull(log.clockAt(0)).start(host, 0, 0));
    log.scan(0, (_, entry) -> !entry.isStep() || steps.add(entry.step(host)));
    return steps;
  }
}
