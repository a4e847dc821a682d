package io.quorate.store.rpc;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
@Tag("real")
final class BacklogsTest {

  @Test
  void anUnreadAnswerIsBrokenOffOnceItsStateNoLongerFits() throws Exception {
    AtomicBoolean fits = new AtomicBoolean(true);
    Backlogs backlogs = new Backlogs(() -> 7, mark -> mark != 7 || fits.get());
    String body = "{\"key\":\"" + "A".repeat(4_000) + "\",\"limit\":20000}";
    String request =
        "POST /v3/range HTTP/1.1\r\nContent-Length: " + body.length() + "\r\n\r\n" + body;
    try (EchoServer server = new EchoServer(backlogs);
        Socket client =
            new Socket(server.http.address().getAddress(), server.http.address().getPort())) {
      client.getOutputStream().write(request.getBytes(ISO_8859_1));
      client.getInputStream().skipNBytes(1 << 20);
      backlogs.check();
      client.getInputStream().skipNBytes(20 << 20);
      assertThat(server.http.dropped()).isZero();

      fits.set(false);
      backlogs.check();

      server.awaitNoCalls();
      assertThat(server.http.dropped()).isOne();
      assertThat(client.getInputStream().transferTo(OutputStream.nullOutputStream()))
          .isLessThan(50 << 20);
    }
  }
}
