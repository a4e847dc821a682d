package io.quorate.check.guess;

import io.quorate.check.history.Keyword;
import io.quorate.check.history.Symbol;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Classifies replies by {@link Vocabulary#REPLIES}, in any letter case. */
enum ReplyKind {
  NOTHING,
  YES,
  NO,
  MISMATCH,
  ABSENT,
  INDETERMINATE,
  AMBIGUOUS;

  private static final int LENGTH_MAX = 200;

  static ReplyKind of(@Nullable Object answer) {
    return switch (answer) {
      case null -> NOTHING;
      case Boolean yes -> yes ? YES : MISMATCH;
      case Keyword word -> ofWord(word.name());
      case Symbol word -> ofWord(word.name());
      case String word -> ofWord(word);
      case Map<?, ?> reply -> ofReply(reply);
      default -> AMBIGUOUS;
    };
  }

  private static ReplyKind ofWord(String text) {
    if (text.length() > LENGTH_MAX) {
      return AMBIGUOUS;
    }
    String word = text.strip().toLowerCase(Locale.ROOT).replace('_', ' ').replace('-', ' ');
    boolean stops = word.endsWith(".") || word.endsWith("!");
    ReplyKind kind = Vocabulary.REPLIES.get(stops ? word.substring(0, word.length() - 1) : word);
    if (kind != null) {
      return kind;
    }
    return Spelling.mentionsLostReply(word) ? INDETERMINATE : AMBIGUOUS;
  }

  static boolean denies(@Nullable Object flag) {
    ReplyKind kind = flag instanceof Long n ? of(n != 0) : of(flag);
    return kind == NO || kind == MISMATCH;
  }

  /** A count of 0 in a reply may mean that nothing was changed. */
  private static ReplyKind ofReply(Map<?, ?> reply) {
    boolean yes = false;
    for (Map.Entry<?, ?> part : reply.entrySet()) {
      String name = part.getKey() == null ? "" : ValueTypes.text(part.getKey());
      Object value = part.getValue();
      boolean flag = Vocabulary.REPLY_FLAGS.contains(name);
      ReplyKind kind = flag && value instanceof Long n ? of(n != 0) : of(value);
      if ((flag || Vocabulary.REPLY_STATUSES.contains(name))
          && kind != AMBIGUOUS
          && kind != NOTHING) {
        if (kind != YES) {
          return hasOpenError(reply) ? INDETERMINATE : kind == MISMATCH ? NO : kind;
        }
        yes = true;
      } else if (Long.valueOf(0).equals(value)) {
        return AMBIGUOUS;
      }
    }
    return yes ? YES : AMBIGUOUS;
  }

  private static boolean hasOpenError(Map<?, ?> reply) {
    return reply.entrySet().stream()
        .anyMatch(part ->
            part.getKey() != null
                && StatusFields.isOpenError(ValueTypes.text(part.getKey()), part.getValue()));
  }
}
