package io.quorate.testkit.example;

import io.quorate.spi.OrderingProtocol;
import io.quorate.spi.ProtocolNode;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Chain replication (van Renesse and Schneider, OSDI 2004), without its master: members that fail
 * come back with their disks. Requests enter at member 1, each member saves them and passes them
 * on, and what the last one has is decided.
 */
public class ChainReplication implements OrderingProtocol {

  /** Frames begin with what they are, and a number. */
  private static final byte REQUEST = 1;

  private static final byte PROGRESS = 2;

  /** Requests sent again at a time, and ticks between. */
  private static final int BURST = 32;

  private static final int PATIENCE_TICKS = 10;

  private final List<byte[]> log = new ArrayList<>();
  private ProtocolNode node;

  /** How many requests the next member has saved, and the last one. */
  private int passedOn;

  private int chosen;

  /** How many this member has decided. */
  private int decided;

  private int ticks;

  @Override
  public void start(ProtocolNode newNode, List<byte[]> saved) {
    node = newNode;
    log.addAll(saved);
    node.follow(1);
    advance();
  }

  @Override
  public void receive(int from, byte[] frame) {
    if (from == ProtocolNode.CLIENT) {
      if (node.id() == 1) {
        append(frame);
      }
      return;
    }
    ByteBuffer in = ByteBuffer.wrap(frame);
    byte what = in.get();
    int number = in.getInt();
    if (what == REQUEST) {
      if (number == log.size()) {
        append(Arrays.copyOfRange(frame, in.position(), frame.length));
      } else {
        tellProgress(); // It came twice, or one before it is missing.
      }
    } else {
      passedOn = Math.max(passedOn, number);
      chosen = Math.max(chosen, in.getInt());
      advance();
    }
  }

  private void append(byte[] request) {
    save(request);
    log.add(request);
    passOn(log.size() - 1);
    advance();
  }

  /** Without this a member that crashes gives a slot away twice. */
  protected void save(byte[] request) {
    node.save(request);
  }

  /** What the last member has saved, all have. */
  private void advance() {
    if (isLast()) {
      chosen = log.size();
    }
    while (decided < Math.min(chosen, log.size())) {
      node.decided(decided, log.get(decided));
      decided++;
    }
    tellProgress();
  }

  @Override
  public void tick() {
    ticks++;
    if (ticks % PATIENCE_TICKS == 0) {
      for (int slot = passedOn; slot < Math.min(log.size(), passedOn + BURST); slot++) {
        passOn(slot);
      }
      tellProgress();
    }
  }

  @Override
  public String describe(byte[] frame) {
    ByteBuffer in = ByteBuffer.wrap(frame);
    return (in.get() == REQUEST ? "request " : "progress ") + in.getInt();
  }

  private void passOn(int slot) {
    if (!isLast()) {
      byte[] request = log.get(slot);
      ByteBuffer frame = ByteBuffer.allocate(5 + request.length);
      node.send(node.id() + 1, frame.put(REQUEST).putInt(slot).put(request).array());
    }
  }

  private void tellProgress() {
    if (node.id() > 1) {
      ByteBuffer frame = ByteBuffer.allocate(9);
      node.send(node.id() - 1, frame.put(PROGRESS).putInt(log.size()).putInt(chosen).array());
    }
  }

  private boolean isLast() {
    return node.id() == node.members();
  }
}
