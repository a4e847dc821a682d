package io.quorate.fabric.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReachabilityCheckTest {

  private static final Path FABRICS = Path.of(System.getProperty("quorate.root", ".."), "fabrics");
  private static final long PATIENCE_NS = 4_000_000_000L;
  private static final long RETRY_NS = 200_000_000;

  private static String complaint(Fabric fabric) {
    return new ReachabilityCheck(fabric, PATIENCE_NS, RETRY_NS).complaint().orElse("");
  }

  /** Three switches in a row, and the clients' before them. */
  private static Fabric row(String clients, String first, String second, String third) {
    String text =
        """
        fabric: row
        service: {ip: 10.0.0.100, port: 7000, delivery: packets, agree: 1}
        paxos: {members: [S1, S2, S3], leader: S1}
        switches: [W, S1, S2, S3]
        hosts:
          - {clients: [c1, c2], on: W, %s}
          - {service-hosts: [h1], on: S1, latency: 10us}
        links:
          - {between: [W, S1], %s}
          - {between: [S1, S2], %s}
          - {between: [S2, S3], %s}
        """
            .formatted(clients, first, second, third);
    return FabricFile.parse(new TextFile("row.yaml", text));
  }

  @Test
  void allShippedFabricsCanAnswer() throws IOException {
    List<Path> files;
    try (Stream<Path> all = Files.walk(FABRICS)) {
      files =
          all.filter(each -> each.toString().endsWith(".yaml"))
              .filter(each -> FabricFile.read(each).hasPaxos())
              .toList();
    }
    assertThat(files).isNotEmpty();
    for (Path file : files) {
      assertThat(complaint(FabricFile.parse(TextFile.read(file)))).as(file.toString()).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          loss: 100%         |                    |            |            | link c1-W loses 100% of all frames
                             | loss: 100%         |            |            | link W-S1 loses 100% of all frames
                             | loss: 99%          |            |            | link W-S1 loses 99% of all frames
                             | latency: 10s       |            |            | a frame takes 10.0 s over link W-S1
                             | bandwidth: 1kbit/s |            |            | link W-S1 carries 1 kbit/s, less than the clients send
                             |                    | loss: 100% |            | no quorum can vote, because link S1-S2 loses 100% of all frames
                             |                    |            | loss: 100% |
          loss: 60%          | loss: 60%          |            |            |
          """)
  void whatCannotAnswerIsTold(
      @Nullable String clients,
      @Nullable String first,
      @Nullable String second,
      @Nullable String third,
      @Nullable String told) {
    Fabric fabric = row(link(clients), link(first), link(second), link(third));

    assertThat(complaint(fabric)).isEqualTo(told == null ? "" : "c1 cannot be answered: " + told);
  }

  private static String link(@Nullable String properties) {
    return properties == null ? "latency: 100us" : properties;
  }
}
