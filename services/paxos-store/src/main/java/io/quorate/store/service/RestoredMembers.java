package io.quorate.store.service;

import io.quorate.trunk.config.Address;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The members that a restore was told of. They are kept in the data directory until the {@link
 * Gathering} is over.
 *
 * @param self the id of the member that the directory is for
 * @param all in the order of their ids, from 1; empty if it was told of none
 */
public record RestoredMembers(int self, List<Named> all) {

  /** A member's name, and where its peers reach it. */
  public record Named(String name, Address address) {
    @Override
    public String toString() {
      return name + " at " + address;
    }
  }

  /** The only member that has the backup's keys on its disk. */
  public static final int FIRST = 1;

  /** For a store of one member, about which nothing was said. */
  public static final RestoredMembers UNNAMED = new RestoredMembers(FIRST, List.of());

  public RestoredMembers {
    if (self < FIRST || self > Math.max(FIRST, all.size())) {
      throw new IllegalArgumentException("there is no member " + self);
    }
    all = List.copyOf(all);
  }

  public boolean isAlone() {
    return all.size() <= 1;
  }

  public Named member(int id) {
    return all.get(id - FIRST);
  }

  public Optional<Address> ownAddress() {
    return all.isEmpty() ? Optional.empty() : Optional.of(member(self).address());
  }

  static SideFile file(Path data) {
    return new SideFile(data.resolve("restored-members"));
  }

  public static Optional<RestoredMembers> in(Path data) {
    return file(data).read(RestoredMembers::parse);
  }

  private static RestoredMembers parse(List<String> lines) {
    return new RestoredMembers(
        Integer.parseInt(lines.get(0)),
        lines.stream()
            .skip(1)
            .map(line -> line.split(" ", 2))
            .map(words -> new Named(words[1], Address.parse(words[0])))
            .toList());
  }

  public void writeTo(Path data) {
    List<String> lines = new ArrayList<>(List.of(Integer.toString(self)));
    all.forEach(member -> lines.add(member.address() + " " + member.name()));
    file(data).write(lines);
  }
}
