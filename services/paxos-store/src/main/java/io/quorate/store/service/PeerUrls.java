package io.quorate.store.service;

import io.quorate.trunk.config.Address;
import java.util.Optional;

/**
 * Writes the addresses of nodes as the list of members shows them. Tools find a member by comparing
 * that text with the URL that they have given it.
 *
 * @param listen the address of this node, which it reports if the group has none for it
 * @param advertised what is shown instead
 */
public record PeerUrls(boolean hasTls, Address listen, Optional<Address> advertised) {

  Address shown(Address address) {
    return address.equals(listen) ? advertised.orElse(address) : address;
  }

  String of(Address address) {
    return Url.of(shown(address)).orElse(hasTls).toString();
  }
}
