package io.quorate.check.guess;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The words that the reader knows. The tables are closed: users define any other word with {@code
 * --field} or {@code --answers}. {@link Spelling} matches the words that may be part of a longer
 * text. Only the tables that the EDN parser needs are public.
 */
public final class Vocabulary {

  // Fields of events.

  static final Map<String, EventField> FIELDS =
      table(
          row(EventField.TYPE, "type"),
          row(EventField.PROCESS, "process"),
          row(EventField.F, "f"),
          row(EventField.KEY, "key"),
          row(EventField.VALUE, "value"),
          row(EventField.ERROR, "error"),
          row(EventField.TIME, "time"),
          row(EventField.INDEX, "index"),
          row(EventField.POSITION, "position"),
          row(EventField.CLIENT, "client, thread, worker, session, proc, p"),
          row(EventField.OPERATION, "op, operation, method, function, action, command, cmd"),
          row(
              EventField.OBJECT,
              "k, lock, queue, register, object, variable, resource, topic, path"),
          row(EventField.CONTENT, "val, v, data, payload, content, amount, by, delta"),
          row(EventField.CAUSE, "err, exception"),
          row(EventField.TIMESTAMP, "timestamp, ts"),
          row(EventField.ARGUMENT, "input, arg, argument"),
          row(EventField.ARGUMENTS, "args, arguments"),
          row(EventField.ANSWER, "output, result, response, reply, answer"),
          row(EventField.RETURNED, "return, returned, ret"),
          row(EventField.SUCCESS, "success, succeeded, ok, acquired, granted, applied, swapped"),
          row(EventField.FOUND, "found, exists, existed, present, hit"),
          row(EventField.STATUS, "status, outcome, state"),
          row(EventField.BEGAN, "start, started, begin, began, call, called, invoke, invoked, inv"),
          row(
              EventField.ENDED,
              "end, ended, stop, stopped, finish, finished, complete, completed"));

  /** Endings of a time field, as in {@code start_ns}. */
  static final Set<String> TIME_SUFFIXES =
      words("ns, us, ms, ts, at, time, timestamp, nanos, micros, millis");

  /** Endings of a process field, as in {@code clientId}. */
  static final Set<String> ID_SUFFIXES = words("id, no, number");

  /** Names for the expected and the new value of a cas, in order of preference. */
  static final List<List<String>> CAS_FIELDS =
      List.of(
          List.of("from", "to"),
          List.of("old", "new"),
          List.of("expected", "new"),
          List.of("expect", "update"),
          List.of("expected", "value"),
          List.of("old", "value"));

  static final List<String> TRANSFER_FIELDS = List.of("from", "to", "amount");

  /** Metadata that never holds the value. */
  static final Set<String> NEVER_VALUES =
      words(
          "node, host, server, replica, clock, latency, duration, elapsed, comment, note, message,"
              + " msg, id, uuid, trace, seq, attempt, retries, revision, version, term, epoch, ttl");

  /** Fields whose values recur like keys, but that are never keys. */
  static final Set<String> NEVER_KEYS =
      words(
          "node, host, hostname, server, replica, leader, machine, instance, pod, region, zone,"
              + " site, rack, dc, datacenter, caller, clock, latency, duration, elapsed, took,"
              + " size, bytes, count, comment, note, message, msg, uuid, trace, span, request,"
              + " seq, sequence, attempt, retries, revision, version, term, epoch, ttl, from, to,"
              + " old, new, expect, expected, update, level, kind, class");

  /** Fields that may name a namespace of keys. */
  static final Set<String> NAMESPACES =
      words(
          "table, db, database, schema, keyspace, namespace, ns, bucket, collection, tenant, store,"
              + " map, space, family, index, partition, shard, prefix, dir, directory");

  /** Members of a Porcupine input struct that may name the function. */
  static final Set<String> FUNCTION_MEMBERS = words("type, kind");

  /** Prefixes of the members that may accompany the value in a Porcupine output struct. */
  static final Set<String> REPLY_METADATA =
      words("version, revision, rev, modrev, index, term, ttl, lease");

  // Types of events.

  static final Set<String> INVOKE_TYPES = words("call, request, invocation");

  /** Unlike {@code ok}, these do not assert success. */
  static final Set<String> RETURN_TYPES = words("return, response, completion");

