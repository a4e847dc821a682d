package io.quorate.check.guess;

import io.quorate.check.history.Edn;
import io.quorate.check.history.Keyword;
import io.quorate.check.history.MalformedHistory;
import io.quorate.check.history.Outcome;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Derives an operation's outcome from its success flag, status and error fields. */
final class StatusFields {

  private static final int HTTP_OK = 200;
  private static final int HTTP_REDIRECTION = 300;
  private static final int HTTP_REFUSED = 400;
  private static final long HTTP_ABSENT = 404;
  private static final int HTTP_TIMEOUT = 408;
  private static final long HTTP_PRECONDITION_FAILED = 412;
  private static final int HTTP_ERROR = 500;
  private static final int HTTP_LAST = 599;

  private StatusFields() {}

  /** Throws {@link MalformedHistory} if the status is unknown or sits in an unknown field. */
  static Outcome of(RawEvent raw, String file) {
    if (raw.status == null && raw.success == null && raw.error == null) {
      requireNone(raw.unknown, raw.line, file);
    }
    Outcome byStatus = ofStatus(raw.status);
    if (byStatus == null) {
      throw new MalformedHistory(
          file,
          raw.line,
          String.format(
              "an operation with the status %s, whose meaning is unknown; write"
                  + " ok, fail or info",
              Edn.print(raw.status)));
    }
    if (isIndeterminate(raw)) {
      return Outcome.INFO;
    }
    return ReplyKind.denies(raw.success) || !isNone(raw.error) ? Outcome.FAIL : byStatus;
  }

  /**
   * Whether the status or the error leaves the outcome open. This overrides a false success or
   * found flag, because clients also leave those false when they get no reply.
   */
  static boolean isIndeterminate(RawEvent raw) {
    Outcome byStatus = ofStatus(raw.status);
    return isNone(raw.error)
        ? byStatus == Outcome.INFO
        : byStatus != Outcome.FAIL && !isRejection(raw.error);
  }

  /**
   * Whether a cas or a lock operation ran and found its condition false. A false success flag says
   * so only if neither the error nor the status gives another reason, such as a busy server.
   */
  static boolean isMismatch(RawEvent raw, String f) {
    return Vocabulary.CONDITIONALS.contains(f)
        && ReplyKind.denies(raw.success)
        && !isIndeterminate(raw)
        && (namesMismatch(raw.error)
            || (isNone(raw.error)
                && (ofStatus(raw.status) == Outcome.OK || namesMismatch(raw.status))));
  }

  private static boolean namesMismatch(@Nullable Object reason) {
    ReplyKind kind = ReplyKind.of(reason);
    return (kind == ReplyKind.MISMATCH && !isNone(reason))
        || kind == ReplyKind.ABSENT
        || Long.valueOf(HTTP_PRECONDITION_FAILED).equals(reason);
  }

  private static boolean isRejection(@Nullable Object error) {
    ReplyKind kind = ReplyKind.of(error);
    return kind == ReplyKind.NO || kind == ReplyKind.MISMATCH || kind == ReplyKind.ABSENT;
  }

  /**
   * Whether this is a flag such as {@code timeout} or {@code failed}; if set, it names an error.
   */
  static boolean isErrorFlag(String name, @Nullable Object content) {
    return content instanceof Boolean && isFailure(name);
  }

  /** Whether an entry of a reply is an error, or a flag for one, that leaves the outcome open. */
  static boolean isOpenError(String name, @Nullable Object content) {
    EventField field = EventField.named(name);
    if (field == EventField.ERROR || field == EventField.CAUSE) {
      return !isNone(content) && !isRejection(content);
    }
    return Boolean.TRUE.equals(content) && isFailure(name) && !isRejection(name);
  }

  private static void requireNone(List<RawEvent.Unknown> fields, long line, String file) {
    for (RawEvent.Unknown field : fields) {
      String meaning = possibleMeaning(field);
      if (meaning != null) {
        throw new MalformedHistory(
            file,
            line,
            String.format(
                "an operation with an unknown field %s set to %s; if that is its outcome, pass"
                    + " --field %s, and otherwise --field %s",
                Edn.print(field.name()),
                Edn.print(field.content()),
                FieldRules.rule(field.name(), meaning),
                FieldRules.rule(field.name(), "none")));
      }
    }
  }

