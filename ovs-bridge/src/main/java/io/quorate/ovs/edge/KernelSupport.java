package io.quorate.ovs.edge;

import io.quorate.base.file.BadFile;
import io.quorate.ovs.topology.Shell;
import java.nio.file.Path;
import java.util.Optional;

/** Tries in a temporary network namespace whether the kernel has what an edge needs. */
public final class KernelSupport {

  private static final String LACKS = "lacks ";

  /** Whatever keeps it from making the namespace or the veth pair stops any live fabric. */
  private static final String PROBE =
      """
      ip link add name one type veth peer name other || exit
      ip link add link one name out type macvlan mode source || echo %1$smacvlan
      ip tuntap add mode tun || echo %1$stun
      """
          .formatted(LACKS);

  private KernelSupport() {}

  /** The first kernel module that is missing. */
  public static Optional<String> missingModule(Shell shell) {
    return shell
        .attempt(PROBE, "unshare", "--net", "sh", "-s")
        .output()
        .lines()
        .filter(each -> each.startsWith(LACKS))
        .map(each -> each.substring(LACKS.length()))
        .findFirst();
  }

  /** Throws {@link BadFile} if one is. */
  public static void require() {
    Optional<String> missing = missingModule(new Shell(Path.of("/")));
    if (missing.isPresent()) {
      throw BadFile.whole(
          "--tcp",
          "this kernel cannot create a " + missing.get() + " interface",
          "run modprobe " + missing.get());
    }
  }
}
