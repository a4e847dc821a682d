/**
 * The clients that load a replicated service and record its history. The simulator and the bridge
 * supply the network and the clock.
 *
 * <p><b>Values.</b> Written values are unique, so the checker can tell which write a read saw:
 * {@code c1.0/17} is the 17th value of the first process on {@code c1}.
 *
 * <p><b>Unchecked fields.</b> The clients check every field of a reply, except for these:
 *
 * <ul>
 *   <li>{@code kv}: the reason after {@code error}. A server may refuse any request. The request
 *       must then have changed nothing.
 *   <li>{@code kv}: whether {@code ok} to a {@code del} found the key, until that client has got
 *       {@code nil} to a {@code del}. A server may answer every {@code del} with {@code ok}.
 *   <li>{@code memcached}: the text of an error. The outcome of the request is unknown.
 *   <li>{@code memcached}: the reserved field of the UDP header, and the number of a version. They
 *       have no meaning. A version is checked only when a later {@code cas} uses it.
 *   <li>{@code memcached}: {@code NOT_STORED} to a {@code set}. It counts as a refusal, which must
 *       have changed nothing.
 *   <li>{@code memcached}: {@code NOT_STORED} to an {@code append}, if {@code bytes} is set. The
 *       value may have become too long.
 *   <li>{@code dns}: times to live, the flags AA, RA, AD and CD, and the records of the authority
 *       and additional sections. They depend on the server's settings.
 *   <li>All protocols on UDP: a wrong request id or count of datagrams, on a live fabric. The
 *       client cannot tell such a reply from a lost reply, and retries or gives up.
 * </ul>
 *
 * <p><b>Attached networks.</b> When {@code attach} reads the replies at the clients' ports, it does
 * not check memcached's flags, its versions, {@code NOT_STORED} to an {@code append}, or the flag
 * RD of DNS. There, {@code ok} to a {@code del} always means that the key existed.
 *
 * <p><b>Listed requests.</b> A scenario may list its requests. If a request was due before the run
 * heals, the request is sent in any case. A request that is due only after the healing is not sent,
 * and is counted as {@code left out}.
 *
 * <p>Internal: may change in any version.
 */
@NullMarked
package io.quorate.fabric.client;

import org.jspecify.annotations.NullMarked;
