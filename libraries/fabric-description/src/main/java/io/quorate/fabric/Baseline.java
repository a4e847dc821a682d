package io.quorate.fabric;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Entry;
import io.quorate.base.file.Nearest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.BiFunction;

/**
 * Where a fabric's services run: in its switches, or as one of the set-ups to compare them with.
 */
public enum Baseline {
  /** The fabric as it is. */
  SWITCHES,

  /** The same groups on end hosts. Each member is one host link beyond its switch. */
  HOSTS,

  /** One copy of each service on a host of its leader's switch, without a disk. */
  UNREPLICATED,

  /** One copy of each service in its leader's switch, without a disk. */
  UNREPLICATED_SWITCH;

  static final String KEY = "rewritten-as";

  /** As {@code --baseline} has it, such as {@code unreplicated-switch}. */
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * The baseline with this {@link #word}.
   *
   * @throws BadFile if there is none
   */
  public static Baseline named(String word) {
    return named(word, (what, advice) -> BadFile.whole("--baseline", what, advice));
  }

  static Baseline read(Entry given) {
    return named(given.word("a baseline, like hosts").replace(' ', '-'), given::bad);
  }

  private static Baseline named(String word, BiFunction<String, String, BadFile> refusal) {
    List<String> words = Arrays.stream(values()).map(Baseline::word).toList();
    if (!words.contains(word)) {
      throw refusal.apply(
          "unknown baseline " + Entry.quoted(word),
          Nearest.advice(word, words, "the baselines are"));
    }
    return values()[words.indexOf(word)];
  }

  /** True if the members run on end hosts. */
  public boolean isOnHosts() {
    return this == HOSTS || this == UNREPLICATED;
  }

  /** False if each service has only one copy. */
  public boolean isReplicated() {
    return this == SWITCHES || this == HOSTS;
  }

  /**
   * Rewrites a fabric as this baseline ({@code docs/files/fabric-file.md}). A fabric that is this
   * baseline already stays as it is.
   *
   * @throws BadFile with the reason, if the fabric cannot be rewritten
   */
  public Fabric of(Fabric fabric) {
    return fabric.baseline() == this ? fabric : new BaselineRewrite(this, fabric).result();
  }
}
