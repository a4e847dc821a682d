package io.quorate.cli;

import io.quorate.base.disk.FileErrors;
import io.quorate.base.file.BadFile;
import io.quorate.node.Backup;
import io.quorate.node.DataDirectory;
import io.quorate.node.GroupOnDisk;
import io.quorate.node.NewGroup;
import io.quorate.node.NodeConfig;
import io.quorate.store.StoreConfig;
import io.quorate.store.transfer.SavedSnapshot;
import io.quorate.store.transfer.StoreContents;
import io.quorate.trunk.config.ConfigException;
import io.quorate.trunk.config.ConfigValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code quorate node}: an operator's tools for nodes. */
@Command(
    name = "node",
    description = {
      "Works on a node's data directory, and asks the node if one runs there. Run it as the node's"
          + " user (docs/built-on/operations.md)."
    },
    footer = {
      "  ./quorate node status data-1",
      "  ./quorate node backup data-1 map.backup",
      "  ./quorate node restore map.backup a.yaml b.yaml c.yaml"
    })
final class NodeVerb implements Runnable {

  private static final String DIRECTORY = "A data directory, or the node's YAML file.";
  private static final String GROUP = "The group. Default: the only one.";

  @Spec private CommandSpec spec = CommandSpec.create();

  static CommandLine commandLine(Console console) {
    return new CommandLine(new NodeVerb())
        .addSubcommand(new Status(console))
        .addSubcommand(new BackUp(console))
        .addSubcommand(new Restore(console))
        .addSubcommand(new Recover(console))
        .addSubcommand(new Inspect(console));
  }

  @Override
  public void run() {
    throw new ParameterException(
        spec.commandLine(),
        "no command given; the commands are status, backup, restore, recover, inspect");
  }

  private static boolean isNodeFile(Path path) {
    return path.toString().matches("(?is).*\\.ya?ml") && !Files.isDirectory(path);
  }

  private static DataDirectory directory(Path path) {
    return DataDirectory.of(isNodeFile(path) ? nodeOf(path).data() : path);
  }

  /** A store's file is a node's with more keys. */
  private static NodeConfig nodeOf(Path file) {
    List<String> keys = Stream.concat(NodeConfig.KEYS.stream(), StoreConfig.KEYS.stream()).toList();
    return NodeConfig.from(ConfigValue.read(file).allowKeys(keys));
  }

  private static String group(Path path, @Nullable String named) {
    if (named != null) {
      return named;
    }
    List<String> groups = directory(path).groups();
    if (groups.size() != 1) {
      throw BadFile.whole(
          path.toString(),
          groups.isEmpty() ? "it has no group" : "it has the groups " + groups,
          groups.isEmpty() ? "use another node" : "choose one with --group");
    }
    return groups.getFirst();
  }

  private static <T> T fromBackup(Path file, boolean mayBePadded, Function<InputStream, T> reader) {
    try (InputStream in = mayBePadded ? SavedSnapshot.open(file) : Files.newInputStream(file)) {
      return reader.apply(in);
    } catch (IOException e) {
      throw BadFile.whole(file.toString(), FileErrors.of(file, e), "check the path");
    } catch (UncheckedIOException e) {
      throw BadFile.whole(
          file.toString(), String.valueOf(e.getMessage()), "correct that, or use another backup");
    }
  }

  abstract static class Subcommand implements Callable<Integer> {
    final Console console;

    @Option(names = "--json", description = "Print one JSON object.")
    private boolean json;

    Subcommand(Console console) {
      this.console = console;
    }

    abstract NodeReport report();

    void print(NodeReport report) {
      console.out().print(report, json);
    }

    @Override
    public Integer call() {
      try {
        NodeReport report = report();
        print(report);
        return report.hasProblem() ? ExitCode.VIOLATION : ExitCode.FINE;
      } catch (ConfigException | IllegalArgumentException e) {
        console.complain(String.valueOf(e.getMessage()));
        return ExitCode.BAD_INPUT;
      }
    }
  }

  @Command(
      name = "status",
      header = "Show each group of a node: its leader, slots, sizes, members and problem.",
      description =
          "If no node answers, shows what the files hold. Exits with 1 if a group has a problem.",
      footer = "  ./quorate node status data-1 --json")
  static final class Status extends Subcommand {
    @Parameters(paramLabel = "DIRECTORY", description = DIRECTORY)
    private Path path = Path.of("");

    Status(Console console) {
      super(console);
    }

    @Override
    NodeReport report() {
      DataDirectory directory = directory(path);
      int node = directory.node();
      return directory
          .status()
          .map(groups -> NodeReport.running(node, groups))
          .orElseGet(() -> NodeReport.notRunning(node, directory.inspect()));
    }
  }

  @Command(
      name = "backup",
      header = "Write a backup of a group.",
      description =
          "The backup of a running node needs a majority, and includes every write that was"
              + " answered before. A stopped node may lack writes that other members have, so"
              + " its backup needs --accept-loss, unless it is the only voter.",
      footer = "  ./quorate node backup data-1 map.backup --group map")
  static final class BackUp extends Subcommand {
    @Parameters(index = "0", paramLabel = "DIRECTORY", description = DIRECTORY)
    private Path path = Path.of("");

    @Parameters(index = "1", paramLabel = "BACKUP", description = "The file to write.")
    private Path file = Path.of("");

