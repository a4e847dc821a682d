package io.quorate.fabric.traffic;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.check.Checker;
import io.quorate.check.verdict.Budget;
import io.quorate.check.verdict.Verdict;
import io.quorate.fabric.app.Protocol;
import io.quorate.fabric.server.DnsMessage;
import io.quorate.fabric.server.DnsZone;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

class DnsTrafficTest {

  private static Verdict verdict(DnsMessage query, byte[] reply) {
    ObservedTraffic traffic =
        ObservedTraffic.of(
            List.of(datagram(true, query.bytes()), datagram(false, reply)), Protocol.DNS);
    return Checker.check(traffic.history(), Protocol.DNS.model(), Budget.unlimitedTime());
  }

  private static Datagram datagram(boolean isRequest, byte[] bytes) {
    String payload = new String(bytes, StandardCharsets.ISO_8859_1);
    return new Datagram(isRequest, "10.0.0.1:40000", isRequest ? 1 : 2, payload);
  }

  @Test
  void a_wrong_or_missing_record_is_a_violation() {
    DnsMessage query = DnsZone.message(7, DnsZone.query(7, false));
    byte[] right = requireNonNull(new DnsZone().answer(query.bytes()));
    DnsMessage other = DnsZone.message(query.id(), DnsZone.query(8, false));

    assertThat(verdict(query, right)).isInstanceOf(Verdict.Valid.class);
    for (byte[] wrong :
        List.of(
            query.reply("198.18.0.8").bytes(),
            other.reply("198.18.0.7").bytes(),
            query.reply(null).bytes(),
            new DnsMessage(query.id(), 0x8580, query.question(), List.of()).bytes(),
            Arrays.copyOf(right, right.length - 1))) {
      assertThat(verdict(query, wrong)).isInstanceOf(Verdict.Invalid.class);
    }
  }
}
