package io.quorate.store.flags;

import io.quorate.store.service.RestoredMembers;
import io.quorate.store.service.Url;
import java.nio.file.Path;

/** The directory and the members that the flags of etcd's {@code snapshot restore} describe. */
public record EtcdRestore(Path data, RestoredMembers members) {

  /** A mistake is an IllegalArgumentException. */
  public static EtcdRestore of(EtcdFlags flags) {
    flags.requireSupported();
    Path data = InitialCluster.dataDirectory(flags);
    if (InitialCluster.hasStore(data)) {
      throw flags.dataDirectory().error(data + " already has a store; move it away");
    }
    MemberList list = MemberList.of(flags, Url.parse(MemberList.USUAL_URL));
    return new EtcdRestore(
        data,
        MemberList.isGiven(flags) || MemberList.advertised(flags).isPresent()
            ? new RestoredMembers(list.ownId(), list.inOrder())
            : RestoredMembers.UNNAMED);
  }
}
