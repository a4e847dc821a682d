package io.quorate.ovs.record;

import io.quorate.base.file.BadFile;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/**
 * Records inputs. Calls come from one thread; a background thread writes from a bounded queue.
 * Recording ends, with one message, if the queue overflows, a write fails, the file reaches its
 * limit or is deleted, or the disk is nearly full, because a replay cannot pass a gap. Later inputs
 * are counted.
 *
 * <p>A killed process loses the queue and up to {@code flushNs} of inputs.
 */
public final class InputLogWriter implements AutoCloseable {

  /**
   * What bounds a writer.
   *
   * @param digestEvery inputs between two digests, at least 1
   * @param waitingBytesMax bytes that may wait for the disk
   * @param flushNs a block is given to the disk when it is this old, by the times of the inputs
   * @param fileBytesMax so long the log may become
   * @param freeBytesMin so much stays free on the file system
   */
  public record Options(
      int digestEvery, long waitingBytesMax, long flushNs, long fileBytesMax, long freeBytesMin) {

    /** Every 1,024 inputs; 64 MiB; 100 ms; 1 GiB. */
    public static final Options DEFAULT = new Options(1024, 64 << 20, 100_000_000, 1 << 30, 0);

    public Options leaving(long freeBytes) {
      return new Options(digestEvery, waitingBytesMax, flushNs, fileBytesMax, freeBytes);
    }
  }

  private static final byte[] LAST = {};

  private final String name;
  private final Options options;
  private final LongSupplier digest;
  private final Consumer<String> told;
  private final InputEncoder block = new InputEncoder();
  private final LinkedBlockingQueue<byte[]> waiting = new LinkedBlockingQueue<>();
  private final AtomicLong waitingBytes = new AtomicLong();
  private final AtomicLong writtenBytes = new AtomicLong();
  private final AtomicBoolean failed = new AtomicBoolean();
  private final AtomicBoolean tellsOnce = new AtomicBoolean();
  private final Thread thread;

  private long recorded;
  private long lost;
  private long lastNs;
  private long blockNs;
  private boolean overrun;
  private boolean closed;

  private InputLogWriter(
      Path file, FileChannel channel, Options options, LongSupplier digest, Consumer<String> told) {
    this.name = file.toString();
    this.options = options;
    this.digest = digest;
    this.told = told;
    this.thread =
        Thread.ofPlatform()
            .daemon()
            .name("inputs " + file.getFileName())
            .unstarted(() -> write(channel));
  }

  /**
   * Begins a log in a new file.
   *
   * @param digest of all effects so far; asked on the caller's thread, between two inputs
   * @param told gets one line, once, if recording ends early; on either thread
   * @throws BadFile if the file exists or cannot be made
   */
  public static InputLogWriter open(
      Path file, InputHeader header, Options options, LongSupplier digest, Consumer<String> told) {
    return open(file, header, options, digest, told, StandardOpenOption.CREATE_NEW);
  }

  /** Like {@link #open}, but on an existing file. */
  static InputLogWriter onto(
      Path file, InputHeader header, Options options, LongSupplier digest, Consumer<String> told) {
    return open(file, header, options, digest, told, StandardOpenOption.WRITE);
  }