  // Functions, by what they do.

  static final Set<String> READS = words("read, get");
  static final Set<String> TAKES = words("dequeue, deq, pop, delete-min, poll");
  static final Set<String> WRITES = words("write, put, set");
  static final Set<String> INSERTS = words("append, enqueue, enq, push, insert, add");
  static final Set<String> KEY_DELETES = words("delete, del");
  static final Set<String> DELETES = union(KEY_DELETES, words("remove"));
  static final Set<String> ACQUIRES = words("acquire, lock");
  static final Set<String> RELEASES = words("release, unlock");
  static final Set<String> INCREMENTS = words("increment, inc, incr");
  static final Set<String> DECREMENTS = words("decrement, dec, decr");
  static final Set<String> OTHER_FUNCTIONS = words("contains, drain, txn, transfer");

  /** Operations that may complete without taking effect. */
  static final Set<String> CONDITIONALS = union(words("cas"), union(ACQUIRES, RELEASES));

  static final Set<String> CAS_NAMES =
      words(
          "compare-and-set, compare-and-swap, compareandset, compareandswap, compareAndSet,"
              + " compareAndSwap");

  /** The functions that put into and take from each kind of container, in order of preference. */
  static final List<List<String>> CONTAINER_FUNCTIONS =
      List.of(
          List.of("enqueue", "dequeue"),
          List.of("enq", "deq"),
          List.of("push", "pop"),
          List.of("insert", "delete-min"));

  /** The steps of a transaction in Elle, and Knossos' names for them. */
  static final Set<String> ELLE_STEPS = words("r, w, append");

  static final Map<String, String> KNOSSOS_STEPS = Map.of("read", "r", "write", "w");

  // Functions, by their arguments and replies.

  /** Functions whose reply may be {@code [key value]}, and is never an acknowledgement. */
  static final Set<String> PLAIN_READS = words("read, get, dequeue, deq, pop");

  static final Set<String> RETURN_WRITTEN_VALUES = union(PLAIN_READS, words("drain, delete-min"));

  /** Functions whose only argument is a key. */
  static final Set<String> LOOKUPS = union(RETURN_WRITTEN_VALUES, KEY_DELETES);

  /** Functions whose argument is an element that they do not store. */
  static final Set<String> ELEMENT_LOOKUPS = words("contains, remove");

  /** Functions that may return whether a set had their argument. */
  static final Set<String> OF_ELEMENT = union(ELEMENT_LOOKUPS, words("add"));

  static final Set<String> STORE_VALUES = union(WRITES, union(INSERTS, words("cas")));
  static final Set<String> STORE_NOTHING = union(DELETES, words("contains, drain, delete-min"));

  /** Updates that grow a value, and may return its size or sum. */
  static final Set<String> ACCUMULATING = words("append, add");

  /** Updates that may return the old or the new value. */
  static final Set<String> MAY_RETURN_STATE =
      union(WRITES, union(KEY_DELETES, words("cas, append")));

  /** Updates that do not normally return a number, unlike add (a sum) or push (a length). */
  static final Set<String> RETURN_NO_NUMBER = union(WRITES, words("enqueue, enq"));

  /** Updates that do not normally return another call's argument. */
  static final Set<String> RETURN_NO_OTHER_ARGUMENT =
      union(RETURN_NO_NUMBER, words("push, add, insert, remove"));

  // Replies and statuses.

  /** Whole replies, in lower case and with spaces for hyphens and underscores. */
  static final Map<String, ReplyKind> REPLIES =
      table(
          Map.entry(ReplyKind.NOTHING, Set.of("")),
          row(ReplyKind.NOTHING, "none, null, nil, <nil>, undefined, err=<nil>"),
          row(
              ReplyKind.YES,
              "ok, true, yes, success, succeeded, done, no error, stored, created, updated,"
                  + " inserted, added, written, committed, applied, accepted, acknowledged,"
                  + " acquired, granted, released, deleted, removed"),
          row(
              ReplyKind.NO,
              "no, fail, failed, failure, busy, refused, rejected, denied, conflict, aborted,"
                  + " not ok, not stored, not applied"),
          row(
              ReplyKind.MISMATCH,
              "false, mismatch, unchanged, not equal, not modified, precondition failed, exists,"
                  + " already exists, already held, already locked"),
          row(
              ReplyKind.ABSENT,
              "not found, key not found, no such key, no key, errnokey, empty, queue is empty,"
                  + " stack is empty"));

