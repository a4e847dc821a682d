package io.quorate.trunk;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.quorate.base.text.Printable;
import io.quorate.trunk.config.Address;
import io.quorate.trunk.config.PeerOptions;
import io.quorate.trunk.wire.FrameException;
import io.quorate.trunk.wire.FrameHeader;
import io.quorate.trunk.wire.FrameReader;
import io.quorate.trunk.wire.FrameType;
import io.quorate.trunk.wire.FrameWriter;
import io.quorate.trunk.wire.TrunkFrame;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One TCP connection from its opening to its end. It reads frames, passes the greeting to its
 * owner, and all later frames to its {@link Session}. Runs on the event loop.
 */
final class Connection extends ChannelInboundHandlerAdapter {

  /** Decides what becomes of a connection. */
  interface Owner {
    /** Must establish the connection, close it, or throw {@link RefusalException}. */
    void greeted(Connection connection, Greeting greeting);

    /** The other end has asked a question instead of greeting. */
    default void asked(Connection connection, byte[] question) {
      throw FrameException.malformed("the first frame is not a greeting");
    }

    /** Called once. */
    void closed(Connection connection, String reason);
  }

  private static final Logger LOG = LoggerFactory.getLogger(Trunk.class);

  /** Generous, because the first TLS handshake of a JVM on a busy machine takes seconds. */
  private static final long GREETING_MILLIS_MIN = 10_000;

  private static final int UNKNOWN = -1;

  private final TrunkContext trunk;
  private final Channel channel;
  private final Address remote;
  private final FrameReader reader = new FrameReader();
  private Owner owner;
  private int peer = UNKNOWN;
  private Future<?> timer;
  private @Nullable Session session;
  private boolean wasAsked;
  private boolean closed;

  Connection(TrunkContext trunk, Channel channel, Address remote, Owner owner) {
    this.trunk = trunk;
    this.channel = channel;
    this.remote = remote;
    this.owner = owner;
    long millis = Math.max(GREETING_MILLIS_MIN, trunk.config().limits().deadAfter().toMillis());
    timer =
        trunk
            .threads()
            .loop()
            .schedule(
                () -> refuse(Refusal.NO_GREETING, "no greeting within " + millis + " ms"),
                millis,
                TimeUnit.MILLISECONDS);
  }

  Address remote() {
    return remote;
  }

  void greet(int peer) {
    this.peer = peer;
    write(FrameType.HELLO, trunk.handshake().nextHello().encode());
  }

  /** Starts to carry messages. */
  Session establish(Owner newOwner, Greeting greeting, PeerOptions options, PeerCounters counters) {
    Session started = new Session(trunk, channel, greeting, options, counters);
    owner = newOwner;
    session = started;
    reader.allowMessages(trunk.config().limits().messageBytes());
    timer.cancel(false);
    timer =
        channel
            .eventLoop()
            .scheduleWithFixedDelay(
                () -> tick(started), 0, started.tickMillis(), TimeUnit.MILLISECONDS);
    return started;
  }

  private void tick(Session current) {
    reader.trim();
    if (!current.tick()) {
      close("silent for " + trunk.config().limits().deadAfter().toMillis() + " ms");
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    ByteBuf bytes = (ByteBuf) message;
    try {
      if (session != null) {
        session.heard();
      }
      ByteBuffer input = bytes.nioBuffer();
      while (!closed && input.hasRemaining()) {
        TrunkFrame frame = reader.read(input);
        if (frame != null) {
          receive(frame);
        }
      }
    } finally {
      bytes.release();
    }
  }

  private void receive(TrunkFrame frame) {
    FrameType type = frame.header().type();
    if (type == FrameType.GOODBYE) {
      close(reasonIn(frame));
    } else if (type == FrameType.REFUSAL) {
      String reason = reasonIn(frame);
      trunk.refusals().add(Refusal.REFUSED_BY_PEER, remote + ": " + reason);
      close("refused: " + reason);
    } else if (session != null) {
      session.receive(frame);
    } else if (wasAsked) {
      throw FrameException.malformed("a frame follows an inquiry");
    } else if (type == FrameType.INQUIRY) {
      wasAsked = true;
      byte[] question = new byte[frame.body().remaining()];
      frame.body().get(question);
      owner.asked(this, question);
    } else {
      owner.greeted(this, trunk.handshake().check(frame, channel));
    }
  }

  private static String reasonIn(TrunkFrame frame) {
    return StandardCharsets.UTF_8.decode(frame.body()).toString();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    close(
        session == null
            ? "the peer closed the connection before its greeting; see its log"
            : "connection closed");
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
    RefusalException refusal = RefusalException.from(failure);
    if (refusal != null) {
      refuse(refusal.kind, String.valueOf(refusal.getMessage()));
    } else if (failure instanceof IOException) {
      close(Objects.requireNonNullElse(failure.getMessage(), "connection closed"));
    } else {
      LOG.error("trunk {}: closing the connection to {}", trunk.config().id(), remote, failure);
      close(failure.toString());
    }
  }

  void refuse(Refusal kind, String detail) {
    if (!closed) {
      trunk.refusals().add(kind, remote + ": " + detail);
      String reason = Printable.line(kind.label() + ": " + detail);
      write(FrameType.REFUSAL, reason.getBytes(StandardCharsets.UTF_8));
      close(reason);
    }
  }

  /** The other end closes when it has read the answer. */
  void answer(byte[] answer) {
    if (!closed) {
      write(FrameType.ANSWER, answer);
    }
  }

  /** Tells the other end why, and closes at once. */
  void dismiss(String reason) {
    sayGoodbye(reason);
    close(reason);
  }

  /**
   * Writes what is queued and asks the other end to close. If this end closed first with input
   * unread, TCP would reset the connection and could lose that data (RFC 1122, section 4.2.2.13).
   */
  void finish(String reason) {
    if (session == null) {
      close(reason);
    } else {
      session.finish(() -> sayGoodbye(reason));
    }
  }

  private void sayGoodbye(String reason) {
    write(FrameType.GOODBYE, reason.getBytes(StandardCharsets.UTF_8));
  }

  private void write(FrameType type, byte[] body) {
    FrameHeader header = trunk.header(type, peer, FrameHeader.UNNUMBERED, 0);
    var _ = channel.writeAndFlush(new FrameWriter().encode(header, body));
  }

  void close(String reason) {
    if (closed) {
      return;
    }
    closed = true;
    timer.cancel(false);
    if (session != null) {
      session.close();
    }
    var _ = channel.close();
    owner.closed(this, Printable.line(reason));
  }
}
