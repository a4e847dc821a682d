package io.quorate.hosts.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.driver.HostFiles;
import io.quorate.hosts.driver.HostSetup;
import io.quorate.hosts.driver.MemoryFiles;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Entries that have been appended and not yet written. */
final class PacketLogTest {

  private static final int ENTRY_BYTES = entry(0).length();

  private final MemoryFiles files = new MemoryFiles();
  private final PacketLog log = open();
  private boolean isDiskFull;
  private long reserved;
  private int appends;

  private PacketLog open() {
    InvocationHandler counting =
        (_, method, arguments) -> {
          boolean isAppend = method.getName().equals("append");
          appends += isAppend ? 1 : 0;
          if (method.getName().equals("reserve")) {
            reserved = isDiskFull ? reserved : (long) arguments[1];
            return !isDiskFull;
          }
          boolean lacksRoom =
              isAppend
                  && isDiskFull
                  && files.size((String) arguments[0]) + ((byte[]) arguments[1]).length > reserved;
          return lacksRoom ? false : method.invoke(files, arguments);
        };
    Class<?>[] type = {HostFiles.class};
    HostFiles disk = (HostFiles) Proxy.newProxyInstance(type[0].getClassLoader(), type, counting);
    return new PacketLog(disk, PacketLog.MAIN, HostSetup.LOG_BYTES_DEFAULT);
  }

  private static LogEntry entry(long slot) {
    LogEntry.Position position = new LogEntry.Position(slot, 0);
    return new LogEntry(position, true, LogEntry.Kind.PIECE, 0, 0, new byte[] {(byte) slot, 7});
  }

  private void append(int from, int below) {
    for (int slot = from; slot < below; slot++) {
      assertThat(log.append(entry(slot))).isTrue();
    }
  }

  @Test
  void manyEntriesTakeOneWriteAndNoHostGetsThemBefore() {
    append(0, 10);
    assertThat(log.entryAt(ENTRY_BYTES)).isNotNull();
    assertThat(log.writtenAt(ENTRY_BYTES)).isNull();

    assertThat(log.flush()).isTrue();

    assertThat(appends).as("the file's first entry, and the rest").isEqualTo(2);
    assertThat(log.writtenAt(9L * ENTRY_BYTES)).isNotNull();
    assertThat(open().end()).isEqualTo(log.end());
  }

  @Test
  void entriesInReservedRoomAreWrittenAlthoughLaterOnesAreRefused() {
    append(0, 1);
    int fitting = (int) (log.reserve() / ENTRY_BYTES);
    isDiskFull = true;
    append(1, fitting + 3);

    assertThat(log.flush()).isFalse();

    assertThat(fitting).isGreaterThan(1_000);
    assertThat(open().end()).isEqualTo((long) fitting * ENTRY_BYTES);
    assertThat(log.reserve()).isZero();
  }

  @Test
  void whatAFullDiskRefusesCanBeReadAndIsWrittenOnceThereIsRoom() {
    append(0, 3);
    assertThat(log.flush()).isTrue();
    isDiskFull = true;
    append(3, 6);

    assertThat(log.flush()).isFalse();
    assertThat(log.append(entry(6))).isFalse();
    assertThat(log.writtenAt(3L * ENTRY_BYTES)).isNull();
    List<Long> slots = new ArrayList<>();
    log.scan(0, (_, each) -> slots.add(each.position().slot()));
    assertThat(slots).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    List<byte[]> parts = new ArrayList<>();
    for (int from = 0; from < log.end(); from++) {
      parts.add(log.bytes(from, 50));
    }

    isDiskFull = false;
    assertThat(log.flush()).isTrue();

    byte[] written = open().bytes(0, 1_000);
    assertThat(written).hasSize(6 * ENTRY_BYTES);
    for (int from = 0; from < written.length; from++) {
      assertThat(parts.get(from))
          .isEqualTo(Arrays.copyOfRange(written, from, Math.min(from + 50, written.length)));
    }
    assertThat(log.isDamaged()).isFalse();
  }
}
