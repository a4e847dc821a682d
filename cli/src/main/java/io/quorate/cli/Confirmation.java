package io.quorate.cli;

import java.util.Optional;
import picocli.CommandLine.Option;

/** Asks on a terminal before a command that loses data. Scripts are not asked. */
final class Confirmation {
  @Option(names = "--yes", description = "Do not ask on a terminal.")
  private boolean isGiven;

  /** False only if a person was asked, and has not agreed. */
  boolean allows(Console console, String question) {
    return Optional.ofNullable(System.console())
        .filter(each -> !isGiven && console.rewrites() && each.isTerminal())
        .map(each -> String.valueOf(each.readLine("%s? [y/N] ", question)).matches("(?i)y(es)?"))
        .orElse(true);
  }
}
