package io.quorate.fabric.packet;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An immutable DHCP message for Ethernet: fields of RFC 2131 section 2, options of RFC 2132. */
public final class Dhcp {
  public static final int SERVER_PORT = 67;
  public static final int CLIENT_PORT = 68;

  public static final int DISCOVER = 1;
  public static final int OFFER = 2;
  public static final int REQUEST = 3;
  public static final int DECLINE = 4;
  public static final int ACK = 5;
  public static final int NAK = 6;
  public static final int RELEASE = 7;
  public static final int INFORM = 8;

  public static final int SUBNET_MASK = 1;
  public static final int ROUTER = 3;
  public static final int DNS = 6;
  public static final int DOMAIN = 15;
  public static final int MTU = 26;
  public static final int REQUESTED_ADDRESS = 50;
  public static final int LEASE_TIME = 51;
  public static final int SERVER_ID = 54;
  public static final int RENEWAL_TIME = 58;
  public static final int REBINDING_TIME = 59;
  public static final int CLIENT_ID = 61;

  /** Classless static routes (RFC 3442). */
  public static final int ROUTES = 121;

  private static final int PAD = 0;
  private static final int OVERLOAD = 52;
  private static final int MESSAGE_TYPE = 53;
  private static final int PARAMETER_LIST = 55;
  private static final int END = 255;
  private static final int OPTION_BYTES_MAX = 255;

  private static final int HTYPE_HLEN = 1;
  private static final int XID = 4;
  private static final int SECS_FLAGS = 8;
  private static final int CIADDR = 12;
  private static final int YIADDR = 16;
  private static final int GIADDR = 24;
  private static final int CHADDR = 28;
  private static final int SNAME = 44;
  private static final int FILE = 108;
  private static final int COOKIE = 236;
  private static final int OPTIONS = 240;

  private static final int ETHERNET = 0x0106;
  private static final int MAGIC = 0x63825363;
  private static final int BROADCAST_FLAG = 0x8000;
  private static final int BROADCAST_IP = -1;

  /** RFC 1542 2.1: receivers may drop a shorter message. */
  private static final int BYTES_MIN = 300;

  /** The fields before {@code sname}. */
  private final byte[] header;

  private final Map<Integer, byte[]> options;

  private Dhcp(byte[] header, Map<Integer, byte[]> options) {
    this.header = header;
    this.options = options;
  }

  public static Dhcp of(int type, int xid, long clientMac) {
    byte[] header = new byte[SNAME];
    header[0] = operation(type);
    BigEndian.put16(header, HTYPE_HLEN, ETHERNET);
    BigEndian.put32(header, XID, xid);
    BigEndian.put48(header, CHADDR, clientMac);
    return new Dhcp(header, new LinkedHashMap<>())
        .withBytes(MESSAGE_TYPE, new byte[] {(byte) type});
  }

  /** BOOTREPLY or BOOTREQUEST. */
  private static byte operation(int type) {
    return (byte) (type == OFFER || type == ACK || type == NAK ? 2 : 1);
  }

  /**
   * The message in a frame, or null. The UDP checksum is not verified: a virtual interface with
   * checksum offload leaves it unfinished.
   */
  public static @Nullable Dhcp ofFrame(byte[] frame) {
    int ip = Ipv4.at(frame);
    int udp = Udp.at(frame);
    if (udp < 0 || Ipv4.isFragment(frame, ip)) {
      return null;
    }
    int length = Udp.length(frame, udp);
    return length < Udp.BYTES || udp + length > Ipv4.end(frame, ip)
        ? null
        : decode(Udp.payload(frame, udp));
  }

  /** The message in a UDP payload; null if it is malformed, plain BOOTP or not for Ethernet. */
  public static @Nullable Dhcp decode(byte[] bytes) {
    if (bytes.length < OPTIONS
        || BigEndian.u16(bytes, HTYPE_HLEN) != ETHERNET
        || BigEndian.i32(bytes, COOKIE) != MAGIC) {
      return null;
    }
    Dhcp message = new Dhcp(Arrays.copyOf(bytes, SNAME), new LinkedHashMap<>());
    boolean valid = message.readOptions(bytes, OPTIONS, bytes.length);
    int overload = message.oneByte(OVERLOAD);
    valid &= (overload & 1) == 0 || message.readOptions(bytes, FILE, COOKIE);
    valid &= (overload & 2) == 0 || message.readOptions(bytes, SNAME, FILE);
    message.options.remove(OVERLOAD);
    valid &= message.bytes(CLIENT_ID).length <= OPTION_BYTES_MAX;
    return valid && message.type() != 0 && bytes[0] == operation(message.type()) ? message : null;
  }

  /** Joins the parts of a repeated option (RFC 3396); false if an option is cut off. */
  private boolean readOptions(byte[] bytes, int from, int to) {
    int at = from;
    while (at < to && BigEndian.u8(bytes, at) != END) {
      int code = BigEndian.u8(bytes, at++);
      if (code == PAD) {
        continue;
      }
      if (at == to || at + 1 + BigEndian.u8(bytes, at) > to) {
        return false;
      }
      int length = BigEndian.u8(bytes, at++);
      byte[] before = bytes(code);
      byte[] joined = Arrays.copyOf(before, before.length + length);
      System.arraycopy(bytes, at, joined, before.length, length);
      options.put(code, joined);
      at += length;
    }
    return true;
  }

