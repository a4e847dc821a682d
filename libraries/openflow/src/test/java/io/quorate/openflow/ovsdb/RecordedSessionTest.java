package io.quorate.openflow.ovsdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.json.JsonObjectDecoder;
import io.quorate.base.json.JsonText;
import io.quorate.openflow.Recordings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A recorded conversation between ovsdb-server and a client. */
class RecordedSessionTest {

  @Test
  void everyDocumentIsReadAndWrittenBackTheSame() throws IOException {
    assertThat(documents())
        .hasSizeGreaterThan(5)
        .allSatisfy(text -> assertThat(JsonText.write(JsonText.parse(text))).isEqualTo(text));
  }

  private static List<String> documents() throws IOException {
    Object session = Recordings.own("database-session.jsonl").getFirst().get("text");
    byte[] said = String.valueOf(session).getBytes(StandardCharsets.UTF_8);
    EmbeddedChannel channel = new EmbeddedChannel(new JsonObjectDecoder(16 << 20));
    channel.writeInbound(Unpooled.wrappedBuffer(said));
    List<String> texts = new ArrayList<>();
    for (ByteBuf one = channel.readInbound(); one != null; one = channel.readInbound()) {
      texts.add(one.toString(StandardCharsets.UTF_8));
      one.release();
    }
    channel.finishAndReleaseAll();
    return texts;
  }

  @Test
  void whatTheServerToldAClientIsFollowed() throws IOException {
    DatabaseCopy copy = new DatabaseCopy();
    int updates = 0;
    for (String text : documents()) {
      if (!(JsonText.parse(text) instanceof Map<?, ?> document)) {
        continue;
      }
      if (document.get("result") instanceof List<?> answer
          && answer.size() == 3
          && answer.get(0) instanceof Boolean) {
        copy.update(answer.get(2));
      }
      if ("update3".equals(document.get("method"))
          && document.get("params") instanceof List<?> parameters) {
        copy.update(parameters.get(2));
        updates++;
      }
    }
    assertThat(updates).isEqualTo(2);
    View view = copy.view();
    assertThat(view.carriedOut()).isEqualTo(20);
    assertThat(view.bridge("br0").orElseThrow().externalIds())
        .containsExactly(Map.entry("paxos", "s1"));
  }
}
