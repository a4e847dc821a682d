package io.quorate.fabric.server;

import io.quorate.fabric.packet.Ipv4Address;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A DNS message with one question of class IN (RFC 1035, section 4). Times to live and the contents
 * of the authority and additional sections are ignored. All text is printable ASCII.
 *
 * @param id 0 to 65535; the reply repeats it
 * @param flags the second word of the header, with the response code
 */
public record DnsMessage(int id, int flags, Question question, List<Answer> answers) {

  /** Stands for the text of a datagram that cannot be read. */
  public static final String MALFORMED = "malformed";

  static final int A = 1;
  static final int PTR = 12;

  private static final int IN = 1;
  private static final int REPLY = 0x8000;
  private static final int OPCODE_MASK = 0x7800;
  private static final int TRUNCATED = 0x0200;
  private static final int RESERVED = 0x0040;
  private static final int AUTHORITATIVE = 0x0400;
  private static final int RECURSION_DESIRED = 0x0100;
  private static final int RECURSION_AVAILABLE = 0x0080;
  private static final int CODE_MASK = 0xf;
  private static final int REFUSED = 5;
  private static final List<String> CODES =
      List.of("NOERROR", "FORMERR", "SERVFAIL", "NXDOMAIN", "NOTIMP", "REFUSED");

  private static final int HEADER_BYTES = 12;
  private static final int POINTER = 0xc000;
  private static final int LABEL_BYTES_MAX = 63;

  private static final int NAME_CHARS_MAX = 253;

  /** Labels and pointers of a name; pointers may form a loop. */
  private static final int NAME_PARTS_MAX = 256;

  /** The limit of a message over UDP (section 2.3.4). */
  private static final int WRITTEN_BYTES_MAX = 512;

  /** Written as its type and name: {@code A example.test}. */
  public record Question(int type, String name) {
    @Override
    public String toString() {
      return (type == A ? "A" : type == PTR ? "PTR" : "TYPE" + type) + " " + name;
    }
  }

  /** A resource record. Its value is an address, a name, or else hexadecimal bytes. */
  public record Answer(Question about, String value) {
    @Override
    public String toString() {
      return about + " = " + value;
    }
  }

  public DnsMessage {
    answers = List.copyOf(answers);
  }

  public static DnsMessage query(int id, Question question) {
    return new DnsMessage(id, RECURSION_DESIRED, question, List.of());
  }

  /** The authoritative reply with this value; a refusal if it is null. */
  public DnsMessage reply(@Nullable String value) {
    int common = REPLY | RECURSION_AVAILABLE | (flags & RECURSION_DESIRED);
    return value == null
        ? new DnsMessage(id, common | REFUSED, question, List.of())
        : new DnsMessage(
            id, common | AUTHORITATIVE, question, List.of(new Answer(question, value)));
  }

  /** True for a query that {@link #bytes} can repeat in a reply. */
  boolean isPlainQuery() {
    String name = question.name();
    return !isReply() && name.length() <= NAME_CHARS_MAX && !name.contains("\\");
  }

  public boolean desiresRecursion() {
    return (flags & RECURSION_DESIRED) != 0;
  }

  public boolean isReply() {
    return (flags & REPLY) != 0;
  }

  /**
   * Formats this DNS message as text: the question of a query, or the response code and answers of
   * a reply. A reply's text also shows unexpected flags, and a question that the answers do not
   * fit.
   */
  public String text() {
    if (!isReply()) {
      return question.toString();
    }
    int code = flags & CODE_MASK;
    int oddFlags = flags & (OPCODE_MASK | TRUNCATED | RESERVED);
    boolean isRelevant = answers.isEmpty() || answers.getFirst().about().equals(question);
    return (code < CODES.size() ? CODES.get(code) : "RCODE" + code)
        + answers.stream().map(each -> ", " + each).collect(Collectors.joining())
        + (isRelevant ? "" : ", for the question " + question)
        + (oddFlags == 0 ? "" : String.format(Locale.ROOT, ", with the flags 0x%04x", oddFlags));
  }

