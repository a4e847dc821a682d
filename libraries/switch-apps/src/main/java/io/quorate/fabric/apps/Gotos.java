package io.quorate.fabric.apps;

import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.switchapp.FabricView;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The order of a pipeline's apps, for those that depend on another's work. */
final class Gotos {

  private Gotos() {}

  static List<App> appsCalled(FabricView now, String kind) {
    return now.fabric().apps().apps().stream().filter(app -> app.isCalled(kind)).toList();
  }

  /** The app of this table, and all apps that a packet can reach from it by gotos. */
  static List<App> after(FabricView now, int table) {
    List<App> reached = new ArrayList<>();
    Set<String> targets = new TreeSet<>();
    for (App app : now.fabric().apps().apps()) {
      if (app.table() == table || targets.contains(app.name())) {
        reached.add(app);
        targets.addAll(app.gotos());
      }
    }
    return reached;
  }
}
