package io.quorate.check.guess;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the words of {@link Vocabulary} in longer names and texts. */
final class Spelling {
  /** The rest of a compound name, as in {@code node_name}, {@code nodeName} or {@code ttlms}. */
  private static final String COMPOUND = "(?:[_-].*|[A-Z0-9].*|ms|us|ns)?";

  private static final Pattern NEVER_VALUE =
      Pattern.compile(anyOf(Vocabulary.NEVER_VALUES) + COMPOUND + "|.*(?:[_-]id|Id)");
  private static final Pattern NEVER_KEY =
      Pattern.compile("(?i:" + anyOf(Vocabulary.NEVER_KEYS) + ")" + COMPOUND);
  private static final Pattern NAMESPACE =
      Pattern.compile("(?i)" + anyOf(Vocabulary.NAMESPACES) + "(?:[_-]?(?:name|id))?");
  private static final Pattern FUNCTION_MEMBER =
      Pattern.compile("(?i)" + anyOf(Vocabulary.FUNCTION_MEMBERS));
  private static final Pattern REPLY_METADATA =
      Pattern.compile("(?i)" + anyOf(Vocabulary.REPLY_METADATA) + ".*");
  private static final Pattern TIME_FIELD =
      Pattern.compile("(.+?)[_-]?" + anyOf(Vocabulary.TIME_SUFFIXES));
  private static final Pattern ID_FIELD =
      Pattern.compile("(.+?)[_-]?" + anyOf(Vocabulary.ID_SUFFIXES));
  private static final Pattern OK = Pattern.compile("(?i)\\s*:?ok\\s*");
  private static final Pattern ACKNOWLEDGEMENT =
      Pattern.compile("(?i):?" + anyOf(Vocabulary.ACKNOWLEDGEMENTS));
  private static final Pattern LOST_REPLY =
      Pattern.compile(
          "^"
              + anyOf(Vocabulary.ERROR_BEGINNINGS)
              + "|\\b"
              + anyOf(Vocabulary.LOST_REPLIES)
              + "\\b");
  private static final Pattern ERROR_MESSAGE =
      Pattern.compile(
          String.join(
              "|",
              anyOf(Vocabulary.ERROR_MESSAGES),
              anyOf(Vocabulary.ERROR_BEGINNINGS) + ".*",
              ".*\\b" + anyOf(Vocabulary.ERROR_MIDDLES) + ".*",
              ".*" + anyOf(Vocabulary.ERROR_ENDS)),
          Pattern.CASE_INSENSITIVE | Pattern.DOTALL);

  /** Haskell quotes strings, so a lower-case word after Just or Right is ordinary text. */
  private static final Pattern OPTIONAL =
      Pattern.compile(
          String.join(
              "|",
              anyOf(Vocabulary.PARENTHESIZED) + "\\((.*)\\)",
              anyOf(Vocabulary.BRACKETED) + "\\[(.*)]",
              anyOf(Vocabulary.PREFIXED) + " (?!\\p{Ll})(?:\\((.*)\\)|(.*))"),
          Pattern.DOTALL);

  private Spelling() {}

  private static String anyOf(Set<String> words) {
    List<String> quoted = new ArrayList<>();
    for (String word : new TreeSet<>(words)) {
      quoted.add(Pattern.quote(word));
    }
    return "(?:" + String.join("|", quoted) + ")";
  }

  static boolean isNeverValue(String field) {
    return NEVER_VALUE.matcher(field).matches();
  }

  static boolean isNeverKey(String field) {
    return NEVER_KEY.matcher(field).matches();
  }

  static boolean isNamespace(String field) {
    return NAMESPACE.matcher(field).matches();
  }

  static boolean isFunctionMember(String member) {
    return FUNCTION_MEMBER.matcher(member).matches();
  }

  static boolean isReplyMetadata(String member) {
    return REPLY_METADATA.matcher(member).matches();
  }

  /** Only {@code ok} asserts success; synonyms such as {@code return} do not. */
  static boolean isOk(String type) {
    return type.equals("ok") || OK.matcher(type).matches();
  }

  static boolean isAcknowledgement(String reply) {
    return ACKNOWLEDGEMENT.matcher(reply).matches();
  }

  static boolean mentionsLostReply(String reply) {
    return LOST_REPLY.matcher(reply).find();
  }

  static boolean isErrorMessage(String reply) {
    return ERROR_MESSAGE.matcher(reply).matches();
  }

  static String withoutTimeSuffix(String field) {
    return stem(TIME_FIELD.matcher(field), field);
  }

  static String withoutIdSuffix(String field) {
    return stem(ID_FIELD.matcher(field), field);
  }

  private static String stem(Matcher suffixed, String field) {
    return suffixed.matches() ? suffixed.group(1) : field;
  }

  /** Returns the text inside a printed optional such as {@code Some(1)}; otherwise null. */
  static @Nullable String insideOptional(String text) {
    Matcher optional = OPTIONAL.matcher(text);
    if (!optional.matches()) {
      return null;
    }
    String inner = null;
    for (int group = 1; inner == null; group++) {
      inner = optional.group(group);
    }
    return inner;
  }
}
