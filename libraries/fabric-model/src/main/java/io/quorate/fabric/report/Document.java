package io.quorate.fabric.report;

/** What a command prints: as text for people, or with {@code --json} for scripts. */
public interface Document {
  /** Each line ends with a newline. */
  String text();

  /** One value, followed by a newline. */
  String json();
}
