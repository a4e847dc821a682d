package io.quorate.ovs.mininet;

import io.quorate.base.file.BadFile;
import io.quorate.base.file.TextFile;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.FabricSetting;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * {@code attach --set}: the keys of a fabric file that need no other network.
 *
 * @param texts each like {@code KEY=VALUE}
 */
public record AttachedSettings(List<String> texts) {

  private static final String MEMBERS = "paxos.members";
  private static final String LEADER = "paxos.leader";
  private static final String DURABILITY = "paxos.durability";

  /** These keys decide the roles, before a fabric file exists. */
  private static final List<String> CHOICES = List.of(MEMBERS, LEADER, DURABILITY);

  private static final String OTHERS =
      "cost(\\.\\w+)?|service\\.(class|model|agree)|paxos\\.(?!members|leader|durability|standby|learners|group|service|backup).+";

  /** Stands in for the network, so that a mistake is found before Mininet is touched. */
  private static final TextFile ANY_GROUP =
      new TextFile(
          "--set",
          """
          fabric: any
          switches: [a, b, c, d, e]
          hosts: [{client: x, on: a}, {service-hosts: [h1, h2, h3, h4, h5, h6, h7, h8, h9], on: a}]
          links: [{between: [a, b]}, {between: [a, c]}, {between: [a, d]}, {between: [a, e]}]
          paxos: {members: [a, b, c, d, e]}
          """);

  /** The settings that edit the fabric's file. */
  public List<FabricSetting> ofFile() {
    List<FabricSetting> edits = all().filter(each -> !CHOICES.contains(each.key())).toList();
    for (FabricSetting each : edits) {
      if (!each.key().matches(OTHERS)) {
        throw BadFile.whole(
            each.toString(),
            "cannot be changed in Mininet",
            "set a key like paxos.batch, paxos.leader or cost.member");
      }
    }
    var _ = FabricSetting.read(ANY_GROUP, edits);
    return edits;
  }

  /** A fabric that has the protocol and the service of these settings. */
  public Fabric sample() {
    return FabricSetting.read(ANY_GROUP, ofFile());
  }

  /** A list of members replaces {@code --switches}, and a number keeps the first of them. */
  public List<String> members(List<String> switches) {
    String value = last(MEMBERS).orElse("");
    if (!value.matches("\\d{1,9}")) {
      return value.isEmpty()
          ? switches
          : Stream.of(value.split("[\\[\\],\\s]+")).filter(each -> !each.isEmpty()).toList();
    }
    int count = Integer.parseInt(value);
    if (count < 1 || count > switches.size()) {
      throw BadFile.whole(
          MEMBERS + "=" + value,
          "takes the first of the --switches, which names " + switches.size(),
          "write at least 1, and name enough switches");
    }
    return switches.subList(0, count);
  }

  public String leader(String otherwise) {
    return last(LEADER).orElse(otherwise);
  }

  public boolean isDurable(boolean otherwise) {
    String value = last(DURABILITY).orElse(otherwise ? "durable" : "volatile");
    if (!value.matches("durable|volatile")) {
      throw BadFile.whole(DURABILITY + "=" + value, "is unknown", "write durable, or volatile");
    }
    return value.equals("durable");
  }

  private Optional<String> last(String key) {
    return all()
        .filter(each -> each.key().equals(key))
        .map(FabricSetting::value)
        .reduce((_, b) -> b);
  }

  private Stream<FabricSetting> all() {
    return texts.stream().map(FabricSetting::parse);
  }
}
