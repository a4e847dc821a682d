package io.quorate.trunk;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;

/** Looks up a peer's host name, before each attempt to connect. It may block. */
@FunctionalInterface
public interface HostResolver {

  /** The host's addresses; successive attempts take them in turn. */
  List<InetAddress> resolve(String host) throws UnknownHostException;
}
