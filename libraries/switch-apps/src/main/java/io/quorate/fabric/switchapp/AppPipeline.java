package io.quorate.fabric.switchapp;

import io.quorate.base.file.Entry;
import io.quorate.fabric.pipeline.App;
import io.quorate.fabric.pipeline.PipelineDesign;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The apps of a pipeline, loaded and configured, and the registers given to them. */
public final class AppPipeline {

  /** Registers are given from reg15 down; reg0 belongs to Paxos ordering, if that runs. */
  private static final int REGISTER_MAX = 15;

  private record RegisterName(String app, String name) {}

  private static final RegisterName SHARED = new RegisterName("", Snapshot.SHARED_REGISTER);

  private final Map<String, ConfiguredApp<?>> apps = new LinkedHashMap<>();
  private final Map<String, BiConsumer<Table, SwitchView>> gotos;
  private final Map<RegisterName, Register> registers = new LinkedHashMap<>();

  /**
   * Reads the configuration of each app; throws {@code BadFile} if one is wrong.
   *
   * @param gotos replacements for {@link SwitchApp#addGotos}, by app name
   */
  public AppPipeline(
      PipelineDesign design,
      Function<App, SwitchApp<?>> code,
      Map<String, BiConsumer<Table, SwitchView>> gotos) {
    design.apps().forEach(app -> apps.put(app.name(), ConfiguredApp.of(app, code.apply(app))));
    apps.replaceAll((_, each) -> withImpliedLookups(each));
    gotos.keySet().forEach(this::named);
    this.gotos = new LinkedHashMap<>(gotos);
  }

  private <C extends Record> ConfiguredApp<C> withImpliedLookups(ConfiguredApp<C> of) {
    Stream<String> implied =
        apps().stream()
            .filter(other -> of.code().impliedLookups().stream().anyMatch(other::isCalled))
            .map(App::name);
    List<String> lookups = Stream.concat(of.app().lookups().stream(), implied).distinct().toList();
    return new ConfiguredApp<>(of.app().withLookups(lookups), of.code(), of.config());
  }

  <C extends Record> List<C> configs(Class<C> type) {
    return apps.values().stream()
        .map(ConfiguredApp::config)
        .filter(type::isInstance)
        .map(type::cast)
        .toList();
  }

  /** In table order. */
  public List<App> apps() {
    return apps.values().stream().map(ConfiguredApp::app).toList();
  }

  public SwitchApp<?> code(App app) {
    return named(app.name()).code();
  }

  /** Lets the apps keep their registers, so that a new app changes no entry of another. */
  public void keepRegistersOf(AppPipeline previous) {
    registers.putAll(previous.registers);
    registers.keySet().removeIf(name -> !name.equals(SHARED) && !apps.containsKey(name.app()));
  }

  ConfiguredApp<?> named(String name) {
    ConfiguredApp<?> found = apps.get(name);
    if (found == null) {
      throw new IllegalArgumentException("no app is called " + name);
    }
    return found;
  }

  @Nullable BiConsumer<Table, SwitchView> gotos(App app) {
    return gotos.get(app.name());
  }

  Register register(String app, String name) {
    boolean isShared = name.equals(SHARED.name());
    return isShared && hasPaxos()
        ? new Register(0)
        : registers.computeIfAbsent(
            isShared ? SHARED : new RegisterName(app, name), _ -> freeRegister(name));
  }

  private boolean hasPaxos() {
    return apps.values().stream().anyMatch(each -> each.app().isCalled("ordering"));
  }

  private Register freeRegister(String name) {
    int lowest = hasPaxos() ? 1 : 0;
    for (int number = REGISTER_MAX; number >= lowest; number--) {
      if (!registers.containsValue(new Register(number))) {
        return new Register(number);
      }
    }
    throw AppErrors.refusal(
        "no register is left for " + Entry.quoted(name),
        "all apps together can have " + (REGISTER_MAX + 1 - lowest));
  }
}
