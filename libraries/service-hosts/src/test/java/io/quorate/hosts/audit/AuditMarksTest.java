package io.quorate.hosts.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.MemoryFiles;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

final class AuditMarksTest {
  private final MemoryFiles disk = new MemoryFiles();
  private boolean isFull = true;

  private final HostFiles files =
      (HostFiles)
          Proxy.newProxyInstance(
              HostFiles.class.getClassLoader(),
              new Class<?>[] {HostFiles.class},
              (_, method, arguments) ->
                  isFull && method.getName().equals("write")
                      ? false
                      : method.invoke(disk, arguments));

  @Test
  void marksThatAFullDiskHasRefusedAreStoredOnceItHasRoom() {
    AuditMarks marks = new AuditMarks(files, 0, 0, 0);
    marks.unshown = 7;
    marks.store(0);

    isFull = false;
    marks.store(0);

    assertThat(new AuditMarks(files, 0, 0, 0).unshown).isEqualTo(7);
  }
}
