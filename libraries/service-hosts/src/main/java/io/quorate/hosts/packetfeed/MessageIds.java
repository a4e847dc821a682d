package io.quorate.hosts.packetfeed;

import io.quorate.hosts.driver.RequestId;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Finds the id that a request shares with its reply. DHCP, RADIUS and CoAP are known by their
 * ports, and the built-in protocol by its form. For any other protocol the id is a guess, on which
 * the {@link ReplyMatcher} relies only while replies repeat it.
 */
final class MessageIds {

  /** The id of a datagram that is too short to have one. */
  static final long NONE = -1;

  private static final int DHCP = 67;
  private static final int RADIUS = 1812;
  private static final int RADIUS_ACCOUNTING = 1813;
  private static final int COAP = 5683;

  private MessageIds() {}

  /** Hashes the ids of the service at this port; {@code given} is where the user says they are. */
  static ToLongFunction<byte[]> of(@Nullable RequestId given, int port) {
    if (given != null) {
      return given::hash;
    }
    return switch (port) {
      case DHCP -> new RequestId(4, 4)::hash;
      case RADIUS, RADIUS_ACCOUNTING -> new RequestId(1, 1)::hash;
      case COAP -> MessageIds::ofCoap;
      default -> MessageIds::byForm;
    };
  }

  /** False if the protocol at this port has its ids in a place of its own. */
  static boolean areByForm(int port) {
    return port != DHCP && port != RADIUS && port != RADIUS_ACCOUNTING && port != COAP;
  }

  /**
   * An acknowledgement repeats the message id. The reply to a request that wants none repeats only
   * the token (RFC 7252, sections 3 and 5.3.2).
   */
  private static long ofCoap(byte[] payload) {
    boolean isNonConfirmable = payload.length > 0 && (payload[0] & 0x30) == 0x10;
    int tokenBytes = isNonConfirmable ? payload[0] & 0x0f : 0;
    return (tokenBytes > 0 ? new RequestId(4, tokenBytes) : new RequestId(2, 2)).hash(payload);
  }

  private static long byForm(byte[] payload) {
    long id = ofBuiltIn(payload);
    return id == NONE ? RequestId.FIRST_TWO_BYTES.hash(payload) : id;
  }

  /** Hashes the word {@code CLIENT} of the built-in protocol; otherwise {@link #NONE}. */
  static long builtInClient(byte[] payload) {
    if (ofBuiltIn(payload) == NONE) {
      return NONE;
    }
    long name = 0;
    for (int at = 0; payload[at] != ' '; at++) {
      name = name * 257 + Byte.toUnsignedInt(payload[at]);
    }
    return name & Long.MAX_VALUE;
  }

  /** Hashes the words {@code CLIENT NUMBER} of the built-in protocol; otherwise {@link #NONE}. */
  static long ofBuiltIn(byte[] payload) {
    long name = 0;
    int at = 0;
    for (; at < payload.length && Byte.toUnsignedInt(payload[at]) > ' '; at++) {
      name = name * 257 + Byte.toUnsignedInt(payload[at]);
    }
    int space = at++;
    long number = 0;
    for (; at < payload.length && payload[at] >= '0' && payload[at] <= '9'; at++) {
      number = number * 10 + payload[at] - '0';
    }
    boolean isBuiltIn =
        space > 0
            && number > 0
            && at < payload.length
            && payload[space] == ' '
            && payload[at] == ' ';
    return isBuiltIn ? (name * 0x9e3779b97f4a7c15L + number) & Long.MAX_VALUE : NONE;
  }
}