  /** The UDP payload. */
  public byte[] encode() {
    byte[] fixed = Arrays.copyOf(header, OPTIONS);
    BigEndian.put32(fixed, COOKIE, MAGIC);
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(fixed);
    options.forEach((code, value) -> {
      for (int at = 0; at < value.length; at += OPTION_BYTES_MAX) {
        int length = Math.min(OPTION_BYTES_MAX, value.length - at);
        out.write(code);
        out.write(length);
        out.write(value, at, length);
      }
    });
    out.write(END);
    return Arrays.copyOf(out.toByteArray(), Math.max(BYTES_MIN, out.size()));
  }

  public int type() {
    return oneByte(MESSAGE_TYPE);
  }

  public int xid() {
    return BigEndian.i32(header, XID);
  }

  /** True if the client asks for broadcast replies. */
  public boolean broadcast() {
    return (BigEndian.i32(header, SECS_FLAGS) & BROADCAST_FLAG) != 0;
  }

  public int clientIp() {
    return BigEndian.i32(header, CIADDR);
  }

  public int yourIp() {
    return BigEndian.i32(header, YIADDR);
  }

  public int relayIp() {
    return BigEndian.i32(header, GIADDR);
  }

  public long clientMac() {
    return BigEndian.u48(header, CHADDR);
  }

  /** The first 32-bit value of an option; 0 if it has none. */
  public int option(int code) {
    byte[] value = bytes(code);
    return value.length < Integer.BYTES ? 0 : BigEndian.i32(value, 0);
  }

  /** The value of an option; empty if it is absent. */
  public byte[] bytes(int code) {
    return options.getOrDefault(code, new byte[0]).clone();
  }

  private int oneByte(int code) {
    byte[] value = bytes(code);
    return value.length == 1 ? BigEndian.u8(value, 0) : 0;
  }

  public Dhcp withBroadcast(boolean broadcast) {
    int others = BigEndian.i32(header, SECS_FLAGS) & ~BROADCAST_FLAG;
    return withField(SECS_FLAGS, broadcast ? others | BROADCAST_FLAG : others);
  }

  public Dhcp withClientIp(int ip) {
    return withField(CIADDR, ip);
  }

  public Dhcp withYourIp(int ip) {
    return withField(YIADDR, ip);
  }

  /** Sets an option of 32-bit values. An option without values is not sent. */
  public Dhcp with(int code, int... values) {
    byte[] bytes = new byte[values.length * Integer.BYTES];
    ByteBuffer.wrap(bytes).asIntBuffer().put(values);
    return withBytes(code, bytes);
  }

  /** T1 and T2 are the defaults of RFC 2131 4.4.5. */
  public Dhcp withLease(int ip, int seconds) {
    return withYourIp(ip)
        .with(LEASE_TIME, seconds)
        .with(RENEWAL_TIME, seconds / 2)
        .with(REBINDING_TIME, seconds * 7 / 8);
  }

  public Dhcp withMtu(int bytes) {
    return withBytes(MTU, new byte[] {(byte) (bytes >> Byte.SIZE), (byte) bytes});
  }

  /** Appends one of the {@link #ROUTES}. A client that takes these ignores {@link #ROUTER}. */
  public Dhcp withRoute(int subnet, int prefixLength, int via) {
    byte[] before = bytes(ROUTES);
    int significant = Math.ceilDiv(prefixLength, Byte.SIZE);
    ByteBuffer routes = ByteBuffer.allocate(before.length + 1 + significant + Integer.BYTES);
    routes.put(before).put((byte) prefixLength).putInt(subnet);
    routes.putInt(routes.capacity() - Integer.BYTES, via);
    return withBytes(ROUTES, routes.array());
  }

  /** The start of a reply to this request (RFC 2131 table 3; RFC 6842 adds the client's id). */
  public Dhcp reply(int type, int serverIp) {
    return of(type, xid(), clientMac())
        .withBroadcast(broadcast())
        .withClientIp(type == ACK ? clientIp() : 0)
        .with(SERVER_ID, serverIp)
        .withBytes(CLIENT_ID, bytes(CLIENT_ID));
  }

  /** This reply as a frame from its server. RFC 2131 4.1 says which replies are broadcast. */
  public byte[] frameFor(Dhcp request, long serverMac) {
    boolean configured = request.clientIp() != 0;
    boolean broadcast = type() == NAK || (request.broadcast() && !configured);
    int unicast = configured ? request.clientIp() : yourIp();
    return Udp.frame(
        broadcast ? MacAddress.BROADCAST : request.clientMac(),
        serverMac,
        option(SERVER_ID),
        broadcast ? BROADCAST_IP : unicast,
        SERVER_PORT,
        CLIENT_PORT,
        orderedFor(request).encode());
  }

  public Dhcp withBytes(int code, byte[] value) {
    Map<Integer, byte[]> changed = new LinkedHashMap<>(options);
    changed.put(code, value.clone());
    return new Dhcp(header, changed);
  }

  /**
   * This reply with its options in the order that the request lists (RFC 2132 9.8), except that the
   * subnet mask precedes the router (3.3).
   */
  public Dhcp orderedFor(Dhcp request) {
    Map<Integer, byte[]> ordered = new LinkedHashMap<>();
    ordered.put(MESSAGE_TYPE, bytes(MESSAGE_TYPE));
    for (byte listed : request.bytes(PARAMETER_LIST)) {
      int code = Byte.toUnsignedInt(listed);
      if (code == ROUTER) {
        ordered.put(SUBNET_MASK, bytes(SUBNET_MASK));
      }
      ordered.put(code, bytes(code));
    }
    ordered.putAll(options);
    return new Dhcp(header, ordered);
  }

  private Dhcp withField(int at, int value) {
    byte[] changed = header.clone();
    BigEndian.put32(changed, at, value);
    return new Dhcp(changed, options);
  }
}
