package com.example.papers;

import static com.example.papers.Message.frame;

import com.example.papers.Message.Kind;
import io.quorate.spi.Feature;
import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A chain in the switches, after NetChain (Jin and others, NSDI 2018). Member 1, the head, numbers
 * each write and passes it down the chain. The last member, the tail, executes it first, and so can
 * answer a read at once. The write then travels back up, for the other servers. Run it with {@code
 * agree: 1}.
 *
 * <p>Left out: the controller that repairs a broken chain, and a chain for each range of keys. All
 * requests go to the tail, which passes writes to the head; the paper's clients address the head.
 */
@SuppressWarnings("NullAway.Init") // By start.
public final class NetChain implements OrderingProtocol {

  private static final int HEAD = 1;
  private static final int PATIENCE_TICKS = 50;

  /** At the head, by slot. */
  private final List<byte[]> writes = new ArrayList<>();

  private ProtocolNode node;
  private Log log;
  private int tail;

  @Override
  public Set<Feature> features() {
    return Set.of(Feature.READS);
  }

  @Override
  public void start(ProtocolNode newNode, List<byte[]> saved) {
    node = newNode;
    tail = node.members();
    log = new Log(node, PATIENCE_TICKS, slot -> passDown(slot, writes.get(slot)));
    node.follow(tail);
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      node.send(HEAD, frame(Kind.WRITE, 0, frame));
      return;
    }
    Message message = Message.of(frame);
    switch (message.kind()) {
      case WRITE -> {
        writes.add(message.request());
        log.expect(writes.size());
        passDown(writes.size() - 1, message.request());
      }
      case PROPOSAL -> passDown(message.slot(), message.request());
      case ENTRY -> passUp(message.slot(), message.request());
      case READ -> read(ByteBuffer.wrap(message.request()).getLong());
      default -> throw new IllegalArgumentException("a chain has no " + message.kind());
    }
  }

  private void passDown(int slot, byte[] write) {
    if (node.id() == tail) {
      passUp(slot, write);
    } else {
      node.send(node.id() + 1, frame(Kind.PROPOSAL, slot, write));
    }
  }

  private void passUp(int slot, byte[] write) {
    log.put(slot, write);
    if (node.id() != HEAD) {
      node.send(node.id() - 1, frame(Kind.ENTRY, slot, write));
    }
  }

  @Override
  public void read(long read) {
    if (node.id() == tail) {
      node.answer(read);
    } else {
      node.send(tail, frame(Kind.READ, 0, ByteBuffer.allocate(Long.BYTES).putLong(read).array()));
    }
  }

  /** The head repeats a write until it has come back, so nobody else needs a timer. */
  @Override
  public void tick() {
    if (node.id() == HEAD) {
      log.tick();
    }
  }

  @Override
  public String describe(byte[] frame) {
    return Message.describe(frame);
  }

  @Override
  public long slot(byte[] frame) {
    return Message.slot(frame);
  }
}
