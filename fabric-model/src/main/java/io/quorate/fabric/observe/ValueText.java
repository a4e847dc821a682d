package io.quorate.fabric.observe;

import io.quorate.paxos.Value;
import java.nio.charset.StandardCharsets;

/** Values as people know them: a client's datagram by what it says. */
public final class ValueText {

  private ValueText() {}

  public static String of(Value value) {
    if (value.isBatch()) {
      return "batch " + value.parts().stream().map(ValueText::of).toList();
    }
    byte[] payload = HostAgreement.payload(value);
    return payload.length == 0
        ? value.toString()
        : "'%s' (%x:%d)"
            .formatted(
                new String(payload, StandardCharsets.UTF_8), value.session(), value.sequence());
  }
}
