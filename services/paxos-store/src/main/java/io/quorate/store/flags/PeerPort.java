package io.quorate.store.flags;

import io.quorate.store.service.RestoredMembers;
import io.quorate.store.service.StoredPeerUrl;
import io.quorate.store.service.Url;
import io.quorate.trunk.config.Address;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The one URL of {@code --listen-peer-urls} at which a member listens.
 *
 * @param advertised where its peers reach it, if the flags or its data say so
 */
record PeerPort(Url url, Optional<Address> advertised) {

  static PeerPort of(EtcdFlags flags, Consumer<String> notes) {
    Flag flag = flags.get("listen-peer-urls", MemberList.USUAL_URL);
    List<Url> urls = EtcdMember.urls(flag);
    Path data = flags.dataDirectory().path();
    // What was advertised for another address is of no use once the member has moved.
    Optional<StoredPeerUrl> last =
        StoredPeerUrl.in(data).filter(stored -> find(urls, stored.listen()).isPresent());
    Optional<Address> advertised =
        MemberList.advertised(flags)
            .map(Url::address)
            .or(() -> RestoredMembers.in(data).flatMap(RestoredMembers::ownAddress))
            .or(() -> last.map(StoredPeerUrl::advertised));
    if (urls.size() == 1) {
      return new PeerPort(urls.getFirst(), advertised);
    }
    Url used =
        Stream.concat(advertised.stream(), last.map(StoredPeerUrl::listen).stream())
            .flatMap(address -> find(urls, address).stream())
            .findFirst()
            .orElseGet(() -> onlyRemote(flag, urls));
    notes.accept(flag.origin() + ": the member listens for peers only at " + used);
    return new PeerPort(used, advertised);
  }

  private static Optional<Url> find(List<Url> urls, Address address) {
    return urls.stream().filter(url -> Joining.isSame(url.address(), address)).findFirst();
  }

  /** Beside the address for other machines, tools add one on the loopback interface. */
  private static Url onlyRemote(Flag flag, List<Url> urls) {
    List<Url> remote =
        urls.stream()
            .filter(url -> !flag.check(url.address()::resolve).getAddress().isLoopbackAddress())
            .toList();
    if (remote.size() != 1) {
      throw flag.error("a member listens for peers at one URL; name only the one that they use");
    }
    return remote.getFirst();
  }
}