    @Option(names = "--group", paramLabel = "NAME", description = GROUP)
    private @Nullable String group;

    @Option(
        names = "--accept-loss",
        description = "Back up a stopped node, without the writes that only other members have.")
    private boolean acceptLoss;

    BackUp(Console console) {
      super(console);
    }

    @Override
    NodeReport report() {
      DataDirectory directory = directory(path);
      boolean isRunning = directory.status().isPresent();
      String name = group(path, group);
      if (!isRunning
          && !acceptLoss
          && directory.inspect().stream()
              .filter(each -> each.name().equals(name) && each.problem().isEmpty())
              .anyMatch(each -> !each.voters().equals(List.of(directory.node())))) {
        throw BadFile.whole(
            path.toString(),
            "no node is running here, and other members may have later writes",
            "back up a running member, or add --accept-loss");
      }
      return NodeReport.verified(directory.backup(name, file)).put("running", isRunning);
    }
  }

  @Command(
      name = "restore",
      header = "Create a new group from a backup, in the data directories of its founders.",
      description =
          "The nodes must be stopped, and must not have the group. Begin with the founder"
              + " that has the lowest id. That restore prints a token, which the founders on"
              + " other machines need.",
      footer = {
        "  ./quorate node restore map.backup a.yaml",
        "  ./quorate node restore map.backup b.yaml --token 1a2b3c4d-5e6f7a8b"
      })
  static final class Restore extends Subcommand {
    @Parameters(index = "0", paramLabel = "BACKUP", description = "The backup.")
    private Path file = Path.of("");

    @Parameters(
        index = "1..*",
        arity = "1..*",
        paramLabel = "FILE",
        description = "The YAML files of founders.")
    private List<Path> nodeFiles = List.of();

    @Option(
        names = "--token",
        paramLabel = "TOKEN",
        description = "The token that the first founder's restore printed.")
    private @Nullable String token;

    Restore(Console console) {
      super(console);
    }

    @Override
    NodeReport report() {
      return Files.isRegularFile(file) ? restore(file) : fromBackup(file, false, this::restoreCopy);
    }

    /** A pipe can be read only once. */
    private NodeReport restoreCopy(InputStream in) {
      try {
        Path copy = Files.createTempFile("quorate-", ".backup");
        try (OutputStream out = Files.newOutputStream(copy)) {
          in.transferTo(out);
          return restore(copy);
        } finally {
          Files.delete(copy);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e.getMessage(), e);
      }
    }

    private NodeReport restore(Path backup) {
      if (StoreContents.isStore(backup)) {
        throw BadFile.whole(
            file.toString(),
            "it is the backup of a store, whose revisions would be used again",
            "use `quorate store restore`");
      }
      List<NodeConfig> nodes = nodeFiles.stream().map(NodeConfig::read).toList();
      String given = token;
      NewGroup group =
          fromBackup(
              backup,
              false,
              in -> given == null ? Backup.restore(in, nodes) : Backup.restore(in, nodes, given));
      return NodeReport.restored(group, nodes.stream().map(NodeConfig::id).toList(), given == null);
    }
  }

  @Command(
      name = "recover",
      header = "After a lost quorum, make a stopped member the only member of a new group.",
      description =
          "Writes that this member has not stored are lost, even if they were answered."
              + " Without --accept-loss, the command shows what the member has stored, and"
              + " changes nothing.",
      footer = "  ./quorate node recover data-1 --accept-loss")
  static final class Recover extends Subcommand {
    @Parameters(paramLabel = "DIRECTORY", description = DIRECTORY)
    private Path path = Path.of("");

    @Option(names = "--group", paramLabel = "NAME", description = GROUP)
    private @Nullable String group;

    @Option(
        names = "--accept-loss",
        description = "Recover, permanently losing the writes that only other members had.")
    private boolean acceptLoss;

    Recover(Console console) {
      super(console);
    }

    @Override
    NodeReport report() {
      DataDirectory directory = directory(path);
      String name = group(path, group);
      if (StoreContents.isStore(directory, name)) {
        throw BadFile.whole(
            path.toString(),
            "it is a member of a store, whose revisions would be used again",
            "write a backup with `quorate node backup --accept-loss`, and give that to `quorate store restore`");
      }
      if (acceptLoss) {
        return NodeReport.recovered(directory.recover(name));
      }
      List<GroupOnDisk> groups = directory.inspect();
      print(NodeReport.stored(directory.node(), groups));
      throw BadFile.whole(
          path.toString(),
          "nothing was changed",
          "add --accept-loss to recover %s and lose the writes that only other members have"
              .formatted(name));
    }
  }

  @Command(
      name = "inspect",
      header = "Check the files of a data directory or a backup, and show what they hold.",
      description = "Changes nothing. Exits with 1 if a group cannot be read.",
      footer = {"  ./quorate node inspect data-1", "  ./quorate node inspect map.backup"})
  static final class Inspect extends Subcommand {
    @Parameters(
        paramLabel = "PATH",
        description = "A data directory, a node's YAML file, or a backup.")
    private Path path = Path.of("");

    Inspect(Console console) {
      super(console);
    }

    @Override
    NodeReport report() {
      if (!Files.isDirectory(path) && !isNodeFile(path)) {
        return NodeReport.verified(fromBackup(path, true, Backup::verify));
      }
      DataDirectory directory = directory(path);
      return NodeReport.stored(directory.node(), directory.inspect());
    }
  }
}
