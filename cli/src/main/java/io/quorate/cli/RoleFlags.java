package io.quorate.cli;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.Units;
import io.quorate.ovs.mininet.RoleOptions;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options by which {@code attach} and {@code import} give a network its roles. */
final class RoleFlags {

  private static final long ELECTION_NS_MIN = 10_000_000;
  private static final long ELECTION_NS_MAX = 10_000_000_000L;

  @Option(
      names = "--switches",
      split = ",",
      paramLabel = "S",
      description =
          "Switches that run a replica, separated by commas. Default: all switches if there"
              + " are at most five, otherwise three switches that have hosts.")
  private List<String> switches = List.of();

  @Option(
      names = "--standby",
      split = ",",
      paramLabel = "S",
      description = "Switches whose replicas wait until a fault file adds them to the group.")
  private List<String> standby = List.of();

  @Option(
      names = "--leader",
      paramLabel = "S",
      description = "The switch of the initial leader. Default: the first.")
  private String leader = "";

  @Option(
      names = "--ingress",
      split = ",",
      paramLabel = "S",
      description = "Further switches, without a replica, to which clients are connected.")
  private List<String> ingress = List.of();

  @Option(
      names = "--clients",
      split = ",",
      paramLabel = "H",
      description =
          "Hosts that may send requests. Default: those of the --ingress switches, or else the"
              + " first host.")
  private List<String> clients = List.of();

  @Option(
      names = "--hosts",
      split = ",",
      paramLabel = "H",
      description =
          "Hosts that run the service. Default: the other hosts on the replicas' switches.")
  private List<String> hosts = List.of();

  @Option(
      names = "--election-timeout",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description =
          "How long the leader must be silent before an election starts. Default: ten round"
              + " trips between the replicas, at least 200ms.")
  private @Nullable Long electionNs;

  RoleOptions options() {
    return new RoleOptions(
        bare(switches), bare(standby), bare(ingress), leader, bare(clients), bare(hosts));
  }

  /** A name with a comma stands in double quotes. */
  private static List<String> bare(List<String> names) {
    return names.stream().map(each -> each.strip().replaceFirst("^\"(.*)\"$", "$1")).toList();
  }

  /** 0 if it is to follow from the links. */
  long electionNs() {
    if (electionNs != null && (electionNs < ELECTION_NS_MIN || electionNs > ELECTION_NS_MAX)) {
      throw BadFile.whole(
          "--election-timeout " + Units.time(electionNs),
          "is out of range",
          "write " + Units.time(ELECTION_NS_MIN) + " to " + Units.time(ELECTION_NS_MAX));
    }
    return Objects.requireNonNullElse(electionNs, 0L);
  }
}
