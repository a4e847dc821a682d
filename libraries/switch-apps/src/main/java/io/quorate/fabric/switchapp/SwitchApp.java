package io.quorate.fabric.switchapp;

import java.util.List;

/**
 * An app that owns one flow table on every switch of a fabric.
 *
 * <p>All methods are pure: they do no I/O, read no clock and keep nothing in fields. An app
 * remembers things through a {@link Reaction}. To refuse a configuration, throw an {@link
 * IllegalArgumentException} with the message {@code "what is wrong; how to fix it"}.
 *
 * @param <C> a record that is filled from the app's {@code config:}, by component name
 */
public interface SwitchApp<C extends Record> {

  /** The configuration of an app without settings. */
  record NoConfig() {}

  /**
   * Adds all entries that the app's table should hold on one switch. The controller calls it again
   * when something that it read from the view has changed, and installs the difference. Divide a
   * large table into {@linkplain Table#piece pieces}, which run again one by one.
   */
  void entries(Table own, SwitchView now, C config);

  /**
   * Adds the entries that pass packets on to the apps under {@code goto:}. By default each app gets
   * the packets that it {@link #wants}, and {@link Table#next} gets the rest. These entries have
   * priorities from 1 to 99.
   */
  default void addGotos(Table own, SwitchView now, C config) {
    own.addWantedGotos("");
    if (own.hasNext()) {
      own.add(1, "", own.next());
    }
  }

  /** Matches for the packets that earlier apps should send here; {@code ""} matches all. */
  default List<String> wants(SwitchView now, C config) {
    return List.of("");
  }

  /** Handles a packet that an entry of this app's table sent to the controller. */
  default Reaction packetIn(Packet packet, SwitchView now, C config) {
    return new Reaction();
  }

  /** Handles a timer or a stored value whose time is over; the key has been removed already. */
  default Reaction expired(String key, String value, FabricView now, C config) {
    return new Reaction();
  }

  /**
   * Records that all apps can read by {@link FabricView#facts}. Facts cannot depend on facts: in
   * this method the view has none, and therefore shows no VLANs and no leased addresses.
   */
  default List<? extends Record> facts(FabricView now, C config) {
    return List.of();
  }

  /**
   * The facts that follow from one stored value. Unlike {@link #facts}, which runs whole when
   * anything that it read has changed, this runs only for the values that changed.
   */
  default List<? extends Record> factsOf(String key, String value, C config) {
    return List.of();
  }

  /** The names by which a file refers to this kind of app, the usual one first. */
  default List<String> names() {
    return List.of(getClass().getSimpleName());
  }

  /** What the app is responsible for, in a few words; {@code quorate pipeline} prints it. */
  default String owns() {
    return "";
  }

  /** The kinds of apps that it may look up even if the file does not list them under lookup. */
  default List<String> impliedLookups() {
    return List.of();
  }

  /** False if the app is useless without a {@code goto}. */
  default boolean canTerminate() {
    return true;
  }
}
