package io.quorate.fabric.switchapp;

import io.quorate.base.file.Entry;
import io.quorate.fabric.pipeline.App;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** An app's code with its configuration. */
record ConfiguredApp<C extends Record>(App app, SwitchApp<C> code, C config) {

  private static final ClassValue<Boolean> HAS_FACTS_OF =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return Arrays.stream(type.getMethods())
              .anyMatch(each ->
                  each.getName().equals("factsOf") && each.getDeclaringClass() != SwitchApp.class);
        }
      };

  static <C extends Record> ConfiguredApp<C> of(App app, SwitchApp<C> code) {
    C config = AppErrors.guard(app, () -> ConfigReader.read(app, code));
    if (app.terminates() && !code.canTerminate()) {
      throw app.place()
          .bad(
              "%s cannot terminate: a %s passes packets on"
                  .formatted(Entry.quoted(app.name()), code.names().getFirst()),
              app.gotos().isEmpty() ? "add a goto, like \"goto: L2\"" : "write \"terminates: no\"");
    }
    return new ConfiguredApp<>(app, code, config);
  }

  void fill(Table own, SwitchView now, @Nullable BiConsumer<Table, SwitchView> gotos) {
    code.entries(own, now, config);
    if (gotos == null) {
      code.addGotos(own, now, config);
    } else {
      gotos.accept(own, now);
    }
  }

  List<String> wants(SwitchView now) {
    return AppErrors.guard(app, () -> List.copyOf(code.wants(now, config)));
  }

  List<Record> facts(FabricView now) {
    return List.copyOf(code.facts(now, config));
  }

  boolean hasFactsOf() {
    return HAS_FACTS_OF.get(code.getClass());
  }

  List<Record> factsOf(String key, String value) {
    return List.copyOf(code.factsOf(key, value, config));
  }

  Reaction packetIn(Packet packet, SwitchView now) {
    return AppErrors.guard(
        app,
        () -> Objects.requireNonNull(code.packetIn(packet, now, config), "packetIn returned null"));
  }

  Reaction expired(String key, String value, FabricView now) {
    return AppErrors.guard(
        app,
        () ->
            Objects.requireNonNull(code.expired(key, value, now, config), "expired returned null"));
  }
}
