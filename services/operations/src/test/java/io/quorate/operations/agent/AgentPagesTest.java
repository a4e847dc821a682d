package io.quorate.operations.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.fixture.ReservedPorts;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("real")
final class AgentPagesTest {
  private final URI root = URI.create("http://" + ReservedPorts.takeAddress());
  private final InetSocketAddress address = new InetSocketAddress(root.getHost(), root.getPort());

  private static MachineHealth silence() {
    throw new IllegalStateException("no switch answers");
  }

  private String get(String path) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      HttpResponse<String> page =
          client.send(
              HttpRequest.newBuilder(root.resolve(path)).build(),
              HttpResponse.BodyHandlers.ofString());
      return page.statusCode() + " " + page.body();
    }
  }

  @Test
  void aStalledClientHoldsUpNoOther() throws Exception {
    try (AgentPages _ = AgentPages.serve(address, AgentPagesTest::silence);
        Socket stalled = new Socket(address.getAddress(), address.getPort())) {
      stalled.getOutputStream().write('G');

      assertThat(get("/livez?verbose")).isEqualTo("200 ok\n");
      assertThat(get("/health")).startsWith("503").contains("no switch answers");
      assertThat(get("/other")).startsWith("404").contains("/metrics");
    }
  }

  @Test
  void aTakenAddressIsRefusedWithItsRemedy() {
    try (AgentPages _ = AgentPages.serve(address, AgentPagesTest::silence)) {
      assertThatThrownBy(() -> AgentPages.serve(address, AgentPagesTest::silence))
          .hasMessageContaining("give --metrics another address");
    }
  }
}
