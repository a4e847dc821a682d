package io.quorate.fabric.packet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples of RFC 4291, section 2.2, and RFC 5952. */
class Ipv6AddressTest {

  @ParameterizedTest
  @CsvSource({
    "2001:DB8:0:0:8:800:200C:417A, 2001:db8::8:800:200c:417a",
    "FF01:0:0:0:0:0:0:101, ff01::101",
    "::1, ::1",
    "::, ::",
    "fe80::, fe80::",
    "::13.1.68.3, ::d01:4403",
    "::FFFF:129.144.52.38, ::ffff:8190:3426",
    "1:2:3:4:5:6:7::, 1:2:3:4:5:6:7:0",
    "2001:db8:0:1:1:1:1:1, 2001:db8:0:1:1:1:1:1",
    "2001:0:0:1:0:0:0:1, 2001:0:0:1::1"
  })
  void isReadInEveryFormAndWrittenInTheShortest(String text, String shortest) {
    assertThat(Ipv6Address.format(Ipv6Address.parse(text))).isEqualTo(shortest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        ":",
        ":::",
        "1",
        "1:2",
        "1::2::3",
        "1:2:3:4:5:6:7",
        "1:2:3:4:5:6:7:8:9",
        "1:2:3:4:5:6:7:8::",
        "12345::",
        "g::",
        "fe80::1%eth0",
        "[::1]",
        "1.2.3.4",
        "::1.2.3",
        "1.2.3.4::",
        ":1::",
        "1:::2",
        "+1::"
      })
  void anythingElseIsRefused(String text) {
    assertThatThrownBy(() -> Ipv6Address.parse(text)).hasMessageContaining("'" + text + "'");
  }
}
