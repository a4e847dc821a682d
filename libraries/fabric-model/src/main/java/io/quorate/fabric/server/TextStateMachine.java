package io.quorate.fabric.server;

import io.quorate.base.random.SeededRandom;
import io.quorate.base.random.TextDigest;
import io.quorate.fabric.app.OwnService;
import io.quorate.paxos.machine.SnapshotReader;
import io.quorate.paxos.machine.SnapshotWriter;
import io.quorate.paxos.machine.StateMachine;
import io.quorate.spi.TextService;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Adapts a user's service to {@link StateMachine}. The service's state is opaque, so a snapshot is
 * the list of all executed requests. This suits short runs only.
 */
public final class TextStateMachine implements StateMachine {
  private final Supplier<? extends TextService> copies;
  private TextService copy;
  private List<String> executed = new ArrayList<>();
  private long digest;

  public TextStateMachine(Supplier<? extends TextService> copies) {
    this.copies = copies;
    this.copy = copies.get();
  }

  @Override
  public byte[] apply(byte[] command) {
    return execute(new String(command, StandardCharsets.UTF_8)).getBytes(StandardCharsets.UTF_8);
  }

  private String execute(String request) {
    String answer = OwnService.answering(copy).apply(request);
    executed.add(request);
    digest = SeededRandom.mix(digest) + TextDigest.of(request) + 31 * TextDigest.of(answer);
    return answer;
  }

  /** Queries are unsupported, because a text service does not declare its read-only requests. */
  @Override
  public byte[] query(byte[] question) {
    return "error not a question".getBytes(StandardCharsets.UTF_8);
  }

  /** Covers all requests and replies. */
  @Override
  public long digest() {
    return digest;
  }

  @Override
  public byte[] snapshot() {
    SnapshotWriter out = new SnapshotWriter();
    out.writeInt(executed.size());
    executed.forEach(request -> out.writeBytes(request.getBytes(StandardCharsets.UTF_8)));
    return out.toBytes();
  }

  @Override
  public void restore(byte[] snapshot) {
    SnapshotReader in = new SnapshotReader(snapshot);
    List<String> requests = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      requests.add(new String(in.readBytes(), StandardCharsets.UTF_8));
    }
    in.end();
    copy = copies.get();
    executed = new ArrayList<>();
    digest = 0;
    requests.forEach(this::execute);
  }
}
