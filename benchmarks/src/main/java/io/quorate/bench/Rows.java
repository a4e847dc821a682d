package io.quorate.bench;

import java.util.List;

/** The option {@code --rows} of {@code benchmarks/run}. */
public final class Rows {

  private Rows() {}

  /** Reads {@code all}, or known names with commas between them. Any other ends the program. */
  public static List<String> chosen(String option, List<String> known) {
    List<String> rows = option.equals("all") ? known : List.of(option.split(",", -1));
    if (!known.containsAll(rows)) {
      System.err.println("benchmarks/run: --rows takes some of " + String.join(",", known));
      System.exit(2);
    }
    return rows;
  }
}
