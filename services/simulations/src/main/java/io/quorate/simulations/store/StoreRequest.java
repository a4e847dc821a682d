package io.quorate.simulations.store;

import com.google.protobuf.ByteString;
import io.quorate.store.proto.CompactionRequest;
import io.quorate.store.proto.Compare;
import io.quorate.store.proto.DeleteRangeRequest;
import io.quorate.store.proto.LeaseGrantRequest;
import io.quorate.store.proto.LeaseId;
import io.quorate.store.proto.PutRequest;
import io.quorate.store.proto.RangeRequest;
import io.quorate.store.proto.RequestOp;
import io.quorate.store.proto.StoreCommand;
import io.quorate.store.proto.TxnRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.NoSuchElementException;

/**
 * A request of a simulated client, whose text form {@code docs/reference/results.md} describes.
 *
 * @param isWatch whether it asks for the events of the command's range, from its revision on
 */
record StoreRequest(StoreCommand command, boolean isWatch) {

  /**
   * Parses a request.
   *
   * @throws IllegalArgumentException if the text is none
   */
  static StoreRequest parse(String text) {
    try {
      return new Parser(text).request();
    } catch (NoSuchElementException | NumberFormatException e) {
      throw new IllegalArgumentException("not a request of the store: " + text, e);
    }
  }

  private static final class Parser {
    private static final String RANGE = "..";

    private final Deque<String> words;

    Parser(String text) {
      words = new ArrayDeque<>(List.of(text.split(" ", -1)));
    }

    StoreRequest request() {
      StoreCommand.Builder command = StoreCommand.newBuilder();
      String verb = words.remove();
      boolean isWatch = verb.equals("get") && skip("events");
      switch (verb) {
        case "get" -> command.setRange(range());
        case "put" -> command.setPut(put());
        case "del" -> command.setDeleteRange(delete());
        case "if" -> command.setTxn(txn());
        case "compact" -> command.setCompact(CompactionRequest.newBuilder().setRevision(number()));
        case "grant" ->
            command.setLeaseGrant(LeaseGrantRequest.newBuilder().setID(number()).setTTL(number()));
        case "renew" -> command.setLeaseKeepAlive(LeaseId.newBuilder().setID(number()));
        case "revoke" -> command.setLeaseRevoke(LeaseId.newBuilder().setID(number()));
        default -> throw new NoSuchElementException(verb);
      }
      if (!command.hasRange()) {
        command.setTimeMs(option("at"));
      }
      if (!words.isEmpty()) {
        throw new NoSuchElementException(words.peek());
      }
      return new StoreRequest(command.build(), isWatch);
    }

    private RangeRequest.Builder range() {
      String keys = words.remove();
      return RangeRequest.newBuilder()
          .setKey(start(keys))
          .setRangeEnd(end(keys))
          .setRevision(option("rev"))
          .setLimit(option("limit"));
    }

    private PutRequest.Builder put() {
      return PutRequest.newBuilder()
          .setKey(bytes())
          .setValue(bytes())
          .setLease(option("lease"))
          .setPrevKv(true);
    }

    private DeleteRangeRequest.Builder delete() {
      String keys = words.remove();
      return DeleteRangeRequest.newBuilder().setKey(start(keys)).setRangeEnd(end(keys));
    }

    private TxnRequest.Builder txn() {
      TxnRequest.Builder txn = TxnRequest.newBuilder();
      while (!skip("then")) {
        txn.addCompare(compare());
      }
      do {
        txn.addSuccess(operation());
      } while (skip("and"));
      for (boolean more = skip("else"); more; more = skip("and")) {
        txn.addFailure(operation());
      }
      return txn;
    }

    private Compare.Builder compare() {
      String target = words.remove();
      Compare.Builder compare = Compare.newBuilder().setKey(bytes()).setResult(relation());
      return switch (target) {
        case "mod" -> compare.setTarget(Compare.CompareTarget.MOD).setModRevision(number());
        case "create" ->
            compare.setTarget(Compare.CompareTarget.CREATE).setCreateRevision(number());
        case "version" -> compare.setTarget(Compare.CompareTarget.VERSION).setVersion(number());
        case "lease" -> compare.setTarget(Compare.CompareTarget.LEASE).setLease(number());
        case "value" -> compare.setTarget(Compare.CompareTarget.VALUE).setValue(bytes());
        default -> throw new NoSuchElementException(target);
      };
    }

    private Compare.CompareResult relation() {
      return switch (words.remove()) {
        case "=" -> Compare.CompareResult.EQUAL;
        case "!=" -> Compare.CompareResult.NOT_EQUAL;
        case "<" -> Compare.CompareResult.LESS;
        case ">" -> Compare.CompareResult.GREATER;
        default -> throw new NoSuchElementException("a relation");
      };
    }

    private RequestOp.Builder operation() {
      return switch (words.remove()) {
        case "get" -> RequestOp.newBuilder().setRequestRange(range());
        case "put" -> RequestOp.newBuilder().setRequestPut(put());
        case "del" -> RequestOp.newBuilder().setRequestDeleteRange(delete());
        default -> throw new NoSuchElementException("an operation");
      };
    }

    private static ByteString start(String keys) {
      int dots = keys.indexOf(RANGE);
      return ByteString.copyFromUtf8(dots < 0 ? keys : keys.substring(0, dots));
    }

    private static ByteString end(String keys) {
      int dots = keys.indexOf(RANGE);
      return ByteString.copyFromUtf8(dots < 0 ? "" : keys.substring(dots + RANGE.length()));
    }

    private boolean skip(String word) {
      return word.equals(words.peek()) && words.remove(word);
    }

    private long option(String name) {
      return skip(name) ? number() : 0;
    }

    private long number() {
      return Long.parseUnsignedLong(words.remove());
    }

    private ByteString bytes() {
      return ByteString.copyFromUtf8(words.remove());
    }
  }
}
