package io.quorate.ovs.switchprocess;

import io.quorate.base.disk.FileTrees;
import io.quorate.base.disk.UncheckedIo;
import io.quorate.base.json.JsonObject;
import io.quorate.fabric.plan.Participants;
import io.quorate.ovs.topology.Deployment;
import io.quorate.ovs.topology.RunFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Stores the participants of each group after a membership change. All switches' flows follow it.
 */
public final class ParticipantsFile {

  /** Id of the group; files of earlier versions have none. */
  private static final String GROUP = "group";

  private ParticipantsFile() {}

  /** Ignores entries of groups that have been rebuilt since. */
  static List<Participants> read(Deployment live, List<Participants> initial) {
    return SettingsFile.read(
        RunFile.PARTICIPANTS.in(live.runDirectory()),
        initial,
        fields -> {
          List<JsonObject> groups = fields.objects("groups");
          return IntStream.range(0, initial.size())
              .mapToObj(serviceIndex ->
                  isOf(groups.get(serviceIndex), live, serviceIndex)
                      ? participants(groups.get(serviceIndex))
                      : initial.get(serviceIndex))
              .toList();
        });
  }

  private static boolean isOf(JsonObject group, Deployment live, int serviceIndex) {
    return !group.has(GROUP) || group.number(GROUP) == id(live, serviceIndex);
  }

  private static int id(Deployment live, int serviceIndex) {
    return live.fabric().services().get(serviceIndex).group().id();
  }

  private static Participants participants(JsonObject group) {
    return new Participants(group.texts("members"), group.texts("learners"));
  }

  public static void write(Deployment live, List<Participants> all) {
    List<Map<String, Object>> groups = new ArrayList<>();
    for (Participants each : all) {
      groups.add(
          Map.of(
              GROUP,
              (long) id(live, groups.size()),
              "members",
              each.members(),
              "learners",
              each.learners()));
    }
    Path file = RunFile.PARTICIPANTS.in(live.runDirectory());
    SettingsFile.write(file, Map.of("groups", groups));
    List.of(file, live.runDirectory()).forEach(each -> UncheckedIo.run(() -> FileTrees.sync(each)));
  }
}
