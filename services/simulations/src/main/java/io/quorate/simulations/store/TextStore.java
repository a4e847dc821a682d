package io.quorate.simulations.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.quorate.paxos.machine.StateMachine;
import io.quorate.store.keys.Keyspace;
import io.quorate.store.machine.StoreMachine;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.ResponseHeader;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.WatchCreateRequest;
import io.quorate.store.proto.WatchResponse;
import io.quorate.store.watch.WatchStream;
import io.quorate.store.watch.Watchers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The store's state machine, for clients whose requests and answers are text. */
final class TextStore implements StateMachine {
  private final StoreMachine store = new StoreMachine();

  @Override
  public byte[] apply(byte[] command) {
    return answer(new String(command, UTF_8), store::apply).getBytes(UTF_8);
  }

  @Override
  public byte[] query(byte[] question) {
    return answer(new String(question, UTF_8), store::query).getBytes(UTF_8);
  }

  private String answer(String text, UnaryOperator<byte[]> call) {
    StoreRequest request;
    try {
      request = StoreRequest.parse(text);
    } catch (IllegalArgumentException _) {
      return AnswerText.error("not a request");
    }
    StoreCommand command = request.command();
    return request.isWatch()
        ? new Poll().watch(store.keys(), command.getRange())
        : AnswerText.of(command, call.apply(command.toByteArray()));
  }

  @Override
  public long digest() {
    return store.digest();
  }

  @Override
  public byte[] snapshot() {
    return store.snapshot();
  }

  @Override
  public void restore(byte[] snapshot) {
    store.restore(snapshot);
  }

  /** A switch has no streams, so a watch lasts for one request, which also asks for progress. */
  private static final class Poll implements WatchStream.Client {
    private final List<Event> received = new ArrayList<>();
    private long compacted;
    private long progress;
    private boolean isResumeDue;

    String watch(Keyspace keys, RangeRequest range) {
      WatchStream stream =
          new Watchers(keys, at -> ResponseHeader.newBuilder().setRevision(at).build()).open(this);
      stream.create(
          WatchCreateRequest.newBuilder()
              .setKey(range.getKey())
              .setRangeEnd(range.getRangeEnd())
              .setStartRevision(range.getRevision())
              .setPrevKv(true)
              .build());
      stream.requestProgress();
      while (isResumeDue) {
        isResumeDue = false;
        stream.resume();
      }
      return AnswerText.at(
          keys.revision(),
          compacted > 0 ? AnswerText.compacted(compacted) : AnswerText.events(received, progress));
    }

    @Override
    public boolean isWritable() {
      return true;
    }

    @Override
    public void send(WatchResponse head, List<Event> events) {
      received.addAll(events);
      if (head.getCanceled()) {
        compacted = head.getCompactRevision();
      } else if (!head.getCreated() && events.isEmpty()) {
        progress = head.getHeader().getRevision();
      }
    }

    @Override
    public void resumeLater() {
      isResumeDue = true;
    }
  }
}
