package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Nearest;
import io.quorate.check.txn.KeyOrder;
import io.quorate.check.txn.Level;
import io.quorate.check.txn.Terms;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** Command-line options for transaction, bank and set workloads. */
final class TransactionOptions {

  private @Nullable String levelName;
  private @Nullable String keyOrderName;
  private boolean outsideWriters;
  private @Nullable Long total;
  private boolean overdraft;
  private boolean prompt;

  void declare(CommandSpec spec) {
    spec.addOption(
            DeclaredOptions.value(
                "--level",
                "NAME",
                String.class,
                "Isolation level to check, such as serializable or snapshot-isolation. Default:"
                    + " strict-serializable.",
                given -> levelName = given))
        .addOption(
            DeclaredOptions.value(
                "--key-order",
                "HOW",
                String.class,
                "Guarantee to assume for each key of rw-register, so that more dependencies can"
                    + " be inferred: linearizable, sequential or unknown. Default: unknown.",
                given -> keyOrderName = given))
        .addOption(
            DeclaredOptions.flag(
                "--outside-writers",
                "Assume that clients outside the history may have written to the registers of transactions,"
                    + " or added to the set of set-full.",
                given -> outsideWriters = given))
        .addOption(
            DeclaredOptions.value(
                "--total",
                "N",
                Long.class,
                "Expected sum of a bank's balances. Default: the sum in a read before all transfers.",
                given -> total = given))
        .addOption(
            DeclaredOptions.flag(
                "--overdraft", "Allow negative balances in a bank.", given -> overdraft = given))
        .addOption(
            DeclaredOptions.flag(
                "--prompt",
                "In set-full, require each element in every read that starts after it was added.",
                given -> prompt = given));
  }

  Terms terms() {
    return new Terms(level(), keyOrder(), outsideWriters, total, overdraft, prompt, null, false);
  }

  /** The options that were given, as the user wrote them. */
  List<String> given() {
    List<String> given = new ArrayList<>();
    if (levelName != null) {
      given.add("--level " + levelName);
    }
    if (keyOrderName != null) {
      given.add("--key-order " + keyOrderName);
    }
    if (outsideWriters) {
      given.add("--outside-writers");
    }
    if (total != null) {
      given.add("--total " + total);
    }
    if (overdraft) {
      given.add("--overdraft");
    }
    if (prompt) {
      given.add("--prompt");
    }
    return given;
  }

  private Level level() {
    if (levelName == null) {
      return Level.STRICT_SERIALIZABLE;
    }
    Level level = Level.named(levelName);
    if (level == null) {
      throw BadFile.whole(
          "--level " + levelName,
          "no such level",
          Nearest.advice(levelName, Level.names(), "choose one of"));
    }
    return level;
  }

  private KeyOrder keyOrder() {
    if (keyOrderName == null) {
      return KeyOrder.UNKNOWN;
    }
    return Stream.of(KeyOrder.values())
        .filter(order -> order.name().toLowerCase(Locale.ROOT).equals(keyOrderName))
        .findFirst()
        .orElseThrow(() ->
            BadFile.whole(
                "--key-order " + keyOrderName,
                "no such order",
                "write linearizable, sequential or unknown"));
  }
}
