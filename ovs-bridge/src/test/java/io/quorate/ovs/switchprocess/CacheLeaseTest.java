package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real")
final class CacheLeaseTest {

  @Test
  void aChangeWaitsForTheLeaseOfASilentOwnerWhichCannotExtendItAfterwards(@TempDir Path folder) {
    CacheLease owner = new CacheLease(folder.resolve("lease"));
    long version = owner.version();
    long endNs = System.nanoTime() + CacheLease.LEASE_NS;
    assertThat(owner.extend(version, endNs)).isTrue();

    new CacheLease(folder.resolve("lease"))
        .change(() -> {
          assertThat(System.nanoTime()).isGreaterThan(endNs);
          assertThat(owner.version()).isEqualTo(CacheLease.CHANGING);
        });

    assertThat(owner.extend(version, endNs + 1)).isFalse();
    assertThat(owner.extend(owner.version(), endNs + 1)).isTrue();
  }

  @Test
  void anOverdueChangeDelaysNoLaterOneAndStillWithdrawsTheCacheWhenItEnds(@TempDir Path folder) {
    CacheLease owner = new CacheLease(folder.resolve("lease"));
    CacheLease other = new CacheLease(folder.resolve("lease"));
    AtomicLong version = new AtomicLong();

    other.change(() -> {
      long overdueNs = System.nanoTime() + CacheLease.CHANGE_MAX_NS + 1;
      assertThat(owner.versionAt(overdueNs)).isNotEqualTo(CacheLease.CHANGING);
      other.change(() -> assertThat(owner.version()).isEqualTo(CacheLease.CHANGING));
      version.set(owner.version());
      assertThat(owner.extend(version.get(), 0)).isTrue();
    });

    assertThat(owner.extend(version.get(), 0)).isFalse();
    assertThat(owner.extend(owner.version(), 0)).isTrue();
    other.change(() -> assertThat(owner.version()).isEqualTo(CacheLease.CHANGING));
  }
}
