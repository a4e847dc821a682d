package io.quorate.store.flags;

import java.math.BigDecimal;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/** Where the values in etcd's file, which is YAML 1.1 read into Go's types, differ from flags. */
final class FileValues {

  /** Templates write large numbers as floating point, such as {@code 8.589934592e+09}. */
  private static final Pattern NUMBER =
      Pattern.compile("[-+]?\\d[\\d_]{0,30}(\\.\\d{0,30})?([eE]\\+?\\d{1,2})?");

  private static final String DURATION = "watch-progress-notify-interval";

  private static final Set<String> NUMBERS =
      Set.of(
          DURATION,
          "election-timeout",
          "quota-backend-bytes",
          "max-request-bytes",
          "max-txn-ops",
          "max-concurrent-streams",
          "bcrypt-cost",
          "auth-token-ttl");

  private FileValues() {}

  /** The text that means the same as a flag; empty for none. */
  static String asFlag(String name, String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    if (lower.equals("null") || lower.equals("~")) {
      return "";
    }
    if (KnownFlags.isSwitch(name)) {
      return switch (lower) {
        case "yes", "y", "on" -> "true";
        case "no", "n", "off" -> "false";
        default -> text;
      };
    }
    if (!NUMBERS.contains(name) || !NUMBER.matcher(text).matches()) {
      return text;
    }
    String number = new BigDecimal(text.replace("_", "")).stripTrailingZeros().toPlainString();
    return name.equals(DURATION) && !number.equals("0") ? number + "ns" : number;
  }
}
