package io.quorate.store.service;

import io.quorate.trunk.config.Address;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Where a member last listened for peers, and what it advertised for that. etcd has the latter in
 * its data, so tools leave it out after the first start.
 */
public record StoredPeerUrl(Address listen, Address advertised) {

  private static SideFile file(Path data) {
    return new SideFile(data.resolve("peer-url"));
  }

  public static Optional<StoredPeerUrl> in(Path data) {
    return file(data)
        .read(lines -> new StoredPeerUrl(Address.parse(lines.get(0)), Address.parse(lines.get(1))));
  }

  public void writeTo(Path data) {
    if (!in(data).equals(Optional.of(this))) {
      file(data).write(List.of(listen.toString(), advertised.toString()));
    }
  }
}