  private static InputLogWriter open(
      Path file,
      InputHeader header,
      Options options,
      LongSupplier digest,
      Consumer<String> told,
      OpenOption how) {
    FileChannel channel;
    try {
      channel = FileChannel.open(file, how, StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw BadFile.whole(
          file.toString(), "cannot be created: " + e, "name a new file in a folder that exists");
    }
    InputLogWriter writer = new InputLogWriter(file, channel, options, digest, told);
    writer.block.header(header);
    writer.hand();
    writer.thread.start();
    return writer;
  }

  /**
   * Call before applying the input. Copies it, and blocks only for a start.
   *
   * @throws IllegalArgumentException for a message without its frame, or a frame over 64 KiB
   */
  public void append(Input input) {
    lastNs = input.timeNs();
    boolean counts = !(input instanceof Input.Refused);
    if (overrun || failed.get()) {
      lost += counts ? 1 : 0;
      return;
    }
    if (counts && recorded > 0 && recorded % options.digestEvery() == 0) {
      block.add(new Input.Digest(lastNs, recorded, digest.getAsLong()));
    }
    if (block.length() == 0) {
      blockNs = lastNs;
    }
    block.add(input);
    recorded += counts ? 1 : 0;
    if (input instanceof Input.Started started) {
      chunks(started);
    } else if (block.length() >= InputEncoder.BLOCK_BYTES
        || lastNs - blockNs >= options.flushNs()) {
      handIfRoom();
    }
  }

  /** May block, which is harmless during start-up. */
  private void chunks(Input.Started started) {
    byte[] log = started.log();
    for (int at = 0; at < log.length; at += InputEncoder.CHUNK_BYTES) {
      int count = Math.min(InputEncoder.CHUNK_BYTES, log.length - at);
      block.chunk(started.timeNs(), log, at, count);
      if (block.length() >= InputEncoder.BLOCK_BYTES) {
        awaitRoom();
        hand();
      }
    }
  }

  private void handIfRoom() {
    if (waitingBytes.get() + block.length() <= options.waitingBytesMax()) {
      hand();
    } else {
      overrun = true;
      tell(
          ": the disk does not keep up, "
              + waitingBytes.get()
              + " bytes wait; recording ends after "
              + recorded
              + " inputs");
    }
  }

  private void tell(String why) {
    if (tellsOnce.compareAndSet(false, true)) {
      told.accept(name + why);
    }
  }

  private void awaitRoom() {
    synchronized (waitingBytes) {
      boolean interrupted = false;
      while (waitingBytes.get() > 0 && !failed.get()) {
        try {
          waitingBytes.wait();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void hand() {
    byte[] bytes = block.take();
    waitingBytes.addAndGet(bytes.length);
    waiting.add(bytes);
  }

  /** Inputs recorded so far, refusals not counted. */
  public long recorded() {
    return recorded;
  }

  /** Inputs that came since recording ended early; 0 as long as it goes on. */
  public long lost() {
    return lost;
  }

  /** Ends the log, waits for the disk and syncs it. A second call does nothing. */
  @Override
  public void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (!overrun) {
      block.add(new Input.Digest(lastNs, recorded, digest.getAsLong()));
    }
    block.add(new Input.Ended(lastNs, lost));
    hand();
    waiting.add(LAST);
    boolean interrupted = false;
    while (thread.isAlive()) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  // ---------------------------------------------------------------- the writing thread

  private void write(FileChannel channel) {
    try (channel) {
      File file = new File(name);
      long freeBytes = options.freeBytesMin();
      for (byte[] next = taken(); next.length > 0; next = taken()) {
        if (failed.get()) {
          // Nothing is recorded behind a hole.
        } else if (writtenBytes.get() + next.length > options.fileBytesMax()) {
          end("reached its size limit of " + options.fileBytesMax() + " bytes");
        } else if (!file.exists()) {
          end("was deleted");
        } else if (freeBytes > 0 && file.getUsableSpace() - next.length < freeBytes) {
          end("its disk has less than " + freeBytes + " bytes left");
        } else {
          write(channel, next);
        }
        synchronized (waitingBytes) {
          waitingBytes.addAndGet(-next.length);
          waitingBytes.notifyAll();
        }
      }
      if (!failed.get()) {
        channel.force(true);
      }
    } catch (IOException e) {
      end("cannot be written: " + e.getMessage());
    }
  }

  private byte[] taken() {
    while (true) {
      try {
        return waiting.take();
      } catch (InterruptedException e) {
        // Only the queue's last element ends this thread.
      }
    }
  }

  private void write(FileChannel channel, byte[] bytes) {
    ByteBuffer header = ByteBuffer.allocate(InputEncoder.BLOCK_HEADER_BYTES);
    header.putInt(bytes.length);
    CRC32C crc = new CRC32C();
    crc.update(header.array(), 0, Integer.BYTES);
    crc.update(bytes);
    header.putInt((int) crc.getValue()).flip();
    ByteBuffer[] both = {header, ByteBuffer.wrap(bytes)};
    try {
      while (both[1].hasRemaining()) {
        writtenBytes.addAndGet(channel.write(both));
      }
    } catch (IOException e) {
      end("cannot be written: " + e.getMessage());
    }
  }

  /** Ends the recording early, and gives this reason. Thread-safe. */
  public void end(String why) {
    if (failed.compareAndSet(false, true)) {
      tell(": " + why + "; recording has ended");
    }
    synchronized (waitingBytes) {
      waitingBytes.notifyAll();
    }
  }
}
