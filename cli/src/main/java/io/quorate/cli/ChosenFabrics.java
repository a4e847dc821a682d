package io.quorate.cli;

import io.quorate.fabric.file.BadFile;
import io.quorate.operations.data.DataFolder;
import io.quorate.operations.machine.JoinedFabric;
import io.quorate.operations.service.LiveFabrics;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments by which {@code live stop} and {@code live down} choose their fabrics. */
final class ChosenFabrics {

  @Parameters(
      arity = "0..*",
      paramLabel = "NAME",
      description = "Names of fabrics. Default: all, unless --data is given.")
  private List<String> names = List.of();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Select the running or stopped fabric whose data is in this folder. Default:" + " none.")
  private @Nullable Path data;

  /** The given names, or all names if the user has chosen nothing. */
  List<String> names() {
    if (!names.isEmpty() || data != null) {
      return names;
    }
    return Stream.concat(LiveFabrics.running().stream(), JoinedFabric.names().stream())
        .distinct()
        .toList();
  }

  /** The folder of {@code --data}, which must hold a fabric. */
  Optional<DataFolder> folder() {
    Optional<DataFolder> folder = Optional.ofNullable(data).map(DataFolder::named);
    if (folder.isPresent() && !folder.get().isOurs()) {
      throw BadFile.whole(
          "--data " + data,
          "holds no fabric that this user can see",
          "give the folder that you passed to `live up`, and run as root");
    }
    return folder;
  }
}