  /** Phrases anywhere in a reply that leave its outcome open. */
  static final Set<String> LOST_REPLIES =
      words(
          "timeout, time out, timedout, timed out, deadline exceeded, no response, unknown,"
              + " indeterminate");

  /**
   * Documented error messages, which are never values: Rust's {@code Result}, etcd ({@code
   * rpctypes} and API v2), gRPC, Go contexts, and the key-value labs of MIT 6.824. These are whole
   * messages; the next tables have their beginnings, middles and ends.
   */
  static final Set<String> ERROR_MESSAGES = words("key not found, errnokey");

  static final Set<String> ERROR_BEGINNINGS = Set.of("err(");
  static final Set<String> ERROR_MIDDLES = Set.of("etcdserver: ", "rpc error: code = ");
  static final Set<String> ERROR_ENDS = Set.of("context deadline exceeded");

  /** Replies to an update that may appear in a field other than the value. */
  static final Set<String> ACKNOWLEDGEMENTS = words("ok, true, success");

  /** Entries of a reply map that hold a success flag. */
  static final Set<String> REPLY_FLAGS =
      words("ok, success, succeeded, acknowledged, applied, committed");

  /** Entries of a reply map that hold one of {@link #REPLIES}. */
  static final Set<String> REPLY_STATUSES = words("result, status");

  /** The tags with which a reply states its meaning, as the models expect it. */
  static final Set<String> MEANING_TAGS = words("old, new, existed");

  /** Failures that leave the outcome open. */
  static final Set<String> FAILURES =
      words("error, errored, exception, crash, crashed, unavailable");

  /** Further statuses that leave the outcome open. */
  static final Set<String> IN_DOUBT =
      words("lost, cancelled, canceled, invoke, invoked, pending, started, running");

  /** Flags that may report an outcome if false, but whose names do not say which. */
  static final Set<String> CONFIRMATIONS =
      words("acked, acknowledged, confirmed, committed, done, matched");

  // Values, as programming languages print them.

  /** EDN symbols that mean nil, in lower case. */
  public static final Set<String> NIL_SYMBOLS = words("nil, null, none");

  public static final Set<String> EMPTY_OPTIONALS = words("None, Optional.empty, Nothing");

  /** Wrappers that put a value in parentheses, as in {@code Some(1)}. */
  static final Set<String> PARENTHESIZED = words("Some, Ok, Success");

  /** Wrappers that put a value in square brackets, as in {@code Optional[1]}. */
  static final Set<String> BRACKETED = words("Optional");

  /** Wrappers that precede a value, as in {@code Just 1}. */
  static final Set<String> PREFIXED = words("Just, Right");

  /** In EDN, either kind of bracket may follow these. */
  public static final Set<String> OPTIONAL_WRAPPERS = union(PARENTHESIZED, BRACKETED);

  /** What Go writes for the unused members of a struct. */
  static final List<Object> ZERO_VALUES = List.of("", 0L, false, List.of(), Map.of());

  /** What a dequeue may return for an empty container. */
  static final Set<Object> EMPTY_TAKES = Set.of(false, -1L, List.of(), Set.of(), Map.of());

  private Vocabulary() {}

  private static Set<String> words(String list) {
    return Set.of(list.replace(", ", ",").split(",", -1));
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    Set<String> all = new HashSet<>(some);
    all.addAll(others);
    return Set.copyOf(all);
  }

  private static <T> Map.Entry<T, Set<String>> row(T meaning, String list) {
    return Map.entry(meaning, words(list));
  }

  @SafeVarargs
  private static <T> Map<String, T> table(Map.Entry<T, Set<String>>... rows) {
    Map<String, T> byWord = new HashMap<>();
    for (Map.Entry<T, Set<String>> row : rows) {
      for (String word : row.getValue()) {
        if (byWord.put(word, row.getKey()) != null) {
          throw new AssertionError(word + " has two meanings");
        }
      }
    }
    return Map.copyOf(byWord);
  }
}
