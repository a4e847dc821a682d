package io.quorate.hosts.packetfeed;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.hosts.Bench;
import io.quorate.hosts.driver.RequestId;
import java.util.HexFormat;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class MessageIdsTest {

  private static long id(String text) {
    return MessageIds.of(null, 7_000).applyAsLong(Bench.bytes(text));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "DNS,                  53,    12340100,         12348180,         12350100",
    "memcached,            11211, 0007000000010000, 0007000100020000, 0008000000010000",
    "DHCP,                 67,    01010601aabbccdd, 02010600aabbccdd, 01010601aabbccde",
    "RADIUS,               1812,  012a0014,         0b2a0050,         012b0014",
    "RADIUS accounting,    1813,  042a0014,         052a0014,         042b0014",
    "CoAP,                 5683,  4101000261,       6145000261ff6f6e, 4101000361",
    "non-confirmable CoAP, 5683,  5101000868,       5145f00d68,       5101000969"
  })
  void aReplyHasTheIdOfItsRequestAndNotThatOfTheNext(
      String protocol, int port, String request, String reply, String next) {
    ToLongFunction<byte[]> ids = MessageIds.of(null, port);

    assertThat(ids.applyAsLong(HexFormat.of().parseHex(reply)))
        .isNotEqualTo(MessageIds.NONE)
        .isEqualTo(ids.applyAsLong(HexFormat.of().parseHex(request)))
        .isNotEqualTo(ids.applyAsLong(HexFormat.of().parseHex(next)));
  }

  @Test
  void theBuiltInProtocolsIdIsTheClientAndItsNumber() {
    assertThat(id("c1.0 9 ok"))
        .isEqualTo(id("c1.0 009 put k v"))
        .isNotIn(id("c1.0 10 put k v"), id("c1.1 9 put k v"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"c1", "c1 5", "c1 5x y", "c1 0 y", "c1  5 y", "c1\0\0set 5 0", " 1 5 y"})
  void otherTextHasItsIdInTheFirstTwoBytes(String text) {
    assertThat(id(text)).isEqualTo(id(text.substring(0, 2)));
  }

  @Test
  void theUsersPlaceHoldsAtAnyPort() {
    assertThat(MessageIds.of(new RequestId(0, 1), 67).applyAsLong(new byte[] {5})).isEqualTo(5);
  }
}
