package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.fabric.Baseline;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.plan.FlowBook;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** {@code --baseline}: runs a set-up to compare the switches with, in place of the fabric. */
final class BaselineOption {

  private static final String NAME = "--baseline";

  @Option(
      names = NAME,
      paramLabel = "WORD",
      description =
          "Where the service runs: switches; hosts, the same Paxos on end hosts; unreplicated, one"
              + " copy on the leader's host; or unreplicated-switch, one copy in the leader's"
              + " switch (docs/files/fabric-file.md). Default: switches.")
  private @Nullable String word;

  Baseline baseline() {
    return word == null ? Baseline.SWITCHES : Baseline.named(word);
  }

  /** Without the option, a fabric that a baseline's run has saved stays as it is. */
  Fabric applyTo(Fabric fabric) {
    if (word == null || baseline() == fabric.baseline()) {
      return fabric;
    }
    Fabric rewritten = baseline().of(fabric);
    var _ = new FlowBook(fabric);
    try {
      var _ = new FlowBook(rewritten);
    } catch (BadFile e) {
      throw BadFile.whole(
          NAME + " " + word,
          "the flows or apps do not fit the moved service hosts",
          String.valueOf(e.getMessage()));
    }
    return rewritten;
  }

  /** The option as it was given. */
  List<String> words() {
    return word == null ? List.of() : List.of(NAME, word);
  }
}