  /** Returns the field that this one would be if it reports a failure, or null if it cannot. */
  private static @Nullable String possibleMeaning(RawEvent.Unknown field) {
    if (!(field.content() instanceof Boolean flag)) {
      return isFailure(field.content()) ? "status" : null;
    }
    String name = field.name().toLowerCase(Locale.ROOT);
    if (flag) {
      return Vocabulary.IN_DOUBT.contains(name) ? "error" : null;
    }
    return Vocabulary.CONFIRMATIONS.contains(name) ? "success" : null;
  }

  /** Rejects an {@code ok} event whose error field reports a failure. */
  static void requireOk(RawEvent raw, String f, String file) {
    boolean hasRead = Functions.returnsValue(f) && raw.value != null;
    if (!hasRead && isFailure(raw.error)) {
      throw new MalformedHistory(
          file,
          raw.line,
          String.format(
              "an operation that ended with ok and the error %s; write fail or info, or leave the"
                  + " error out",
              Edn.print(raw.error)));
    }
  }

  /** Whether the word can only report a failure or a timeout. */
  static boolean isFailure(@Nullable Object word) {
    if (!(word instanceof String || word instanceof Keyword)) {
      return false;
    }
    ReplyKind kind = ReplyKind.of(word);
    String text = EventSink.word(word).strip().toLowerCase(Locale.ROOT);
    return kind == ReplyKind.INDETERMINATE
        || (kind == ReplyKind.NO && !text.equals("no"))
        || Vocabulary.FAILURES.contains(text);
  }

  /** A false found flag counts only if the read succeeded: clients also leave it so on failure. */
  static boolean isNotFound(RawEvent raw) {
    return (raw.foundNothing() && !reportsFailure(raw))
        || ReplyKind.of(raw.error) == ReplyKind.ABSENT
        || ReplyKind.of(raw.status) == ReplyKind.ABSENT
        || Long.valueOf(HTTP_ABSENT).equals(raw.status);
  }

  private static boolean reportsFailure(RawEvent raw) {
    return isIndeterminate(raw)
        || !isNone(raw.error)
        || ofStatus(raw.status) == Outcome.FAIL
        || ReplyKind.denies(raw.success);
  }

  static boolean isNone(@Nullable Object error) {
    ReplyKind kind = ReplyKind.of(error);
    return kind == ReplyKind.NOTHING
        || (kind == ReplyKind.YES && !Boolean.TRUE.equals(error))
        || Boolean.FALSE.equals(error)
        || Long.valueOf(0).equals(error);
  }

  /** Returns null for an unrecognised status. */
  static @Nullable Outcome ofStatus(@Nullable Object status) {
    if (status instanceof Long code) {
      return ofCode(code);
    }
    String word = status == null ? "" : EventSink.word(status).strip().toLowerCase(Locale.ROOT);
    if (word.equals("info")
        || Vocabulary.FAILURES.contains(word)
        || Vocabulary.IN_DOUBT.contains(word)) {
      return Outcome.INFO;
    }
    return switch (ReplyKind.of(status)) {
      case NOTHING, YES -> Outcome.OK;
      case NO, MISMATCH, ABSENT -> Outcome.FAIL;
      case INDETERMINATE -> Outcome.INFO;
      case AMBIGUOUS -> null;
    };
  }

  /** Interprets an HTTP status code, or 0 for success. */
  private static @Nullable Outcome ofCode(long code) {
    if (code == 0 || (code >= HTTP_OK && code < HTTP_REDIRECTION)) {
      return Outcome.OK;
    }
    if (code < HTTP_REFUSED || code > HTTP_LAST) {
      return null;
    }
    return code == HTTP_TIMEOUT || code >= HTTP_ERROR ? Outcome.INFO : Outcome.FAIL;
  }
}
