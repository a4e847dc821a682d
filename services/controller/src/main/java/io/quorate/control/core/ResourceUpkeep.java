package io.quorate.control.core;

import io.quorate.control.ControlModule;
import io.quorate.control.records.Edit;
import io.quorate.control.records.Index;
import io.quorate.control.resource.ResourceType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What the declarations of resources imply: their indexes, and that parts go with the whole. */
record ResourceUpkeep(List<ResourceType> types) implements ControlModule {

  static ResourceUpkeep of(List<ControlModule> modules) {
    return new ResourceUpkeep(modules.stream().flatMap(m -> m.resources().stream()).toList());
  }

  @Override
  public List<Index> indexes() {
    return types.stream().flatMap(type -> type.indexes().stream()).toList();
  }

  @Override
  public void follow(String key, @Nullable String before, Edit edit) {
    if (edit.get(key) == null) {
      types.forEach(type -> type.deletePartsOf(key, edit));
    }
  }
}
