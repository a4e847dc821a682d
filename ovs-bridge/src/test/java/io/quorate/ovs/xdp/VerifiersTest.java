package io.quorate.ovs.xdp;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.fixture.KernelGuest;
import io.quorate.ovs.port.Bpf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verifiers of Debian 12 and 13, which prove less than newer ones, accept all our programs. */
@Tag("real")
final class VerifiersTest {

  @ParameterizedTest
  @ValueSource(strings = {"6.1", "6.12"})
  void everyProgramIsAccepted(String release) throws IOException, InterruptedException {
    // The guest needs only our own classes, and takes long to open a jar.
    List<String> classPath =
        Stream.of(System.getProperty("java.class.path").split(":"))
            .filter(each -> Files.isDirectory(Path.of(each)) || each.contains("/target/"))
            .toList();
    List<String> words = new ArrayList<>(List.of("--bare"));
    classPath.stream()
        .filter(each -> !each.contains("/target/")) // There ./test --only has compiled the changes.
        .forEach(each -> words.addAll(List.of("--share", each)));
    words.add(System.getProperty("java.home") + "/bin/java");
    words.addAll(List.of("-Xint", "-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED"));
    words.addAll(List.of("-cp", String.join(":", classPath), InGuest.class.getName()));

    assertThat(KernelGuest.run(release, words)).contains("accepted by Linux " + release + ".");
  }

  /** Loads the programs without attaching them, since Linux 6.1 has no tcx. */
  static final class InGuest {
    private InGuest() {}

    static void main() {
      XdpCache.load(CachedPorts.NONE).close();
      try (Bpf bpf = new Bpf()) {
        KernelProgram.verify(bpf);
      }
      IO.println("accepted by Linux " + System.getProperty("os.version"));
    }
  }
}