  /** Parses a datagram; returns null if it is malformed, or has not exactly one question. */
  public static @Nullable DnsMessage read(byte[] datagram) {
    try {
      ByteBuffer in = ByteBuffer.wrap(datagram);
      int id = in.getChar();
      int flags = in.getChar();
      require(in.getChar() == 1);
      int count = in.getChar();
      int others = in.getChar() + in.getChar();
      Question question = question(in);
      List<Answer> answers = new ArrayList<>();
      while (answers.size() < count) {
        answers.add(answer(in));
      }
      for (int i = 0; i < others; i++) {
        skipRecord(in);
      }
      require(!in.hasRemaining() || (flags & REPLY) == 0);
      return new DnsMessage(id, flags, question, answers);
    } catch (BufferUnderflowException | IllegalArgumentException malformed) {
      return null;
    }
  }

  private static void require(boolean isWellFormed) {
    if (!isWellFormed) {
      throw new IllegalArgumentException("malformed DNS message");
    }
  }

  private static Question question(ByteBuffer in) {
    String name = name(in);
    int type = in.getChar();
    require(in.getChar() == IN);
    return new Question(type, name);
  }

  private static Answer answer(ByteBuffer in) {
    Question about = question(in);
    in.getInt(); // The time to live.
    byte[] data = new byte[in.getChar()];
    ByteBuffer value = in.duplicate();
    in.get(data);
    if (about.type() == A && data.length == Integer.BYTES) {
      return new Answer(about, Ipv4Address.format(value.getInt()));
    }
    if (about.type() != PTR) {
      return new Answer(about, HexFormat.of().formatHex(data));
    }
    String name = name(value);
    require(value.position() == in.position());
    return new Answer(about, name);
  }

  private static void skipRecord(ByteBuffer in) {
    var _ = name(in);
    // Skip the DNS record's type, class and time to live.
    in.getLong();
    in.get(new byte[in.getChar()]);
  }

  private static String name(ByteBuffer in) {
    StringJoiner name = new StringJoiner(".");
    ByteBuffer at = in;
    for (int parts = 0, length; (length = Byte.toUnsignedInt(at.get())) > 0; parts++) {
      require(parts < NAME_PARTS_MAX);
      if (length <= LABEL_BYTES_MAX) {
        name.add(label(at, length));
      } else {
        int word = length << Byte.SIZE | Byte.toUnsignedInt(at.get());
        require(word >= POINTER);
        at = at.duplicate().position(word - POINTER);
      }
    }
    return name.toString();
  }

  /** Odd bytes are escaped as in a master file (section 5.1). */
  private static String label(ByteBuffer in, int length) {
    StringBuilder label = new StringBuilder();
    for (int i = 0; i < length; i++) {
      int each = Byte.toUnsignedInt(in.get());
      boolean isPlain = each > ' ' && each <= '~' && each != '.' && each != '\\';
      label.append(isPlain ? Character.toString(each) : String.format(Locale.ROOT, "\\%03d", each));
    }
    return label.toString();
  }

  /** The datagram of a query, or of the reply to one that {@link #isPlainQuery}. */
  public byte[] bytes() {
    ByteBuffer out = ByteBuffer.allocate(WRITTEN_BYTES_MAX);
    out.putChar((char) id).putChar((char) flags).putChar((char) 1);
    out.putChar((char) answers.size()).putInt(0);
    out.put(encoded(question.name())).putChar((char) question.type()).putChar((char) IN);
    for (Answer each : answers) {
      byte[] data =
          question.type() == A
              ? ByteBuffer.allocate(Integer.BYTES).putInt(Ipv4Address.parse(each.value())).array()
              : encoded(each.value());
      out.putChar((char) (POINTER + HEADER_BYTES)).putChar((char) question.type());
      out.putChar((char) IN).putInt(0).putChar((char) data.length).put(data);
    }
    byte[] datagram = new byte[out.position()];
    out.get(0, datagram);
    return datagram;
  }

  private static byte[] encoded(String name) {
    StringBuilder labels = new StringBuilder();
    for (String label : name.isEmpty() ? new String[0] : name.split("\\.", -1)) {
      labels.append((char) label.length()).append(label);
    }
    return labels.append('\0').toString().getBytes(StandardCharsets.ISO_8859_1);
  }
}
