package io.quorate.simulations.store;

import static java.util.stream.Collectors.joining;

import com.google.protobuf.Message;
import io.quorate.store.machine.Results;
import io.quorate.store.proto.DeleteRangeResponse;
import io.quorate.store.proto.EmptyResponse;
import io.quorate.store.proto.Event;
import io.quorate.store.proto.KeyValue;
import io.quorate.store.proto.LeaseResponse;
import io.quorate.store.proto.PutResponse;
import io.quorate.store.proto.RangeResponse;
import io.quorate.store.proto.ResponseOp;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TxnResponse;
import io.quorate.store.status.StatusException;
import java.util.List;

/** The store's answers as text: an error, or the revision and then what the request asked for. */
final class AnswerText {
  static final String OK = "ok";

  /** More would not fit a frame. */
  private static final int EVENTS_SHOWN_MAX = 12;

  private static final String REVISION = "rev ";

  private AnswerText() {}

  /** The answer to a command, from the state machine's result. */
  static String of(StoreCommand command, byte[] result) {
    try {
      return of(Results.read(result, prototype(command)));
    } catch (StatusException e) {
      return error(e.getMessage());
    }
  }

  private static Message prototype(StoreCommand command) {
    return switch (command.getKindCase()) {
      case RANGE -> RangeResponse.getDefaultInstance();
      case PUT -> PutResponse.getDefaultInstance();
      case DELETE_RANGE -> DeleteRangeResponse.getDefaultInstance();
      case TXN -> TxnResponse.getDefaultInstance();
      case LEASE_GRANT, LEASE_KEEP_ALIVE -> LeaseResponse.getDefaultInstance();
      default -> EmptyResponse.getDefaultInstance();
    };
  }

  static String of(Message response) {
    return switch (response) {
      case RangeResponse range -> at(range.getHeader().getRevision(), range(range));
      case PutResponse put -> at(put.getHeader().getRevision(), put(put));
      case DeleteRangeResponse delete ->
          at(delete.getHeader().getRevision(), deleted(delete.getDeleted()));
      case TxnResponse txn ->
          at(
              txn.getHeader().getRevision(),
              txn(
                  txn.getSucceeded(),
                  txn.getResponsesList().stream().map(AnswerText::operation).toList()));
      case LeaseResponse lease -> at(lease.getHeader().getRevision(), ttl(lease.getTTL()));
      default -> at(((EmptyResponse) response).getHeader().getRevision(), OK);
    };
  }

  private static String operation(ResponseOp response) {
    return response.hasResponseRange()
        ? range(response.getResponseRange())
        : response.hasResponsePut()
            ? put(response.getResponsePut())
            : deleted(response.getResponseDeleteRange().getDeleted());
  }

  static String at(long revision, String answer) {
    return REVISION + revision + ": " + answer;
  }

  /** The revision of an answer; 0 for an error. */
  static long revision(String answer) {
    return answer.startsWith(REVISION)
        ? Long.parseLong(answer, REVISION.length(), answer.indexOf(':'), 10)
        : 0;
  }

  static String error(String message) {
    return "error: " + message;
  }

  private static String range(RangeResponse range) {
    return range(range.getKvsList(), range.getCount(), range.getMore());
  }

  static String range(List<KeyValue> found, long count, boolean more) {
    String keys = found.stream().map(each -> " " + key(each)).collect(joining());
    return count + " found" + keys + (more ? " and more" : "");
  }

  private static String put(PutResponse put) {
    return put.hasPrevKv() ? replaced(put.getPrevKv()) : OK;
  }

  static String replaced(KeyValue previous) {
    return "replaced " + key(previous);
  }

  static String deleted(long count) {
    return count + " deleted";
  }

  static String txn(boolean succeeded, List<String> answers) {
    return (succeeded ? "then " : "else ") + String.join(", ", answers);
  }

  static String ttl(long seconds) {
    return "ttl " + seconds;
  }

  static String compacted(long revision) {
    return "compacted at " + revision;
  }

  /** What a watch has been told; the progress is 0 if it has been told none. */
  static String events(List<Event> events, long progress) {
    String first =
        events.stream().limit(EVENTS_SHOWN_MAX).map(each -> ", " + event(each)).collect(joining());
    return events.size() + " events" + first + (progress == 0 ? "" : ", progress " + progress);
  }

  private static String event(Event event) {
    KeyValue key = event.getKv();
    String change =
        event.getType() == Event.EventType.PUT
            ? key(key)
            : "del " + key.getKey().toStringUtf8() + "(m" + key.getModRevision() + ")";
    return event.hasPrevKv() ? change + " was " + key(event.getPrevKv()) : change;
  }

  private static String key(KeyValue key) {
    return key.getKey().toStringUtf8()
        + ("=" + key.getValue().toStringUtf8())
        + ("(c" + key.getCreateRevision() + " m" + key.getModRevision() + " v" + key.getVersion())
        + (key.getLease() == 0 ? ")" : " l" + key.getLease() + ")");
  }
}
