package io.quorate.ovs.switchprocess;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CacheLeaseTest {

  @Test
  void aChangeWaitsForTheLeaseOfASilentOwnerWhichCannotExtendItAfterwards(@TempDir Path folder) {
    CacheLease owner = new CacheLease(folder.resolve("lease"));
    long version = owner.version();
    long endNs = System.nanoTime() + CacheLease.LEASE_NS;
    assertThat(owner.extend(version, endNs)).isTrue();

    new CacheLease(folder.resolve("lease"))
        .change(
            () -> {
              assertThat(System.nanoTime()).isGreaterThan(endNs);
              assertThat(owner.version()).isEqualTo(CacheLease.CHANGING);
            });

    assertThat(owner.extend(version, endNs + 1)).isFalse();
    assertThat(owner.extend(owner.version(), endNs + 1)).isTrue();
  }
}
