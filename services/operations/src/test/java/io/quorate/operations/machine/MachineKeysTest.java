package io.quorate.operations.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fabric.Machine;
import io.quorate.fabric.Machines;
import io.quorate.fabric.auth.GroupKey;
import io.quorate.trunk.Trunk;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.TrunkConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineKeysTest {
  private static final Machines TWO =
      new Machines(
          List.of(
              new Machine("a", "192.0.2.1", List.of("S1"), Map.of()),
              new Machine("b", "192.0.2.2", List.of("S2"), Map.of())),
          1,
          1);

  @TempDir private Path folder;

  private MachineKeys keys(String set, String machine) throws IOException {
    if (!Files.exists(folder.resolve(set))) {
      MachineKeys.create(TWO, folder.resolve(set));
    }
    return new MachineKeys(folder.resolve(set).resolve(machine));
  }

  private static Trunk.Builder trunk(int id, MachineKeys keys) {
    return Trunk.builder(TrunkConfig.of(id, new Address("127.0.0.1", 0)).withTls(keys.tls()))
        .warnings(_ -> {});
  }

  @Tag("real")
  @Test
  void onlyMachinesWithKeysOfOneSetHearEachOther() throws IOException {
    try (Trunk first =
        trunk(1, keys("ours", "a")).answers(CompletableFuture::completedFuture).open()) {
      byte[] question = {42};

      assertThat(trunk(2, keys("ours", "b")).ask(first.address(), question)).isEqualTo(question);
      assertThatThrownBy(() -> trunk(2, keys("theirs", "b")).ask(first.address(), question))
          .isInstanceOf(IOException.class);
    }
    assertThat(GroupKey.read(keys("ours", "a").groupKey()).fingerprint())
        .isEqualTo(GroupKey.read(keys("ours", "b").groupKey()).fingerprint())
        .isNotEqualTo(GroupKey.read(keys("theirs", "b").groupKey()).fingerprint());
  }

  @Test
  void aCertificateIsValidOnAMachineWhoseClockIsFarOff() throws Exception {
    try (InputStream in = Files.newInputStream(keys("ours", "a").tls().certificate())) {
      X509Certificate certificate =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);

      certificate.verify(certificate.getPublicKey());
      assertThat(certificate.getNotBefore()).isBeforeOrEqualTo(Instant.EPOCH);
      assertThat(certificate.getNotAfter()).isAfter(Instant.parse("3000-01-01T00:00:00Z"));
    }
  }
}
