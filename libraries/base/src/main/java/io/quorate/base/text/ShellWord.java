package io.quorate.base.text;

/** Quotes text in a command that users may paste into a shell. */
public final class ShellWord {
  private ShellWord() {}

  /** Returns the text as one word, in quotes if it needs them. */
  public static String of(String text) {
    return text.matches("[\\w./:=,@%+-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
