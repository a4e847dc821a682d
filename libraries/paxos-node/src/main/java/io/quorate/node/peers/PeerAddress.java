package io.quorate.node.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.node.engine.ByteReader;
import io.quorate.node.engine.ByteWriter;
import io.quorate.trunk.config.Address;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where a node listens. Groups may disagree about that, and then the highest generation holds.
 *
 * @param generation 0 for an address from a configuration file, and higher for each later one
 */
public record PeerAddress(Address address, int generation) {

  private static final int TEXT_BYTES_MAX = 300;

  public static PeerAddress parse(String text, int generation) {
    if (text.length() > TEXT_BYTES_MAX || text.chars().anyMatch(each -> each < ' ' || each > '~')) {
      throw new IllegalArgumentException(
          "an address must be at most " + TEXT_BYTES_MAX + " printable ASCII characters");
    }
    Address address = Address.parse(text);
    if (address.port() == 0) {
      throw new IllegalArgumentException("a member's address needs a port other than 0");
    }
    return new PeerAddress(address, generation);
  }

  /** The next address, with a generation above this one's. */
  public PeerAddress succeededBy(PeerAddress next) {
    return new PeerAddress(next.address, Math.max(next.generation, generation + 1));
  }

  public void write(ByteWriter out) {
    out.putBytes(address.toString().getBytes(UTF_8)).putInt(generation);
  }

  public static PeerAddress read(ByteReader in) {
    return parse(new String(in.getBytes(), UTF_8), in.getInt());
  }

  public static void writeAll(Map<Integer, PeerAddress> addresses, ByteWriter out) {
    out.putAll(addresses.entrySet(), entry -> entry.getValue().write(out.putInt(entry.getKey())));
  }

  public static Map<Integer, PeerAddress> readAll(ByteReader in) {
    Map<Integer, PeerAddress> addresses = new TreeMap<>();
    for (int left = in.getCount(); left > 0; left--) {
      addresses.put(in.getNodeId(), read(in));
    }
    return addresses;
  }
}
