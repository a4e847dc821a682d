package io.quorate.fabric.switchapp;

import io.quorate.fabric.flow.Action;
import io.quorate.fabric.flow.Flow;
import io.quorate.fabric.flow.Group;
import io.quorate.fabric.flow.LearnTemplate;
import io.quorate.fabric.flow.Match;
import io.quorate.fabric.flow.Ports;
import java.util.List;
import java.util.function.Consumer;

/**
 * Internal: a {@link Table} whose entries are objects, which the compiler checks and nobody has to
 * parse. Each method is described there.
 */
public final class TypedTable {
  private final Table table;

  public TypedTable(Table table) {
    this.table = table;
  }

  public void add(int priority, Match match, Actions... actions) {
    table.add(new Flow(number(), priority, Table.COOKIE, 0, 0, match, Actions.all(actions).list()));
  }

  /** Adds the group, and returns the action that goes to it. */
  public Actions group(Group group) {
    table.add(group);
    return Actions.of(new Action.ToGroup(group.id()));
  }

  public void piece(Runnable entries) {
    table.piece(entries);
  }

  public void sharedPiece(String key, Runnable entries) {
    table.sharedPiece(key, entries);
  }

  /** A piece for each stored key with this prefix, which is given the rest of the key. */
  public void forEachKey(String prefix, Consumer<String> entries) {
    table.forEachKey(prefix, key -> entries.accept(key.substring(prefix.length())));
  }

  public void announce(int port, byte[] frame) {
    table.announce(port, frame);
  }

  public int number() {
    return table.number();
  }

  public Actions goTo(String name) {
    return Actions.of(new Action.GotoTable(table.gotoTable(name)));
  }

  public Actions next() {
    return goTo(table.nextName());
  }

  public Actions call(String name) {
    return search(table.gotoTable(name));
  }

  public Actions lookUp(String name) {
    return search(table.lookupTable(name));
  }

  public Actions resubmit() {
    return search(number());
  }

  private static Actions search(int table) {
    return Actions.of(new Action.Resubmit(Ports.IN_PORT, table));
  }

  public Actions limit(int meter, int perSecond) {
    return Actions.of(new Action.Metered(table.addMeter(meter, perSecond)));
  }

  /** The table and the cookie of the template are replaced. */
  public Actions learn(String scope, LearnTemplate like) {
    List<Action> asGiven = List.of(new Action.Learn(like));
    long cookie = table.addLearned(scope, new Flow(0, 0, 0, 0, 0, Match.ANY, asGiven).toString());
    return Actions.of(
        new Action.Learn(
            new LearnTemplate(
                number(),
                like.priority(),
                cookie,
                like.idleTimeoutS(),
                like.hardTimeoutS(),
                like.limit(),
                like.parts())));
  }
}
