package io.quorate.fabric.app;

import io.quorate.base.file.BadFile;
import io.quorate.base.random.SeededRandom;
import io.quorate.fabric.Fabric;
import io.quorate.fabric.Service;
import io.quorate.fabric.client.RequestSource;
import java.util.ServiceLoader;

/**
 * The application of a fabric with {@code machine: store}. The module {@code simulations} provides
 * it, so that fabrics do not depend on the store and its libraries.
 */
public non-sealed interface ProvidedStore extends Application {

  /** Creates the request generator of one client process. */
  RequestSource requests(Workload workload, boolean onlyReads, SeededRandom random);

  /** True if the store understands the text. */
  boolean isRequest(String text);

  /** True if a service of the fabric is the store. */
  static boolean isIn(Fabric fabric) {
    return count(fabric) > 0;
  }

  private static long count(Fabric fabric) {
    return !fabric.hasPaxos()
        ? 0
        : fabric.services().stream()
            .filter(each -> each.service().machine() == Service.Machine.STORE)
            .count();
  }

  /**
   * The store if the fabric names it, and otherwise the workload's protocol.
   *
   * @throws BadFile if the store is not on the class path, or the fabric has other services too
   */
  static Application orProtocol(Fabric fabric, Workload workload) {
    if (!isIn(fabric)) {
      return workload.protocol();
    }
    String subject = "fabric " + fabric.name();
    if (count(fabric) < fabric.services().size()) {
      throw BadFile.whole(
          subject,
          "only some of its services are the store",
          "write \"machine: store\" in all of them, or in none");
    }
    return load(subject);
  }

  /**
   * Loads the etcd-compatible store through {@link ServiceLoader}. Throws a {@link BadFile} naming
   * {@code subject} if the store is not on the class path.
   */
  static ProvidedStore load(String subject) {
    return ServiceLoader.load(ProvidedStore.class, ProvidedStore.class.getClassLoader())
        .findFirst()
        .orElseThrow(() ->
            BadFile.whole(
                subject,
                "the store is not on the class path",
                "add the dependency io.quorate:simulations"));
  }
}
