package io.quorate.fabric.switchapp;

import io.quorate.fabric.flow.Action;
import java.util.ArrayList;
import java.util.List;

/** Internal: some actions in their order, from which a {@link TypedTable}'s entries are joined. */
public record Actions(List<Action> list) {
  /** An entry with only these drops its packets. */
  public static final Actions NONE = new Actions(List.of());

  public static Actions of(Action action) {
    return new Actions(List.of(action));
  }

  public static Actions all(Actions... parts) {
    return all(List.of(parts));
  }

  public static Actions all(List<Actions> parts) {
    List<Action> joined = new ArrayList<>();
    for (Actions part : parts) {
      joined.addAll(part.list);
    }
    return new Actions(List.copyOf(joined));
  }
}
